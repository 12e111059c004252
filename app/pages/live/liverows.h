#pragma once

#include "api/livereports.h"
#include "api/queryreports.h"
#include "base/json.h"
#include "models/keyedmodel.h"

namespace mdash::console {

inline constexpr QLatin1StringView alertStatesChannel("grafana/alerting/states"), allSavesChannel("grafana/dashboard/gitops"),
    allEditorsChannel("grafana/dashboard/editors");

[[nodiscard]] std::vector<Column> connectionColumns();
/// Returns one row per node, with its channels as children.
[[nodiscard]] std::vector<Row> connectionRows(const ClusterLive &live);

[[nodiscard]] std::vector<Column> runningQueryColumns();
/// The row key is the API path that cancels the query.
[[nodiscard]] std::vector<Row> runningQueryRows(const ClusterQueries &queries);

/// One row of the tail.
struct LiveEvent
{
    std::vector<Cell> cells;
    QStringList link; // page id and object; can be empty
};

[[nodiscard]] std::vector<Column> liveEventColumns();
/// Converts a message from one of the three channels to events. Returns none if the message is not recognised.
[[nodiscard]] std::vector<LiveEvent> liveEventsIn(const QString &channel, const JsonValue &data);
/// Returns the event for a slow query that has finished.
[[nodiscard]] LiveEvent queryLiveEvent(const QueryReport &query, const QString &node);
/// Returns an event about the console's own connection.
[[nodiscard]] LiveEvent connectionLiveEvent(const Cell &what, const QString &node, const QString &details);

} // namespace mdash::console
