#pragma once

#include <QHash>
#include <QSet>
#include <QSslCertificate>
#include <QUrl>

namespace mdash::console {

/// A certificate that no authority vouches for, as it is shown to a person.
struct CertificateQuestion
{
    QUrl node;
    QString owner, issuer;
    QString fingerprint; // SHA-256, `AB:CD:…`
    QString validUntil; // ISO date
    QString problem; // what the library has against it
    bool isChanged = false; // another one was accepted for this node before
    friend bool operator==(const CertificateQuestion &, const CertificateQuestion &) = default;
};

/// Which certificates a person accepted, each for one host and port; kept in a file. One that the nodes of a cluster share is asked
/// for once.
class TrustedCertificates
{
public:
    /// Without a @p file they are forgotten with the program.
    explicit TrustedCertificates(QString file = {});

    [[nodiscard]] bool accepts(const QUrl &node, const QSslCertificate &certificate);
    [[nodiscard]] CertificateQuestion question(const QUrl &node, const QSslCertificate &certificate, const QString &problem) const;
    void accept(const CertificateQuestion &answered);

private:
    QString m_file;
    QHash<QString, QString> m_fingerprints; // by `host:port`
    QSet<QString> m_seen; // accepted fingerprints that nodes of the open cluster have shown
};

} // namespace mdash::console
