#pragma once

#include <QString>

namespace mdash {

/// Selects the rows `t` of alert_transition at which an alert starts or stops firing.
inline const QString changesFiringSql = QStringLiteral("(t.from_state IN ('Normal', 'Pending')) <> (t.to_state IN ('Normal', 'Pending'))");

} // namespace mdash
