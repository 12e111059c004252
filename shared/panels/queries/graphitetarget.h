#pragma once

#include "base/json.h"

#include <map>

namespace mdash {

using QueryModels = std::map<std::string, JsonValue, std::less<>>; // by refId

/// Returns the `target` of @p model with references such as `#A` replaced from @p others, or its `targetFull` if a referenced query is
/// missing. Fails with InvalidInput for a reference that cannot be resolved or is circular.
[[nodiscard]] Result<std::string> wholeGraphiteTarget(const JsonValue &model, const QueryModels &others);

} // namespace mdash
