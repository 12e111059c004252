#pragma once

#include "features/alerting/routing/notificationconfigstore.h"

// The migration of contact points, policies and silences to schema release 5. Nodes of 0.5.0 write the old forms until the contract phase,
// so a document is converted when it is read, and rewritten for good afterwards.
namespace mdash {

/// Replaces the hidden switches in @p stored, the JSON of @p integration, by visible settings with the same effect.
void migrateSwitches(StoredIntegration &integration, const JsonValue &stored);
/// 0.5.0 stores a second spelling of the intervals for 0.2.0.
[[nodiscard]] JsonValue writtenIntervalsOf(const JsonValue &storedMuteTiming);

/// Rewrites each stored version in place, since its meaning stays the same. Does nothing once it has run after the contract phase. Before
/// that phase, it only encrypts secrets that are stored as ordinary settings; 0.5.0 keeps those when it saves.
Result<void> migrateNotifications(Database &database, NotificationConfigStore &configs);

} // namespace mdash
