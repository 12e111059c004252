#pragma once

#include "base/json.h"
#include "base/memorybudget.h"

namespace mdash {

/// Converts CSV into a JSON list of objects, by a query's `csv_options`. Without a delimiter there, @p separator applies.
[[nodiscard]] Result<JsonDocument> csvAsJson(std::string_view text, const JsonValue &options, char separator, const MemoryCharge &memory);

} // namespace mdash
