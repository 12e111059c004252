#pragma once

#include "features/maintenance/checks/networkreport.h"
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
    qint64 awaited = 0; // standbys for which a commit waits without a time limit
    std::optional<Lag> lag; // of the standby that is furthest behind
    bool canReportLag = false; // given the privilege
    QString missingGrant; // the statement that would make more known
    bool mayPredateGrant = false; // the user has the privilege, but this connection shows no sign of it
};

[[nodiscard]] Result<Replication> readReplication(Database &database);

/// Finds the role of each database server in @p options for the cluster @p clusterId. Blocks.
/// An expired certificate fails the probe, but not open connections, so its date and the primary are then taken from @p before.
[[nodiscard]] std::vector<DatabaseHost> probeDatabaseHosts(const DatabaseOptions &options, const QString &clusterId,
                                                           const std::vector<DatabaseHost> &before);

} // namespace mdash
