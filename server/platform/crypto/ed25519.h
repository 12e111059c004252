#pragma once

#include "base/error.h"
#include "base/secret.h"

#include <memory>
#include <optional>

struct evp_pkey_st;

namespace mdash {

using KeyHandle = std::shared_ptr<evp_pkey_st>;

/// A public Ed25519 key. Immutable, thread-safe.
class VerifyingKey
{
public:
    static constexpr qsizetype size = 32;

    /// Empty unless @p bytes has exactly `size` bytes.
    [[nodiscard]] static std::optional<VerifyingKey> of(QByteArrayView bytes);
    [[nodiscard]] const QByteArray &bytes() const { return m_bytes; }
    [[nodiscard]] bool verifies(QByteArrayView message, QByteArrayView signature) const;

private:
    VerifyingKey(QByteArray bytes, KeyHandle key) : m_bytes(std::move(bytes)), m_key(std::move(key)) {}
    QByteArray m_bytes;
    KeyHandle m_key;
};

/// A private Ed25519 key. Immutable, thread-safe.
class SigningKey
{
public:
    [[nodiscard]] static SigningKey create();
    /// Reads the output of pem() or `openssl genpkey -algorithm ed25519`. Fails with InvalidInput for anything else, including an encrypted
    /// key.
    [[nodiscard]] static Result<SigningKey> fromPem(const Secret &text);
    [[nodiscard]] Secret pem() const;

    /// 64 bytes.
    [[nodiscard]] QByteArray sign(QByteArrayView message) const;
    [[nodiscard]] VerifyingKey verifyingKey() const;

private:
    explicit SigningKey(KeyHandle key) : m_key(std::move(key)) {}
    KeyHandle m_key;
};

} // namespace mdash
