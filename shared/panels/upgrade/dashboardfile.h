#pragma once

#include "base/json.h"

namespace mdash {

/// The dashboard itself, where @p json is an answer of the API around one: `{"meta":…,"dashboard":…}`. Else @p json.
[[nodiscard]] JsonValue withoutEnvelope(const JsonValue &json);

/// The JSON of the dashboard in a file, in UTF-8 and otherwise byte for byte. Fails with InvalidInput, see decodeText().
[[nodiscard]] Result<std::string> dashboardInFile(std::string_view bytes);

} // namespace mdash
