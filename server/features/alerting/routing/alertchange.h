#pragma once

#include "platform/storage/database.h"

namespace mdash {

enum class AlertChange { Rules, Config };

/// Number of the last write of @p kind, in any organisation.
[[nodiscard]] Result<qint64> lastAlertChange(Database &database, AlertChange kind);

/// Call first in a transaction that writes objects of @p kind. It blocks other writers of that kind until the commit, and returns a number
/// above all earlier ones. Publishes the event `alert_rule` or `alert_config`, whose payload is the organisation's id.
[[nodiscard]] Result<qint64> nextAlertChange(Database &database, Transaction &transaction, AlertChange kind, OrgId orgId);

/// The same without an event; nodes see the change at their next poll. A transaction that needs both kinds must take Config first.
[[nodiscard]] Result<qint64> incrementAlertChange(Database &database, AlertChange kind);

} // namespace mdash
