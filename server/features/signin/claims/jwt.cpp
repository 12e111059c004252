#include "features/signin/claims/jwt.h"

#include "base/epochtime.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/signin/claims/pemkey.h"

#include <QScopeGuard>

#include <cjose/cjose.h>
#include <openssl/err.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr double skewSeconds = 60;

tl::unexpected<Error> invalidToken(const UserText &reason)
{
    return fail(ErrorCode::Unauthenticated, reason, u"jwt.invalid"_s);
}

std::optional<JsonDocument> decodeTokenPart(const QByteArray &part)
{
    const auto bytes = QByteArray::fromBase64Encoding(part, QByteArray::Base64UrlEncoding | QByteArray::AbortOnBase64DecodingErrors);
    const auto document = JsonDocument::parse(bytes ? bytes.decoded.toStdString() : std::string());
    return document && document->root().isObject() ? std::optional(*document) : std::nullopt;
}

/// The `kty` that an algorithm needs; empty if it is not supported. Matching the two prevents the use of a public key as an HMAC secret.
std::string_view keyTypeFor(std::string_view algorithm)
{
    if (algorithm.size() != 5 || !(algorithm.ends_with("S256") || algorithm.ends_with("S384") || algorithm.ends_with("S512")))
        return {};
    switch (algorithm.front()) {
    case 'R':
    case 'P': return "RSA";
    case 'E': return "EC";
    case 'H': return "oct";
    default: return {};
    }
}

bool hasValidSignature(const Jwt &token, const cjose_jwk_t *key)
{
    cjose_err error{};
    const std::unique_ptr<cjose_jws_t, decltype(&cjose_jws_release)> signature(
        cjose_jws_import(token.compact().data(), token.compact().size(), &error), &cjose_jws_release);
    const auto clearErrors = qScopeGuard(ERR_clear_error); // TLS connections on this thread read the same error queue
    return signature && cjose_jws_verify(signature.get(), key, &error);
}

} // namespace

QStringList claimStrings(const JsonValue &claim)
{
    QStringList strings;
    for (const JsonValue &element : claim.isString() ? std::vector{claim} : claim.elements()) {
        if (element.isString())
            strings.append(element.text());
    }
    return strings;
}

QString claimId(const JsonValue &claim)
{
    return claim.isNumber() ? fromUtf8(claim.json()) : claim.text();
}

tl::unexpected<Error> wrongClaim(std::string_view name, const JsonValue &found, const QString &expected)
{
    return invalidToken(userText("signIn.wrongClaim", u"The token's claim %1 is %2, but %3 was expected."_s, name,
                                 fromUtf8(found.json()).left(200), expected));
}

std::optional<Jwt> Jwt::parse(std::string_view token)
{
    if (std::ranges::count(token, '.') != 2)
        return std::nullopt;
    const QByteArrayList parts = QByteArrayView(token).toByteArray().split('.');
    const auto header = decodeTokenPart(parts[0]), claims = decodeTokenPart(parts[1]);
    return header && claims ? std::optional(Jwt(token, *header, *claims)) : std::nullopt;
}

Result<void> Jwt::checkIsSigned() const
{
    if (m_compact.ends_with('.') || header()["alg"].text(u"none"_s).toLower() == "none"_L1)
        return invalidToken(userText("signIn.unsignedToken", u"The token has no signature (alg: none)."_s));
    return {};
}

Millis Jwt::validFor(TimePoint now) const
{
    constexpr double year = Millis(std::chrono::years(1)).count();
    const double expiry = claims()["exp"].number(std::numeric_limits<double>::infinity()) + skewSeconds;
    return Millis(static_cast<qint64>(std::clamp(expiry * 1'000 - static_cast<double>(epochMillisOf(now)), 0.0, year)));
}

Result<void> Jwt::checkTimes(TimePoint now) const
{
    const double seconds = static_cast<double>(epochMillisOf(now)) / 1'000;
    for (const char *name : {"exp", "nbf", "iat"}) {
        if (!claims()[name].isNull() && !claims()[name].isNumber())
            return invalidToken(userText("signIn.timeClaim", u"The token's claim %1 is not a number of seconds."_s, name));
    }
    if (claims()["exp"].number(seconds) < seconds - skewSeconds)
        return invalidToken(userText("signIn.expiredToken", u"The token has expired."_s));
    if (std::max(claims()["nbf"].number(), claims()["iat"].number()) > seconds + skewSeconds)
        return invalidToken(userText("signIn.earlyToken", u"The token is not valid yet. Check the clocks of the servers."_s));
    return {};
}

Result<void> Jwt::checkClaim(std::string_view name, const QString &expected) const
{
    if (!claimStrings(claims()[name]).contains(expected))
        return wrongClaim(name, claims()[name], expected);
    return {};
}

struct KeySet::Key
{
    QString id;
    std::string type, algorithm; // the algorithm is empty if the key allows any
    std::shared_ptr<cjose_jwk_t> material;
};

Result<KeySet> KeySet::fromJwks(std::string_view json)
{
    const JsonDocument document = TRY(JsonDocument::parse(json));
    KeySet set;
    for (const JsonValue &key : document.root()["keys"].elements()) {
        const std::string text = key.json();
        cjose_err error{};
        if (cjose_jwk_t *material = key["use"].string("sig") == "sig" ? cjose_jwk_import(text.data(), text.size(), &error) : nullptr)
            set.m_keys.push_back(std::make_shared<const Key>(Key{
                key["kid"].text(), std::string(key["kty"].string()), std::string(key["alg"].string()), {material, &cjose_jwk_release}}));
    }
    ERR_clear_error();
    if (set.m_keys.empty())
        return fail(ErrorCode::InvalidInput, userText("signIn.emptyKeySet", u"The key set has no RSA, EC or HMAC signing key."_s));
    return set;
}

Result<KeySet> KeySet::fromPem(std::string_view pem, const QString &keyId)
{
    const std::string key = TRY(jwkOfPem(pem, keyId));
    return fromJwks(R"({"keys":[)" + key + "]}");
}

Result<KeySet> KeySet::fromSecret(const QByteArray &secret)
{
    const QByteArray encoded = secret.toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals);
    return fromJwks(R"({"keys":[{"kty":"oct","k":")" + encoded.toStdString() + R"("}]})");
}

Result<void> KeySet::verify(const Jwt &token) const
{
    TRY(token.checkIsSigned());
    const std::string_view algorithm = token.header()["alg"].string(), type = keyTypeFor(algorithm);
    if (type.empty() || token.header()["crit"].exists())
        return invalidToken(userText("signIn.unsupportedAlgorithm",
                                     u"The token's signature (%1) is not supported. Use RSA, ECDSA or HMAC without critical extensions."_s,
                                     fromUtf8(algorithm).left(20)));
    const QString id = token.header()["kid"].text();
    bool isKnown = false;
    for (const auto &key : m_keys) {
        if (!id.isEmpty() && !key->id.isEmpty() && key->id != id)
            continue;
        isKnown = true;
        if (key->type == type && (key->algorithm.empty() || key->algorithm == algorithm) && hasValidSignature(token, key->material.get()))
            return {};
    }
    return invalidToken(isKnown ? userText("signIn.badSignature", u"The token's signature is not valid."_s)
                                : userText("signIn.unknownKey", u"The token is signed with the unknown key %1."_s, id.left(100)));
}

} // namespace mdash
