#pragma once

#include "features/alerting/delivery/deliveryjournal.h"
#include "features/alerting/delivery/notificationrepair.h"
#include "platform/cluster/bootclock.h"

#include <prometheus/counter.h>

#include <set>

namespace mdash {

struct ReconcilerDependencies
{
    DeliveryJournal &journal;
    QString owner; // "node id/incarnation"
    const BootClock &boot;
    prometheus::Counter &metrics; // counts repaired notifications
};

/// Compares this node's journal with the database after a start, a reconnection or a reported loss, and writes what is missing.
///
/// It also commits a checkpoint every few seconds. One that is gone proves that commits were lost, and a new one tells the other nodes that
/// this journal has been applied. Use from one thread, with that thread's connection.
class Reconciler
{
public:
    static constexpr Millis checkpointInterval{2'000};
    static constexpr Millis sqliteCheckpointInterval{30'000}; // it has neither replicas nor other nodes
    static constexpr Millis maxWaitForOthers{5'000};

    Reconciler(Database &database, ReconcilerDependencies deps);

    /// Call before each poll. Returns false while nothing may be flushed or claimed, because other nodes may still apply their journals.
    Result<bool> run();
    /// Shows whether a checkpoint can be written. Changes nothing.
    Result<void> tryCheckpoint();

private:
    struct Timeline
    {
        QString id;
        TimePoint now{}, commitsLostAt{};
        TimePoint ownCheckpoint{};
        std::optional<TimePoint> oldestOtherCheckpoint; // of the nodes that were running before the wait began
    };

    Result<void> check();
    Result<Timeline> readTimeline();
    Result<bool> hasLostCheckpoint(const Timeline &timeline);
    Result<void> applyJournal(const Timeline &timeline, bool isComplete);
    Result<bool> repair(const DeliveryJournal::Entry &entry, const Timeline &timeline);
    Result<void> writeCheckpoint(const Timeline &timeline);
    Result<bool> writeUnlessLocked(const QString &sql, const SqlValues &values);

    Database &m_database;
    const ReconcilerDependencies m_deps;
    const QString m_nodeId;
    DeliveryJournal::Checkpoint m_checkpoint;
    bool m_isCheckpointLocked = false;
    std::optional<int> m_openings; // of the connection, at the last complete check
    Millis m_nextCheckAt{0}, m_waitsUntil{0}; // by the boot clock
    TimePoint m_commitsLostAt{}; // as last read
    TimePoint m_interruptedAt{}, m_resumedAt{}; // the stored checkpoint at the last reconnection, and the time of that reconnection
    qint64 m_appliedNumber = 0; // the journal has been compared up to this entry
    TimePoint m_comparesClaimsUntil{};
    std::multiset<qint64> m_failedRepairs; // entry numbers, once for each failure
};

} // namespace mdash
