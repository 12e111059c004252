#pragma once

#include "features/alerting/import/importedalerting.h"

namespace mdash {

/// Reads each file, detecting its format from its content. Unreadable parts are listed in the report. Has no side effects.
[[nodiscard]] ImportedAlerting readImportFiles(const std::vector<AlertImportFile> &files, bool readsLocalFiles);

/// Charges the memory for the objects created from @p yaml, with aliases expanded. Each mapping in a list becomes a rule or a receiver.
[[nodiscard]] Result<void> chargeImported(const MemoryCharge &memory, const YamlValue &yaml);

} // namespace mdash
