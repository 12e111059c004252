#pragma once

#include <QUrl>

#include <optional>

namespace mdash {

/// What is known about a certificate without trusting its issuer.
struct CertificateFacts
{
    qint64 expiresAt = 0; // epoch ms
    bool namesHost = false;
    bool hasBegun = false; // its period of validity
};

/// Of the first certificate in @p pem, for the host of @p url. Like browsers, it ignores the common name.
[[nodiscard]] std::optional<CertificateFacts> certificateFactsOf(const std::string &pem, const QUrl &url);

} // namespace mdash
