#pragma once

#include "base/secret.h"

#include <QString>

#include <optional>

namespace mdash {

/// Grafana's hash for passwords and tokens: 50 bytes of PBKDF2-HMAC-SHA256 with 10,000 rounds, as 100 hexadecimal digits.
[[nodiscard]] QByteArray grafanaHash(QByteArrayView secret, QByteArrayView salt);
[[nodiscard]] bool isGrafanaHash(const QByteArray &text);

/// The stored form of an imported password until its user signs in.
[[nodiscard]] QString importedPasswordHash(const QByteArray &hash, const QByteArray &salt);
/// Empty if @p stored is not a result of importedPasswordHash().
[[nodiscard]] std::optional<bool> matchesImportedPassword(const Secret &password, const QString &stored);

/// Decrypts `[*base64 of the algorithm*] salt, IV or nonce, ciphertext`. Empty if the payload is malformed or AES-GCM rejects the key.
/// AES-CFB, the default, returns garbage for a wrong key.
[[nodiscard]] std::optional<Secret> decryptGrafanaPayload(QByteArray payload, const Secret &key);

} // namespace mdash
