#pragma once

#include "base/json.h"

namespace mdash {

/// @p value as YAML in block style. Strings are double-quoted, so that "no" or "0123" is read back as a string.
[[nodiscard]] std::string yamlText(const JsonValue &value);

} // namespace mdash
