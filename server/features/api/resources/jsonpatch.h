#pragma once

#include "base/json.h"

namespace mdash {

/// Equal but for the order of members and the spelling of numbers.
[[nodiscard]] bool isEquivalentJson(const JsonValue &a, const JsonValue &b);

/// RFC 7386. Members keep their order.
[[nodiscard]] std::string withMergePatch(const JsonValue &target, const JsonValue &patch);

/// RFC 6902. Fails with InvalidInput for what is no patch, with Unprocessable that names the operation which does not apply, and with
/// TooLarge when more than 32 MiB are copied or moved: a few operations that copy the whole would double it each.
[[nodiscard]] Result<std::string> withJsonPatch(const JsonValue &target, const JsonValue &patch);

} // namespace mdash
