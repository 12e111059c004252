#pragma once

#include "base/secret.h"

#include <QString>

#include <optional>

namespace mdash {

/// As Grafana stores passwords and tokens: 50 bytes of PBKDF2-HMAC-SHA256 with 10,000 rounds, as 100 hexadecimal digits.
[[nodiscard]] QByteArray grafanaHash(QByteArrayView secret, QByteArrayView salt);
[[nodiscard]] bool isGrafanaHash(const QByteArray &text);

/// What we store of such a password until its user signs in.
[[nodiscard]] QString importedPasswordHash(const QByteArray &hash, const QByteArray &salt);
/// Nothing if @p stored is no result of importedPasswordHash().
[[nodiscard]] std::optional<bool> matchesImportedPassword(const Secret &password, const QString &stored);

/// Opens `[*base64 of the algorithm*] salt, IV or nonce, ciphertext`. Nothing if it is malformed or AES-GCM refuses the key; AES-CFB,
/// the usual one, opens to noise with a wrong key.
[[nodiscard]] std::optional<Secret> decryptGrafanaPayload(QByteArray payload, const Secret &key);

} // namespace mdash
