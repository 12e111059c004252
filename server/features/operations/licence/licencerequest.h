#pragma once

#include "features/licence/licencetoken.h"

namespace mdash {

/// What a site sends to the vendor to get a licence for its address. Holds no licence that anybody could install.
struct LicenceRequest
{
    QString url; // root_url
    QString clusterId;
    qint64 activeUsers = 0;
    QString present; // the site's licence without its signature; empty if it has none
    QString proof; // that the site has the signature, too, and wants this very address
};

/// @p token is the licence that the site has; may be empty.
[[nodiscard]] LicenceRequest licenceRequestFor(const QString &url, const QString &token);
/// The text of a request file: JSON.
[[nodiscard]] std::string writeLicenceRequest(const LicenceRequest &request);
/// Fails with InvalidInput and a sentence.
[[nodiscard]] Result<LicenceRequest> readLicenceRequest(std::string_view text);
/// The licence that the site has, if @p key signed it and the request is as the site made it. Fails with InvalidInput and a sentence.
[[nodiscard]] Result<Licence> provenLicence(const LicenceRequest &request, const SigningKey &key);

} // namespace mdash
