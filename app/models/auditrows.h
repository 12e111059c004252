#pragma once

#include "api/audit.h"
#include "models/keyedmodel.h"

namespace mdash::console {

[[nodiscard]] QString auditResultText(const QString &result);

[[nodiscard]] std::vector<Column> auditColumns();
/// Rows are keyed by event id.
[[nodiscard]] std::vector<Row> auditRows(const std::vector<AuditEvent> &events);

/// Columns for the events of one object: only time and description.
[[nodiscard]] std::vector<Column> objectHistoryColumns();
[[nodiscard]] std::vector<Row> objectHistoryRows(const AuditPage &page);

/// All details of @p event as label and value, except its before and after states.
[[nodiscard]] std::vector<std::pair<QString, Cell>> auditFacts(const AuditEvent &event);

[[nodiscard]] std::vector<Column> changeColumns();
/// One row per changed value, identified by its path, such as `panels[2].title`.
[[nodiscard]] std::vector<Row> changeRows(const AuditEvent &event);

} // namespace mdash::console
