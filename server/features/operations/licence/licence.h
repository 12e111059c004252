#pragma once

#include <QString>

namespace mdash {

/// What a licence says. Times are seconds since 1970, UTC.
struct Licence
{
    QString id; // of its token
    QString customer;
    QString url; // of the installation that it is for, see normalRootUrl(); only the host counts
    qint64 issuedAt = 0;
    qint64 validFrom = 0;
    qint64 validUntil = 0;

    friend bool operator==(const Licence &, const Licence &) = default;
};

enum class LicenceState { Valid, NotYetValid, Expired, OtherHost };

/// @p now in seconds. A clock may be five minutes wrong to either side.
[[nodiscard]] LicenceState judge(const Licence &licence, const QString &rootUrl, qint64 now);
/// The state as a sentence for people, who see what to do about it.
[[nodiscard]] QString sentenceOf(LicenceState state, const Licence &licence, const QString &rootUrl);
/// The same for one that holds under another host until @p until, s.
[[nodiscard]] QString sentenceOfRenamed(const Licence &licence, const QString &rootUrl, qint64 until);

/// One spelling for all that lead to the same place: scheme and host in lower case, no usual port, no credentials, query or fragment, a
/// path that ends with '/'. Empty if it is no address of http or https.
[[nodiscard]] QString normalRootUrl(const QString &url);
/// The host of @p url in one spelling; empty as for normalRootUrl().
[[nodiscard]] QString licensedHost(const QString &url);

} // namespace mdash
