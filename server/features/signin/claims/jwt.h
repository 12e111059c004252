#pragma once

#include "base/clock.h"
#include "base/json.h"

#include <optional>

namespace mdash {

/// A signed JSON Web Token in compact form. Parsing it verifies nothing.
class Jwt
{
public:
    /// Empty unless @p token has three parts, of which the first two are JSON objects.
    [[nodiscard]] static std::optional<Jwt> parse(std::string_view token);

    [[nodiscard]] const std::string &compact() const { return m_compact; }
    [[nodiscard]] JsonValue header() const { return m_header.root(); }
    [[nodiscard]] JsonValue claims() const { return m_claims.root(); }
    [[nodiscard]] const JsonDocument &claimsDocument() const { return m_claims; }

    // These fail with Unauthenticated and the reason.
    [[nodiscard]] Result<void> checkIsSigned() const;
    /// Checks `exp`, `nbf` and `iat` if they are present, and tolerates a minute of clock skew.
    [[nodiscard]] Result<void> checkTimes(TimePoint now) const;
    /// How much longer checkTimes() accepts the token, up to a year.
    [[nodiscard]] Millis validFor(TimePoint now) const;
    /// The claim must be @p expected, or a list that contains it.
    [[nodiscard]] Result<void> checkClaim(std::string_view name, const QString &expected) const;

private:
    Jwt(std::string_view compact, JsonDocument header, JsonDocument claims)
        : m_compact(compact), m_header(std::move(header)), m_claims(std::move(claims))
    {}

    std::string m_compact;
    JsonDocument m_header, m_claims;
};

/// Keys that verify signatures: RSA, ECDSA and HMAC. Immutable and thread-safe.
class KeySet
{
public:
    /// Skips keys of other types or uses. Fails with InvalidInput if none is left.
    [[nodiscard]] static Result<KeySet> fromJwks(std::string_view json);
    /// Reads one RSA or EC key, or a certificate.
    [[nodiscard]] static Result<KeySet> fromPem(std::string_view pem, const QString &keyId);
    /// One HMAC key.
    [[nodiscard]] static Result<KeySet> fromSecret(const QByteArray &secret);

    /// Fails with Unauthenticated and the reason.
    [[nodiscard]] Result<void> verify(const Jwt &token) const;

private:
    struct Key;
    std::vector<std::shared_ptr<const Key>> m_keys;
};

/// The strings of a claim that is a string or a list.
[[nodiscard]] QStringList claimStrings(const JsonValue &claim);
/// A claim that is an id, which providers write as a string or a number.
[[nodiscard]] QString claimId(const JsonValue &claim);
/// The error for a token whose claim @p name has the wrong value.
[[nodiscard]] tl::unexpected<Error> wrongClaim(std::string_view name, const JsonValue &found, const QString &expected);

} // namespace mdash
