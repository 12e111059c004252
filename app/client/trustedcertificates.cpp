#include "client/trustedcertificates.h"

#include "base/json.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFileInfo>
#include <QSaveFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString placeOf(const QUrl &node)
{
    return u"%1:%2"_s.arg(node.host()).arg(node.port(443));
}

QString fingerprintOf(const QSslCertificate &certificate)
{
    return QString::fromLatin1(certificate.digest(QCryptographicHash::Sha256).toHex(':')).toUpper();
}

QString nameOf(const QStringList &common, const QStringList &organisation)
{
    return (common + organisation).join(u", "_s);
}

} // namespace

TrustedCertificates::TrustedCertificates(QString file) : m_file(std::move(file))
{
    QFile stored(m_file);
    if (m_file.isEmpty() || !stored.open(QIODevice::ReadOnly))
        return;
    const QByteArray text = stored.readAll();
    const auto document = JsonDocument::parse(std::string_view(text.constData(), static_cast<std::size_t>(text.size())));
    if (!document)
        return; // they are asked for again
    for (const auto &[place, fingerprint] : document->root().members())
        m_fingerprints.insert(QString::fromUtf8(place.data(), static_cast<qsizetype>(place.size())), fingerprint.text());
}

bool TrustedCertificates::accepts(const QUrl &node, const QSslCertificate &certificate)
{
    const QString fingerprint = fingerprintOf(certificate);
    if (certificate.isNull())
        return false;
    if (m_fingerprints.value(placeOf(node)) == fingerprint)
        m_seen.insert(fingerprint);
    return m_seen.contains(fingerprint);
}

CertificateQuestion TrustedCertificates::question(const QUrl &node, const QSslCertificate &certificate, const QString &problem) const
{
    return {.node = node,
            .owner = nameOf(certificate.subjectInfo(QSslCertificate::CommonName), certificate.subjectInfo(QSslCertificate::Organization)),
            .issuer = nameOf(certificate.issuerInfo(QSslCertificate::CommonName), certificate.issuerInfo(QSslCertificate::Organization)),
            .fingerprint = fingerprintOf(certificate),
            .validUntil = certificate.expiryDate().date().toString(Qt::ISODate),
            .problem = problem,
            .isChanged = m_fingerprints.contains(placeOf(node))};
}

void TrustedCertificates::accept(const CertificateQuestion &answered)
{
    m_fingerprints.insert(placeOf(answered.node), answered.fingerprint);
    if (m_file.isEmpty())
        return;
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    for (auto it = m_fingerprints.cbegin(); it != m_fingerprints.cend(); ++it)
        json.member(it.key().toStdString(), it.value());
    json.endObject();
    QDir().mkpath(QFileInfo(m_file).path());
    QSaveFile stored(m_file);
    if (stored.open(QIODevice::WriteOnly) &&
        stored.write(text.data(), static_cast<qint64>(text.size())) == static_cast<qint64>(text.size()))
        stored.commit();
}

} // namespace mdash::console
