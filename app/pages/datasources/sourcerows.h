#pragma once

#include "pages/datasources/sourcereportcache.h"
#include "widgets/factlist.h"

namespace mdash::console {

[[nodiscard]] std::vector<Column> sourceColumns();
/// The row key is the uid.
[[nodiscard]] Row sourceRow(const ListedSource &source, const SourceUsageEntry &usage, const SourceHealthEntry &health);
[[nodiscard]] State sourceState(const SourceHealthEntry &health);

/// Returns the full test result and the query load of each node.
[[nodiscard]] std::vector<Fact> sourceHealthFacts(const ListedSource &source, const SourceHealthEntry &health);

[[nodiscard]] std::vector<Column> sourceUsageColumns();
/// Each row's value is a QStringList of page id and uid.
[[nodiscard]] std::vector<Row> sourceUsageRows(const SourceUsageEntry &usage);
/// For example `Dashboards: 3, Alert rules: 1`. Empty if the data source is unused.
[[nodiscard]] QString sourceUsageText(const SourceUsage &usage);

} // namespace mdash::console
