#include "client/trustedcertificates.h"

#include "base/json.h"
#include "client/fileio.h"

#include <QCryptographicHash>
#include <QSslKey>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString placeOf(const QUrl &node)
{
    return u"%1:%2"_s.arg(node.host()).arg(node.port(443));
}

QString fingerprintOf(const QByteArray &der)
{
    return QString::fromLatin1(QCryptographicHash::hash(der, QCryptographicHash::Sha256).toHex(':')).toUpper();
}

QString nameOf(const QStringList &common, const QStringList &organisation)
{
    return (common + organisation).join(u", "_s);
}

CertificateInfo factsOf(const QSslCertificate &certificate)
{
    return {.fingerprint = fingerprintOf(certificate.toDer()),
            .owner = nameOf(certificate.subjectInfo(QSslCertificate::CommonName), certificate.subjectInfo(QSslCertificate::Organization)),
            .issuer = nameOf(certificate.issuerInfo(QSslCertificate::CommonName), certificate.issuerInfo(QSslCertificate::Organization)),
            .validUntil = certificate.expiryDate().date().toString(Qt::ISODate),
            .key = certificate.publicKey().isNull() ? QString() : fingerprintOf(certificate.publicKey().toDer())};
}

CertificateInfo factsIn(const JsonValue &stored)
{
    if (stored.isString())
        return {.fingerprint = stored.text()};
    return {stored["fingerprint"].text(), stored["owner"].text(), stored["issuer"].text(), stored["validUntil"].text(),
            stored["key"].text()};
}

} // namespace

TrustedCertificates::TrustedCertificates(QString file) : m_file(std::move(file))
{
    load();
}

void TrustedCertificates::load()
{
    if (m_file.isEmpty())
        return;
    const auto document = JsonDocument::parse(readSmallFile(m_file).value_or(QByteArray()).toStdString());
    if (!document)
        return; // the user is prompted again
    for (const auto &[place, stored] : document->root().members())
        m_accepted.insert(QString::fromUtf8(place.data(), static_cast<qsizetype>(place.size())), factsIn(stored));
}

bool TrustedCertificates::accepts(const QUrl &node, const QSslCertificate &certificate)
{
    if (certificate.isNull())
        return false;
    const QString fingerprint = fingerprintOf(certificate.toDer());
    if (!m_seen.contains(fingerprint))
        load(); // the certificate may have been accepted in another window
    if (m_accepted.value(placeOf(node)).fingerprint == fingerprint)
        m_seen.insert(fingerprint);
    return m_seen.contains(fingerprint);
}

CertificatePrompt TrustedCertificates::prompt(const QUrl &node, const QSslCertificate &certificate, const QString &problem) const
{
    const auto before = m_accepted.constFind(placeOf(node));
    return {node, factsOf(certificate), before == m_accepted.cend() ? std::nullopt : std::optional(*before), problem};
}

Result<void> TrustedCertificates::accept(const CertificatePrompt &responded)
{
    load();
    if (responded.before)
        m_seen.remove(responded.before->fingerprint);
    m_seen.insert(responded.shown.fingerprint);
    m_accepted.insert(placeOf(responded.node), responded.shown);
    if (m_file.isEmpty())
        return {};
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    for (auto it = m_accepted.cbegin(); it != m_accepted.cend(); ++it) {
        json.key(it.key().toStdString()).beginObject().member("fingerprint", it->fingerprint).member("owner", it->owner);
        json.member("issuer", it->issuer).member("validUntil", it->validUntil).member("key", it->key).endObject();
    }
    json.endObject();
    return writeAtomically(m_file, text);
}

QList<QUrl> TrustedCertificates::nodes() const
{
    QList<QUrl> nodes;
    for (auto it = m_accepted.cbegin(); it != m_accepted.cend(); ++it) {
        QUrl &node = nodes.emplace_back();
        node.setScheme(u"https"_s);
        node.setHost(it.key().section(u':', 0, -2));
        if (const int port = it.key().section(u':', -1).toInt(); port != 443)
            node.setPort(port);
    }
    return nodes;
}

} // namespace mdash::console
