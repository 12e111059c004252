#include "platform/crypto/truststore.h"

#include "platform/crypto/memoryfile.h"

#include <QDir>

#include <openssl/err.h>
#include <openssl/x509.h>

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr const char *bundleVariable = "SSL_CERT_FILE", *directoriesVariable = "SSL_CERT_DIR";
constexpr QByteArrayView certificateBegin("-----BEGIN CERTIFICATE-----"), certificateEnd("-----END CERTIFICATE-----");

/// At most one file.
QStringList trustedBundle()
{
    if (!qEnvironmentVariableIsEmpty(bundleVariable))
        return {qEnvironmentVariable(bundleVariable)};
    for (const QString &path :
         {u"/etc/ssl/certs/ca-certificates.crt"_s, u"/etc/pki/tls/certs/ca-bundle.crt"_s, u"/etc/ssl/ca-bundle.pem"_s,
          u"/etc/pki/tls/cacert.pem"_s, u"/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem"_s, u"/etc/ssl/cert.pem"_s}) {
        if (QFileInfo(path).isReadable())
            return {path};
    }
    return {};
}

QStringList filesOfTrustedDirectories()
{
    const QString list = qEnvironmentVariableIsEmpty(directoriesVariable) ? u"/etc/ssl/certs:/etc/pki/tls/certs"_s
                                                                          : qEnvironmentVariable(directoriesVariable);
    QStringList paths;
    for (const QString &directory : list.split(u':', Qt::SkipEmptyParts)) {
        for (const QString &name : QDir(directory).entryList(QDir::Files | QDir::Hidden))
            paths.append(directory + u'/' + name);
    }
    return paths;
}

/// The decoded certificate blocks of a PEM file, which may be invalid.
std::set<QByteArray> certificateBlocksOf(const QString &path)
{
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return {};
    const QByteArray text = file.readAll();
    std::set<QByteArray> blocks;
    for (qsizetype from = 0, end = 0; (end = text.indexOf(certificateEnd, from)) >= 0; from = end + certificateEnd.size()) {
        const QByteArray part = text.sliced(from, end - from);
        if (const qsizetype begin = part.lastIndexOf(certificateBegin); begin >= 0)
            blocks.insert(QByteArray::fromBase64(part.sliced(begin + certificateBegin.size())));
    }
    return blocks;
}

bool isCertificate(const QByteArray &der)
{
    const auto *begin = reinterpret_cast<const unsigned char *>(der.constData()), *position = begin;
    const std::unique_ptr<X509, decltype(&X509_free)> certificate(d2i_X509(nullptr, &position, der.size()), X509_free);
    ERR_clear_error();
    return certificate && position - begin == der.size();
}

bool hasCertificate(const QString &path)
{
    return std::ranges::any_of(certificateBlocksOf(path), isCertificate);
}

QByteArray trustedCertificates()
{
    constexpr qsizetype bytesPerLine = 48;
    std::set<QByteArray> blocks;
    for (const QString &path : trustedBundle() + filesOfTrustedDirectories())
        blocks.merge(certificateBlocksOf(path));
    std::erase_if(blocks, std::not_fn(isCertificate)); // one invalid block would make OpenSSL reject the whole file
    QByteArray pem;
    for (const QByteArray &der : blocks) {
        pem.append(certificateBegin).append('\n');
        for (qsizetype i = 0; i < der.size(); i += bytesPerLine)
            pem.append(der.mid(i, bytesPerLine).toBase64()).append('\n');
        pem.append(certificateEnd).append('\n');
    }
    return pem;
}

} // namespace

const char *trustStorePath()
{
    static const MemoryFile file{Secret(trustedCertificates())};
    return file.path();
}

QStringList ineffectiveTrustVariables()
{
    QStringList names;
    if (!qEnvironmentVariableIsEmpty(bundleVariable) && std::ranges::none_of(trustedBundle(), hasCertificate))
        names.append(QString::fromLatin1(bundleVariable));
    if (!qEnvironmentVariableIsEmpty(directoriesVariable) && std::ranges::none_of(filesOfTrustedDirectories(), hasCertificate))
        names.append(QString::fromLatin1(directoriesVariable));
    return names;
}

} // namespace mdash
