#pragma once

#include "base/error.h"

#include <QStringList>

namespace mdash {

/// Both as PEM.
struct KeyAndCertificate
{
    QByteArray key, certificate;
};

/// The CA whose key and certificate are in @p pem, or a new one if that is empty.
[[nodiscard]] Result<KeyAndCertificate> certificateAuthorityOf(const QByteArray &pem);
/// For a TLS server and client with the host names or IP addresses @p hosts. Valid for ten years.
[[nodiscard]] Result<KeyAndCertificate> issueCertificate(const KeyAndCertificate &authority, const QStringList &hosts);

} // namespace mdash
