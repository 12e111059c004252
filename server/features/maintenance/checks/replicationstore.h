#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// What the primary database server says about its standbys. An absent value is unknown.
struct Replication
{
    struct Lag
    {
        qint64 seconds = 0, bytes = 0;
    };

    std::optional<qint64> standbys;
    std::optional<bool> isSynchronous;
    bool needsEveryStandby = false; // commits would stop if one more failed
    std::optional<Lag> lag; // of the standby that is furthest behind
    bool canReportLag = false; // given the privilege
    QString missingGrant; // the statement that would make more known
    bool mayPredateGrant = false; // the user has the privilege, but this connection shows no sign of it
};

[[nodiscard]] Result<Replication> readReplication(Database &database);

/// Counts the database servers in @p options that have recent data of the cluster @p clusterId. Only one writable server counts,
/// because any other is a second name of the primary, or a danger. Blocks.
[[nodiscard]] int countDatabaseHosts(const DatabaseOptions &options, const QString &clusterId);

} // namespace mdash
