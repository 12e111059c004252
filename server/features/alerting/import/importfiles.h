#pragma once

#include "features/alerting/import/importedalerting.h"

namespace mdash {

/// Reads each file as what its content shows it to be. What cannot be read is in the report. Touches nothing but its argument.
[[nodiscard]] ImportedAlerting readImportFiles(const std::vector<AlertImportFile> &files, Behaviour behaviour);

} // namespace mdash
