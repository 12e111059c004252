#include "features/operations/licence/licencetoken.h"

#include "base/json.h"
#include "base/try.h"
#include "platform/crypto/digest.h"

#include <QRegularExpression>

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::string_view issuer = "metrics-dashboard-licence", product = "metrics-dashboard-server";
constexpr std::size_t maxTokenLength = 8'192;

tl::unexpected<Error> rejected(const UserText &message)
{
    return fail(ErrorCode::InvalidInput, message, u"licence.refused"_s);
}

struct Parts
{
    std::string_view header, claims, signature, signedText; // signedText is header, dot and claims
};

Result<Parts> split(std::string_view token)
{
    const std::size_t first = token.find('.'), last = token.rfind('.');
    if (token.size() > maxTokenLength || first == std::string_view::npos || first == last)
        return rejected(userText("licence.malformed",
                                 u"Not a valid licence: expected the text from the vendor, which has three parts separated by dots."_s));
    return Parts{token.substr(0, first), token.substr(first + 1, last - first - 1), token.substr(last + 1), token.substr(0, last)};
}

/// The header part of a token signed by @p key.
std::string headerFor(const VerifyingKey &key)
{
    std::string text;
    JsonWriter(text).beginObject().member("alg", "EdDSA").member("kid", keyIdOf(key)).member("typ", "JWT").endObject();
    return base64Url(text);
}

/// Rejects non-canonical encodings: padding, invalid characters or stray trailing bits.
std::optional<QByteArray> decode(std::string_view text)
{
    const auto decoded = QByteArray::fromBase64Encoding(QByteArray(text.data(), static_cast<qsizetype>(text.size())),
                                                        QByteArray::Base64UrlEncoding | QByteArray::AbortOnBase64DecodingErrors);
    return decoded && base64Url(*decoded) == text ? std::optional(*decoded) : std::nullopt;
}

bool hasUniqueFields(const JsonValue &object)
{
    std::set<std::string_view> names;
    return std::ranges::all_of(object.members(), [&](const JsonMember &member) { return names.insert(member.key).second; });
}

Result<Licence> readClaims(std::string_view json)
{
    const auto document = JsonDocument::parse(json);
    const JsonValue claims = document ? document->root() : JsonValue();
    if (!claims.isObject() || !hasUniqueFields(claims) || claims["iss"].string() != issuer || claims["aud"].string() != product)
        return rejected(userText("licence.wrongProduct", u"This licence is not for this product."_s));
    const Licence licence{claims["jti"].text(),      claims["company"].text(),  claims["sub"].text(),
                          claims["iat"].integer(-1), claims["nbf"].integer(-1), claims["exp"].integer(-1)};
    if (licence.id.isEmpty() || licence.url.isEmpty() || std::min({licence.issuedAt, licence.validFrom, licence.validUntil}) < 0)
        return rejected(
            userText("licence.claimsMissing", u"The licence is missing a required field: its id, its URL or one of its dates."_s));
    return licence;
}

} // namespace

UserText noTrustedKeyText()
{
    return userText(
        "licence.noTrustedKey",
        u"No issuer key is trusted, so no licence can be used. Add the issuer's public key to [enterprise] license_public_keys on every node and restart it."_s);
}

std::string keyIdOf(const VerifyingKey &key)
{
    return sha256Hex(key.bytes()).first(16).toStdString();
}

std::string writeLicence(const Licence &licence, const SigningKey &key)
{
    std::string claims;
    JsonWriter json(claims);
    json.beginObject().member("iss", issuer).member("aud", product).member("sub", licence.url).member("jti", licence.id);
    json.member("iat", licence.issuedAt).member("nbf", licence.validFrom).member("exp", licence.validUntil);
    json.member("company", licence.customer).endObject();
    const std::string text = headerFor(key.verifyingKey()) + '.' + base64Url(claims);
    return text + '.' + base64Url(key.sign(text));
}

Result<Licence> claimsOf(std::string_view token)
{
    const Parts parts = TRY(split(token));
    const auto claims = decode(parts.claims);
    if (!claims)
        return rejected(userText("licence.unreadable", u"The licence cannot be read: it was modified or is incomplete."_s));
    return readClaims(claims->toStdString());
}

Result<Licence> readLicence(std::string_view token, const std::vector<VerifyingKey> &trusted)
{
    const auto parts = TRY(split(token));
    if (trusted.empty())
        return rejected(noTrustedKeyText());
    const auto key = std::ranges::find(trusted, parts.header, headerFor);
    if (key == trusted.end())
        return rejected(
            userText("licence.untrustedKey",
                     u"The licence is not signed with a trusted key. Add the issuer's public key to [enterprise] license_public_keys."_s));
    const auto signature = decode(parts.signature);
    if (!signature || !key->verifies(parts.signedText, *signature))
        return rejected(userText("licence.invalidSignature", u"The licence was modified after it was signed, or is incomplete."_s));
    return claimsOf(token);
}

Result<std::vector<VerifyingKey>> parseLicenceKeys(const QString &text)
{
    static const QRegularExpression between(u"[\\s;,]+"_s);
    std::vector<VerifyingKey> keys;
    for (const QString &each : text.split(between, Qt::SkipEmptyParts)) {
        const auto bytes = decode(each.toStdString());
        const auto key = bytes ? VerifyingKey::of(*bytes) : std::nullopt;
        if (text.contains("PRIVATE KEY"_L1)) // not quoted in the message
            return fail(ErrorCode::InvalidInput,
                        userText("licence.privateKeyGiven",
                                 u"expected a public key, as printed by \"metrics-dashboard-licence public-key\", got a private key"_s));
        if (!key)
            return fail(
                ErrorCode::InvalidInput,
                userText("licence.invalidPublicKey",
                         u"%1 is not a valid public key: expected 43 characters, as printed by \"metrics-dashboard-licence public-key\""_s,
                         each));
        keys.push_back(*key);
    }
    return keys;
}

Result<std::vector<VerifyingKey>> trustedLicenceKeys(const QString &added)
{
    return parseLicenceKeys(added).map([](std::vector<VerifyingKey> keys) {
        keys.insert(keys.end(), builtInLicenceKeys().begin(), builtInLicenceKeys().end());
        std::ranges::sort(keys, {}, keyIdOf);
        const auto repeated = std::ranges::unique(keys, {}, keyIdOf);
        keys.erase(repeated.begin(), repeated.end());
        return keys;
    });
}

} // namespace mdash
