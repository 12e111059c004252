#pragma once

#include "api/content.h"
#include "models/keyedmodel.h"

namespace mdash::console {

[[nodiscard]] std::vector<Column> dashboardColumns();
/// Folders with what is in them; each row stands for its ContentHit. What is in a folder that the caller does not see stands at the top.
[[nodiscard]] std::vector<Row> dashboardRows(const std::vector<ContentHit> &hits, const QStringList &drafted = {});
/// timeText() of a time as the API of dashboards writes it.
[[nodiscard]] QString isoTimeText(const QString &iso);
/// The first three, and how many more.
[[nodiscard]] QString titlesText(const std::vector<ContentHit> &hits);

} // namespace mdash::console

Q_DECLARE_METATYPE(mdash::ContentHit)
