#pragma once

#include "api/described.h"
#include "base/json.h"

#include <optional>

namespace mdash {

/// @p state without what @p other has alike: members of objects at any depth, and elements of a list. Texts that look like secrets are
/// hidden. Nothing if @p state does not exist; a note in its place if more than 32 KiB remain.
[[nodiscard]] std::optional<RawJson> stateApartFrom(const JsonValue &state, const JsonValue &other);

} // namespace mdash
