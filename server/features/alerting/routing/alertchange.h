#pragma once

#include "platform/storage/database.h"

namespace mdash {

enum class AlertChange { Rules, Config };

/// Number of the last write of @p kind, in any organisation.
[[nodiscard]] Result<qint64> lastAlertChange(Database &database, AlertChange kind);

/// First call of a transaction that writes what @p kind names: until its commit nobody else writes any, and its number is above all
/// before. Tells the nodes by an event, `alert_rule` or `alert_config`, whose payload is the organisation's id.
[[nodiscard]] Result<qint64> nextAlertChange(Database &database, Transaction &transaction, AlertChange kind, OrgId orgId);

/// The same without an event; nodes see the change at their next look. Who takes both kinds takes Config first.
[[nodiscard]] Result<qint64> raiseAlertChange(Database &database, AlertChange kind);

} // namespace mdash
