#pragma once

#include "api/codec/described.h"
#include "base/json.h"

#include <optional>

namespace mdash {

/// Returns @p state without the parts that are equal in @p other: object fields at any depth, and array elements that have not moved.
/// Hides credentials. Empty if @p state does not exist. Returns a note instead if more than 32 KiB remain.
[[nodiscard]] std::optional<RawJson> stateDiff(const JsonValue &state, const JsonValue &other);

} // namespace mdash
