#include "features/identity/serviceaccounts/apitoken.h"

#include "base/json.h"
#include "features/identity/serviceaccounts/importedtoken.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/grafanacrypto.h"
#include "platform/crypto/random.h"

#include <QByteArray>
#include <QtEndian>

namespace mdash {
namespace {

constexpr std::size_t randomLength = 32;
constexpr std::size_t signedLength = serviceAccountTokenPrefix.size() + randomLength;

std::string checksumText(quint32 checksum)
{
    return QByteArray::number(checksum, 16).rightJustified(8, '0').toStdString();
}

bool isTokenWithChecksum(std::string_view token, quint32 checksum)
{
    return token.size() == signedLength + 9 && token.starts_with(serviceAccountTokenPrefix) && token[signedLength] == '_' &&
           token.substr(signedLength + 1) == checksumText(checksum);
}

} // namespace

std::string newServiceAccountToken()
{
    const std::string text = std::string(serviceAccountTokenPrefix) + randomAlphanumeric(randomLength);
    return text + '_' + checksumText(crc32(text));
}

bool isServiceAccountToken(std::string_view token)
{
    return isTokenWithChecksum(token, crc32(token.substr(0, signedLength)));
}

bool isGrafanaToken(std::string_view token)
{
    return isTokenWithChecksum(token, qbswap(crc32(token.substr(0, signedLength))));
}

QString importedTokenHash(const QByteArray &theirHash)
{
    return importedTokenMark + tokenHash(std::string_view(theirHash)).mid(importedTokenMark.size());
}

QString importedHashOfToken(std::string_view token)
{
    if (isGrafanaToken(token))
        return importedTokenHash(grafanaHash(token.substr(serviceAccountTokenPrefix.size(), randomLength), token.substr(signedLength + 1)));
    const auto key = JsonDocument::parse(QByteArray::fromBase64(QByteArrayView(token).toByteArray()).toStdString());
    return key ? importedTokenHash(grafanaHash(key->root()["k"].string(), key->root()["n"].string())) : QString();
}

std::string newApiKey(const QString &name, OrgId orgId)
{
    std::string text;
    JsonWriter(text).beginObject().member("k", randomAlphanumeric(randomLength)).member("n", name).member("id", orgId.value).endObject();
    return QByteArray::fromStdString(text).toBase64().toStdString();
}

QString tokenHash(std::string_view token)
{
    return QString::fromLatin1(sha256Hex(token));
}

} // namespace mdash
