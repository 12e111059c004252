#pragma once

#include "api/licence.h"
#include "widgets/factlist.h"

namespace mdash::console {

/// @p left is LicenceSummary::left.
[[nodiscard]] std::vector<Fact> licenceFacts(const LicenceReport &licence, const QString &left);

[[nodiscard]] std::vector<Column> nodeStatusColumns();
/// The row keys are node ids.
[[nodiscard]] std::vector<Row> nodeStatusRows(const LicenceNodeStatusList &nodeStatuses);

[[nodiscard]] std::vector<Column> licenceEventColumns();
[[nodiscard]] std::vector<Row> licenceEventRows(const LicenceHistory &history);

[[nodiscard]] std::vector<Column> licenceChangeColumns();
/// Returns one row for each property that the offered licence changes.
[[nodiscard]] std::vector<Row> licenceChangeRows(const LicencePreview &preview);

} // namespace mdash::console
