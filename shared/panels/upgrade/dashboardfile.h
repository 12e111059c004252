#pragma once

#include "base/json.h"

namespace mdash {

/// Returns the dashboard JSON of a file in the form of flatDashboard(). It is converted to UTF-8 and otherwise unchanged. Fails with
/// InvalidInput, see decodeText().
[[nodiscard]] Result<std::string> dashboardInFile(std::string_view bytes);

} // namespace mdash
