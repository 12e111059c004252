#include "platform/crypto/ed25519.h"

#include "platform/crypto/unsigneddata.h"

#include <openssl/evp.h>
#include <openssl/pem.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t signatureSize = 64;

using Context = std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)>;
using Buffer = std::unique_ptr<BIO, decltype(&BIO_free)>;

KeyHandle owned(EVP_PKEY *key)
{
    return {key, EVP_PKEY_free};
}

/// For library calls that fail only if memory is exhausted or the library is missing.
void mustSucceed(bool succeeded)
{
    if (!succeeded)
        qFatal("libcrypto failed to create an Ed25519 key");
}

/// Without this callback, the library would prompt on the terminal.
int noPassword(char *, int, int, void *)
{
    return -1;
}

} // namespace

std::optional<VerifyingKey> VerifyingKey::of(QByteArrayView bytes)
{
    if (bytes.size() != size)
        return std::nullopt;
    KeyHandle key = owned(EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, unsignedData(bytes), static_cast<std::size_t>(size)));
    return key ? std::optional(VerifyingKey(bytes.toByteArray(), std::move(key))) : std::nullopt;
}

bool VerifyingKey::verifies(QByteArrayView message, QByteArrayView signature) const
{
    const Context context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    return context && EVP_DigestVerifyInit(context.get(), nullptr, nullptr, nullptr, m_key.get()) == 1 &&
           EVP_DigestVerify(context.get(), unsignedData(signature), static_cast<std::size_t>(signature.size()), unsignedData(message),
                            static_cast<std::size_t>(message.size())) == 1;
}

SigningKey SigningKey::create()
{
    KeyHandle key = owned(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"));
    mustSucceed(key != nullptr);
    return SigningKey(std::move(key));
}

Result<SigningKey> SigningKey::fromPem(const Secret &text)
{
    const Buffer buffer(BIO_new_mem_buf(text.reveal().constData(), static_cast<int>(text.reveal().size())), BIO_free);
    KeyHandle key = owned(buffer ? PEM_read_bio_PrivateKey(buffer.get(), nullptr, noPassword, nullptr) : nullptr);
    if (!key || EVP_PKEY_get_id(key.get()) != EVP_PKEY_ED25519)
        return fail(ErrorCode::InvalidInput, u"expected an unencrypted Ed25519 private key in PEM format"_s);
    return SigningKey(std::move(key));
}

Secret SigningKey::pem() const
{
    const Buffer buffer(BIO_new(BIO_s_secmem()), BIO_free);
    mustSucceed(buffer && PEM_write_bio_PrivateKey(buffer.get(), m_key.get(), nullptr, nullptr, 0, nullptr, nullptr) == 1);
    char *text = nullptr;
    const auto length = BIO_get_mem_data(buffer.get(), &text);
    return Secret(QByteArray(text, length));
}

QByteArray SigningKey::sign(QByteArrayView message) const
{
    const Context context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    QByteArray signature(signatureSize, Qt::Uninitialized);
    std::size_t size = signatureSize;
    mustSucceed(context && EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, m_key.get()) == 1 &&
                EVP_DigestSign(context.get(), unsignedData(signature), &size, unsignedData(message),
                               static_cast<std::size_t>(message.size())) == 1);
    return signature;
}

VerifyingKey SigningKey::verifyingKey() const
{
    QByteArray bytes(VerifyingKey::size, Qt::Uninitialized);
    std::size_t size = static_cast<std::size_t>(VerifyingKey::size);
    mustSucceed(EVP_PKEY_get_raw_public_key(m_key.get(), unsignedData(bytes), &size) == 1);
    return *VerifyingKey::of(bytes);
}

} // namespace mdash
