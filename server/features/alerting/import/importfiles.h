#pragma once

#include "features/alerting/import/importedalerting.h"

namespace mdash {

/// Reads each file, detecting its format from its content. Unreadable parts are listed in the report. Has no side effects.
[[nodiscard]] ImportedAlerting readImportFiles(const std::vector<AlertImportFile> &files, Behaviour behaviour);

} // namespace mdash
