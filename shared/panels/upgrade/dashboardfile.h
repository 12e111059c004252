#pragma once

#include "base/json.h"

namespace mdash {

/// The JSON of the dashboard in a file, as flatDashboard() has it: in UTF-8 and otherwise byte for byte. Fails with InvalidInput, see
/// decodeText().
[[nodiscard]] Result<std::string> dashboardInFile(std::string_view bytes);

} // namespace mdash
