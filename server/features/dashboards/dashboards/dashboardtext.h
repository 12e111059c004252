#pragma once

#include "base/error.h"

#include <string>
#include <string_view>

namespace mdash {

/// The JSON of a YAML text in any encoding; of several documents, that of the one dashboard among them.
/// Fails with InvalidInput that names the line, or the limit of 8 MiB.
[[nodiscard]] Result<std::string> jsonOfYaml(std::string_view bytes);

/// As dashboardInFile(), of JSON or YAML.
[[nodiscard]] Result<std::string> dashboardInText(std::string_view bytes);

} // namespace mdash
