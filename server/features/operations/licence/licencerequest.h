#pragma once

#include "features/operations/licence/licencetoken.h"

namespace mdash {

/// What an installation sends to the vendor to get a licence for its URL. Contains no installable licence.
struct LicenceRequest
{
    QString url; // root_url
    QString clusterId;
    qint64 activeUsers = 0;
    QString present; // the current licence without its signature; empty if there is none
    QString proof; // proves that the installation has the signature and requests this URL
};

/// @p token is the installation's current licence and may be empty.
[[nodiscard]] LicenceRequest licenceRequestFor(const QString &url, const QString &token);
/// The JSON content of a request file.
[[nodiscard]] std::string writeLicenceRequest(const LicenceRequest &request);
/// Fails with InvalidInput and a message for the user.
[[nodiscard]] Result<LicenceRequest> readLicenceRequest(std::string_view text);
/// Returns the installation's current licence if @p key signed it and the request is unmodified. Fails with InvalidInput and a message for
/// the user.
[[nodiscard]] Result<Licence> verifiedLicence(const LicenceRequest &request, const SigningKey &key);

} // namespace mdash
