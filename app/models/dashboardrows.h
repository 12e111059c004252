#pragma once

#include "api/content.h"
#include "models/keyedmodel.h"

namespace mdash::console {

[[nodiscard]] std::vector<Column> dashboardColumns();
/// Builds the tree of folders and dashboards. Each row's value is its ContentHit. Items in a folder that the user cannot see are listed at
/// the top level. @p ruleCounts has the alert rules of folders without other content, by uid.
[[nodiscard]] std::vector<Row> dashboardRows(const std::vector<ContentHit> &hits, const QStringList &drafted = {},
                                             const QHash<QString, qint64> &ruleCounts = {});
/// Like timeText(), for an ISO timestamp from the dashboard API.
[[nodiscard]] QString isoTimeText(const QString &iso);
/// Lists the first three titles, and the number of remaining ones.
[[nodiscard]] QString titlesText(const std::vector<ContentHit> &hits);

} // namespace mdash::console

Q_DECLARE_METATYPE(mdash::ContentHit)
