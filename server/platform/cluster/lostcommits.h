#pragma once

#include "base/epochtime.h"
#include "platform/cluster/finding.h"
#include "platform/storage/database.h"

// A failover to an asynchronous replica loses the latest commits. The node that notices records it, and all nodes then report it.

namespace mdash {

/// How long after a loss the cluster warns, and marks notifications as possible duplicates.
constexpr Millis lostCommitsPeriod = std::chrono::hours(1);

/// SQL for a text that identifies the database's history. A failover and an online migration keep it, and a restore changes it.
inline constexpr QLatin1StringView timelineIdSql{
    "(SELECT s.cluster_id || '/' || d.started_at FROM schema_state s, database_timeline d WHERE s.one = 1 AND d.one = 1)"};

/// @p missing names for the log what was committed and is gone, such as "a cluster event".
Result<void> recordLostCommits(Database &database, const QString &missing);

/// Call at the end of a restore. Does nothing if the backup has no such table, because the schema migration then starts one.
Result<void> startNewTimeline(Database &database);

[[nodiscard]] Finding lostCommitsWarning(TimePoint noticedAt);

} // namespace mdash
