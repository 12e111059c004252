#pragma once

#include "features/outage/copy/copyfile.h"
#include "platform/cluster/bootclock.h"

namespace mdash {

/// Tells when a restore with the database's own tools has ended. Those can load rows after all tables and keys, in any order, and leave no
/// record. Not thread-safe.
class RestoreWatch
{
public:
    RestoreWatch(const OutageFiles &files, const BootClock &clock) : m_files(files), m_clock(clock) {}

    /// Call repeatedly. Fails as Unavailable while rows may still arrive, unless another node uses the database already.
    [[nodiscard]] Result<void> requireEnd(Database &database);
    /// Call when the database is in use or empty, because what was seen before says nothing about the next restore.
    void forget() { m_readAt.reset(); }
    /// The tables of what users have defined for alerting that are empty, although they have rows in the copy.
    [[nodiscard]] Result<QStringList> findEmptiedTables(Database &database) const;
    /// What a node without a copy can tell: the empty tables whose rows the alert states were computed from.
    [[nodiscard]] static Result<QStringList> findTablesMissedByStates(Database &database);

private:
    Result<void> read(Database &database);

    const OutageFiles &m_files;
    const BootClock &m_clock;
    std::vector<qint64> m_counts;
    qint64 m_lastHeartbeat = 0;
    bool m_isInUse = false;
    QString m_awaitedTable;
    std::optional<Millis> m_readAt;
    Millis m_changedAt{0};
};

} // namespace mdash
