#pragma once

#include "base/clock.h"
#include "platform/storage/database.h"

// A database outage cannot be recorded while it lasts. The first node that can write again records it.

namespace mdash {

/// Whether no other node has stored a heartbeat before this one during the last @p duration. If one has, either only this node lost the
/// database, or the other node records the outage. Call before this node's next heartbeat. It may have one in that time already, because a
/// database that resumes after a freeze stores a heartbeat that the node has stopped waiting for.
[[nodiscard]] Result<bool> isFirstAfterOutage(Database &database, const QString &nodeId, Millis duration);

/// Adds the event "database-outage" for an outage of @p duration that has just ended, unless another node has added it.
Result<void> recordOutage(Database &database, const QString &nodeName, Millis duration);

/// Reads the detail of the events "database-outage" and "cluster-down", such as "2 min 5 s".
[[nodiscard]] Millis recordedOutageLength(QString detail);

/// Adds the event "database-failover", unless another node has added it during the last minute.
Result<void> recordFailover(Database &database, const QString &nodeName, const QString &formerHost, const QString &host);

/// If no node of several has sent a heartbeat lately, records an event at the time of the last one. Call it in the transaction in which a
/// node joins.
Result<void> recordTimeWithoutNodes(Database &database);

} // namespace mdash
