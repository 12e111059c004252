#pragma once

#include "api/livereports.h"
#include "api/queryreports.h"
#include "base/json.h"
#include "models/keyedmodel.h"

namespace mdash::console {

inline constexpr QLatin1StringView alertStatesChannel("grafana/alerting/states"), allSavesChannel("grafana/dashboard/gitops"),
    allEditorsChannel("grafana/dashboard/editors");

[[nodiscard]] std::vector<Column> connectionColumns();
/// A row for each node, with its channels below it.
[[nodiscard]] std::vector<Row> connectionRows(const ClusterLive &live);

[[nodiscard]] std::vector<Column> runningQueryColumns();
/// The key of a row is the path that cancels its query.
[[nodiscard]] std::vector<Row> runningQueryRows(const ClusterQueries &queries);

/// One row of the tail.
struct Happening
{
    std::vector<Cell> cells;
    QStringList link; // a page and its object; may be empty
};

[[nodiscard]] std::vector<Column> happeningColumns();
/// What a message of one of the three channels says; nothing if it is not understood.
[[nodiscard]] std::vector<Happening> happeningsIn(const QString &channel, const JsonValue &data);
/// About a slow query that has ended.
[[nodiscard]] Happening queryHappening(const QueryReport &query, const QString &node);
/// About the console's own connection.
[[nodiscard]] Happening connectionHappening(const Cell &what, const QString &node, const QString &details);

} // namespace mdash::console
