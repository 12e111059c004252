#pragma once

#include "base/error.h"
#include "base/secret.h"

namespace mdash {

/// Returns the configured key, or the one in @p dataPath/secret_key. That file is created if missing, with mode 0600 and 256 random bits.
/// Fails with a message that names the file, or if the key is Grafana's public default.
[[nodiscard]] Result<Secret> secretKeyOf(const Secret &configured, const QString &dataPath);
/// The same, but returns an empty key instead of creating the file.
[[nodiscard]] Result<Secret> existingSecretKey(const Secret &configured, const QString &dataPath);

} // namespace mdash
