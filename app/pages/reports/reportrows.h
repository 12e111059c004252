#pragma once

#include "api/reports.h"
#include "widgets/factlist.h"

namespace mdash::console {

/// The API name and the display title of each frequency.
[[nodiscard]] std::vector<std::pair<QString, QString>> reportFrequencies();
[[nodiscard]] bool isPaused(const Report &report);
/// Whether the report cannot run, or its last run did not reach all recipients.
[[nodiscard]] bool needsAttention(const Report &report);

[[nodiscard]] std::vector<Column> reportColumns();
/// The row key is the report's id.
[[nodiscard]] Row reportRow(const Report &report);
[[nodiscard]] std::vector<Fact> reportFacts(const Report &report);
/// Returns one `name=value` line per variable value.
[[nodiscard]] QStringList reportVariableLines(const ReportDashboard &shown);

[[nodiscard]] std::vector<Column> reportRunColumns();
[[nodiscard]] Row reportRunRow(const ReportRun &run);
[[nodiscard]] std::vector<Fact> reportRunFacts(const ReportRun &run);

} // namespace mdash::console
