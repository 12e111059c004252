#pragma once

#include "base/json.h"

namespace mdash {

/// Compares JSON values, ignoring field order and number formatting.
[[nodiscard]] bool isEquivalentJson(const JsonValue &a, const JsonValue &b);

/// RFC 7386. Preserves field order.
[[nodiscard]] std::string withMergePatch(const JsonValue &target, const JsonValue &patch);

/// RFC 6902. Fails with InvalidInput for a malformed patch, and with Unprocessable, naming the operation, if one cannot be applied. Fails
/// with TooLarge if more than 32 MiB are copied or moved, because each operation that copies the whole document doubles its size.
[[nodiscard]] Result<std::string> withJsonPatch(const JsonValue &target, const JsonValue &patch);

} // namespace mdash
