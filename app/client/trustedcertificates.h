#pragma once

#include "base/error.h"

#include <QMap>
#include <QSet>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QUrl>

#include <optional>

namespace mdash::console {

/// Certificate details for the user to verify. A stored entry may have only the fingerprint.
struct CertificateInfo
{
    QString fingerprint; // SHA-256, `AB:CD:…`
    QString owner, issuer;
    QString validUntil; // ISO date
    QString key; // SHA-256 of the public key
    friend bool operator==(const CertificateInfo &, const CertificateInfo &) = default;
};

/// An untrusted certificate that the user is asked to accept.
struct CertificatePrompt
{
    QUrl node;
    CertificateInfo shown;
    std::optional<CertificateInfo> before; // the certificate previously accepted for this node
    QString problem; // verification errors from the TLS library
    friend bool operator==(const CertificatePrompt &, const CertificatePrompt &) = default;
};

/// Trust settings for one cluster: its CA certificates, and the certificates that the user accepted for a host and port. Accepted
/// certificates are stored in a file shared by all clusters. If the nodes of a cluster share a certificate, the user is prompted once.
class TrustedCertificates
{
public:
    /// Without a @p file, accepted certificates are kept in memory only.
    explicit TrustedCertificates(QString file = {});

    /// Sets the cluster's CA certificates and the client certificate. If @p tls is empty, the system CAs and no client certificate are
    /// used.
    void use(const std::optional<QSslConfiguration> &tls) { m_tls = tls; }
    [[nodiscard]] const std::optional<QSslConfiguration> &tls() const { return m_tls; }

    [[nodiscard]] bool accepts(const QUrl &node, const QSslCertificate &certificate);
    [[nodiscard]] CertificatePrompt prompt(const QUrl &node, const QSslCertificate &certificate, const QString &problem) const;
    /// If the file cannot be written, the certificate is still trusted until the program exits.
    Result<void> accept(const CertificatePrompt &responded);
    /// The nodes that have an accepted certificate.
    [[nodiscard]] QList<QUrl> nodes() const;

private:
    void load();

    QString m_file;
    std::optional<QSslConfiguration> m_tls;
    QMap<QString, CertificateInfo> m_accepted; // by `host:port`
    QSet<QString> m_seen; // accepted fingerprints that nodes of the open cluster have presented
};

} // namespace mdash::console
