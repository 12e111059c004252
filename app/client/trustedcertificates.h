#pragma once

#include "base/error.h"

#include <QMap>
#include <QSet>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QUrl>

#include <optional>

namespace mdash::console {

/// What a person compares of a certificate. Of one that an older release accepted, only the fingerprint is known.
struct CertificateFacts
{
    QString fingerprint; // SHA-256, `AB:CD:…`
    QString owner, issuer;
    QString validUntil; // ISO date
    QString key; // SHA-256 of its public key
    friend bool operator==(const CertificateFacts &, const CertificateFacts &) = default;
};

/// A certificate that no authority vouches for, as it is shown to a person.
struct CertificateQuestion
{
    QUrl node;
    CertificateFacts shown;
    std::optional<CertificateFacts> before; // that was accepted for this node
    QString problem; // what the library has against it
    friend bool operator==(const CertificateQuestion &, const CertificateQuestion &) = default;
};

/// Whom the lines to one cluster trust: its authorities, and the certificates that a person accepted, each for one host and port. Those
/// are kept in a file that all clusters share. One that the nodes of a cluster share is asked for once.
class TrustedCertificates
{
public:
    /// Without a @p file they are forgotten with the program.
    explicit TrustedCertificates(QString file = {});

    /// The cluster's own authorities and the client certificate; nothing: the system's, and none.
    void use(const std::optional<QSslConfiguration> &tls) { m_tls = tls; }
    [[nodiscard]] const std::optional<QSslConfiguration> &tls() const { return m_tls; }

    [[nodiscard]] bool accepts(const QUrl &node, const QSslCertificate &certificate);
    [[nodiscard]] CertificateQuestion question(const QUrl &node, const QSslCertificate &certificate, const QString &problem) const;
    /// If the file cannot be written, it is trusted until the program ends.
    Result<void> accept(const CertificateQuestion &answered);
    /// For which one was accepted.
    [[nodiscard]] QList<QUrl> nodes() const;

private:
    void load();

    QString m_file;
    std::optional<QSslConfiguration> m_tls;
    QMap<QString, CertificateFacts> m_accepted; // by `host:port`
    QSet<QString> m_seen; // accepted fingerprints that nodes of the open cluster have shown
};

} // namespace mdash::console
