#pragma once

#include "base/json.h"

#include <map>

namespace mdash {

using QueryModels = std::map<std::string, JsonValue, std::less<>>; // by refId

/// The `target` of @p model with the text of @p others in place of `#A`; its `targetFull` if one of them is not there.
/// Fails with InvalidInput for a reference that leads nowhere or in a circle.
[[nodiscard]] Result<std::string> wholeGraphiteTarget(const JsonValue &model, const QueryModels &others);

} // namespace mdash
