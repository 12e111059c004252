#include "platform/crypto/grafanacrypto.h"

#include "platform/crypto/digest.h"
#include "platform/crypto/unsigneddata.h"

#include <QStringList>

#include <openssl/evp.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr int grafanaHashBytes = 50;
constexpr QLatin1StringView importedPasswordPrefix("$pbkdf2-sha256$i=10000$");

QByteArray grafanaPbkdf2(QByteArrayView secret, QByteArrayView salt, int length)
{
    constexpr int rounds = 10'000;
    QByteArray derived(length, Qt::Uninitialized);
    if (PKCS5_PBKDF2_HMAC(secret.data(), static_cast<int>(secret.size()), unsignedData(salt), static_cast<int>(salt.size()), rounds,
                          EVP_sha256(), length, unsignedData(derived)) != 1)
        qFatal("libcrypto failed to derive a key");
    return derived;
}

/// Uses AES-256-GCM if there is a @p tag, otherwise AES-256-CFB.
std::optional<Secret> decryptGrafanaAes(const Secret &key, const QByteArray &iv, const QByteArray &ciphertext, QByteArray tag)
{
    const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> cipher(EVP_CIPHER_CTX_new(), &EVP_CIPHER_CTX_free);
    const EVP_CIPHER *mode = tag.isEmpty() ? EVP_aes_256_cfb128() : EVP_aes_256_gcm();
    QByteArray text(ciphertext.size(), Qt::Uninitialized);
    int written = 0;
    const bool opened =
        EVP_DecryptInit_ex(cipher.get(), mode, nullptr, unsignedData(key.reveal()), unsignedData(iv)) == 1 &&
        EVP_DecryptUpdate(cipher.get(), unsignedData(text), &written, unsignedData(ciphertext), static_cast<int>(text.size())) == 1 &&
        (tag.isEmpty() || EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_GCM_SET_TAG, static_cast<int>(tag.size()), tag.data()) == 1) &&
        EVP_DecryptFinal_ex(cipher.get(), unsignedData(text) + text.size(), &written) == 1;
    return opened ? std::optional(Secret(std::move(text))) : std::nullopt;
}

} // namespace

QByteArray grafanaHash(QByteArrayView secret, QByteArrayView salt)
{
    return grafanaPbkdf2(secret, salt, grafanaHashBytes).toHex();
}

bool isGrafanaHash(const QByteArray &text)
{
    return text.size() == qsizetype{2} * grafanaHashBytes && QByteArray::fromHex(text).toHex() == text;
}

QString importedPasswordHash(const QByteArray &hash, const QByteArray &salt)
{
    return importedPasswordPrefix + QString::fromLatin1(salt.toBase64()) + u'$' + QString::fromLatin1(hash);
}

std::optional<bool> matchesImportedPassword(const Secret &password, const QString &stored)
{
    if (!stored.startsWith(importedPasswordPrefix))
        return std::nullopt;
    const QStringList parts = stored.mid(importedPasswordPrefix.size()).split(u'$');
    return equalInConstantTime(grafanaHash(password.reveal(), QByteArray::fromBase64(parts.value(0).toLatin1())),
                               parts.value(1).toLatin1());
}

std::optional<Secret> decryptGrafanaPayload(QByteArray payload, const Secret &key)
{
    QByteArray algorithm = "aes-cfb";
    if (const qsizetype end = payload.indexOf('*', 1); payload.startsWith('*') && end > 0) {
        algorithm = QByteArray::fromBase64(payload.mid(1, end - 1));
        payload.remove(0, end + 1);
    }
    const bool isGcm = algorithm == "aes-gcm";
    constexpr qsizetype saltBytes = 8;
    constexpr int keyBytes = 32;
    const qsizetype ivBytes = isGcm ? 12 : 16, tagBytes = isGcm ? 16 : 0;
    if ((!isGcm && algorithm != "aes-cfb") || payload.size() < saltBytes + ivBytes + tagBytes)
        return std::nullopt;
    return decryptGrafanaAes(Secret(grafanaPbkdf2(key.reveal(), payload.first(saltBytes), keyBytes)), payload.mid(saltBytes, ivBytes),
                             payload.mid(saltBytes + ivBytes).chopped(tagBytes), payload.last(tagBytes));
}

} // namespace mdash
