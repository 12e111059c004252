#include "features/signin/claims/pemkey.h"

#include "base/json.h"
#include "platform/crypto/digest.h"

#include <QScopeGuard>

#include <openssl/core_names.h>
#include <openssl/decoder.h>
#include <openssl/err.h>
#include <openssl/pem.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The caller owns the result, which is null if @p pem has no key.
EVP_PKEY *readPemKey(std::string_view pem)
{
    const std::unique_ptr<BIO, decltype(&BIO_free)> input(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), &BIO_free);
    if (pem.find("BEGIN CERTIFICATE") != std::string_view::npos) {
        const std::unique_ptr<X509, decltype(&X509_free)> certificate(PEM_read_bio_X509(input.get(), nullptr, nullptr, nullptr),
                                                                      &X509_free);
        return certificate ? X509_get_pubkey(certificate.get()) : nullptr;
    }
    EVP_PKEY *key = nullptr;
    OSSL_DECODER_CTX *decoder = OSSL_DECODER_CTX_new_for_pkey(&key, "PEM", nullptr, nullptr, 0, nullptr, nullptr);
    OSSL_DECODER_from_bio(decoder, input.get());
    OSSL_DECODER_CTX_free(decoder);
    return key;
}

std::string keyParameter(const EVP_PKEY *key, const char *name, int minBytes = 0)
{
    BIGNUM *number = nullptr;
    if (EVP_PKEY_get_bn_param(key, name, &number) != 1)
        return {};
    QByteArray bytes(std::max(minBytes, BN_num_bytes(number)), '\0');
    BN_bn2binpad(number, reinterpret_cast<unsigned char *>(bytes.data()), static_cast<int>(bytes.size()));
    BN_free(number);
    return base64Url(bytes);
}

} // namespace

Result<std::string> jwkOfPem(std::string_view pem, const QString &keyId)
{
    const auto clearErrors = qScopeGuard(ERR_clear_error);
    const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(pem.empty() ? nullptr : readPemKey(pem), &EVP_PKEY_free);
    std::string jwk;
    JsonWriter json(jwk);
    json.beginObject().member("kid", keyId);
    if (key && EVP_PKEY_is_a(key.get(), "RSA")) {
        json.member("kty", "RSA").member("n", keyParameter(key.get(), OSSL_PKEY_PARAM_RSA_N));
        json.member("e", keyParameter(key.get(), OSSL_PKEY_PARAM_RSA_E));
    } else if (key && EVP_PKEY_is_a(key.get(), "EC")) {
        const int bits = EVP_PKEY_get_bits(key.get()), bytes = (bits + 7) / 8;
        json.member("kty", "EC").member("crv", "P-" + std::to_string(bits));
        json.member("x", keyParameter(key.get(), OSSL_PKEY_PARAM_EC_PUB_X, bytes));
        json.member("y", keyParameter(key.get(), OSSL_PKEY_PARAM_EC_PUB_Y, bytes));
    } else {
        return fail(ErrorCode::InvalidInput, userText("signIn.invalidPem", u"expected an RSA or EC key in PEM format"_s));
    }
    json.endObject();
    return jwk;
}

} // namespace mdash
