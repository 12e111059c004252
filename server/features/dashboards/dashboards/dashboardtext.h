#pragma once

#include "base/error.h"

#include <string>
#include <string_view>

namespace mdash {

/// Converts YAML in any encoding to JSON. If there are several documents, converts the one that is a dashboard. Fails with InvalidInput,
/// naming the line or the limit of 8 MiB.
[[nodiscard]] Result<std::string> jsonOfYaml(std::string_view bytes);

/// Like dashboardInFile(), but accepts JSON or YAML.
[[nodiscard]] Result<std::string> dashboardInText(std::string_view bytes);

} // namespace mdash
