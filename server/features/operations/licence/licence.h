#pragma once

#include "base/usertext.h"

#include <QString>

namespace mdash {

/// The contents of a licence. Times are seconds since 1970, UTC.
struct Licence
{
    QString id; // of its token
    QString customer;
    QString url; // of the licensed installation, see normalRootUrl(); only the host is compared
    qint64 issuedAt = 0;
    qint64 validFrom = 0;
    qint64 validUntil = 0;

    friend bool operator==(const Licence &, const Licence &) = default;
};

enum class LicenceState { Valid, NotYetValid, Expired, OtherHost };

/// @p now is in seconds. Tolerates five minutes of clock skew in either direction.
[[nodiscard]] LicenceState validateLicence(const Licence &licence, const QString &rootUrl, qint64 now);
/// A message for users that explains the state and what to do about it.
[[nodiscard]] UserText messageOf(LicenceState state, const Licence &licence, const QString &rootUrl);
/// The message for a licence that stays valid under a different host until @p until, in seconds.
[[nodiscard]] UserText messageOfRenamed(const Licence &licence, const QString &rootUrl, qint64 until);

/// Normalises a URL: lower-case scheme and host, no default port, credentials, query or fragment, and a path that ends with '/'. Empty if
/// it is not an http or https URL.
[[nodiscard]] QString normalRootUrl(const QString &url);
/// The normalised host of @p url. Empty in the same cases as normalRootUrl().
[[nodiscard]] QString licensedHost(const QString &url);

} // namespace mdash
