#include "features/alerting/delivery/reconciler.h"

#include "features/alerting/delivery/alertstaterepair.h"
#include "features/alerting/delivery/trialdelivery.h"
#include "features/alerting/outbox/outboxstore.h"
#include "platform/cluster/lostcommits.h"
#include "platform/cluster/nodemembership.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/lockedrows.h"
#include "platform/storage/sqlfailure.h"
#include "platform/storage/tabledeclaration.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

const DeclaredTables checkpointTables{{u"alert_checkpoint"_s, Copied::Empty, AlertingUse::Inserts}};

Q_LOGGING_CATEGORY(lcReconciler, "mdash.notify")

namespace {

/// Older notifications and checkpoints may have been deleted on purpose: `notification_log_retention` is at least a day.
constexpr Millis maxRepairedAge = 23h, checkpointRetention = 24h;

struct StoredClaim
{
    NotificationState state = NotificationState::Queued;
    int fence = 0;
};

Result<std::map<std::string, StoredClaim>> readStoredClaims(Database &database, const std::vector<DeliveryJournal::Entry> &entries)
{
    SqlValues keys;
    for (const DeliveryJournal::Entry &entry : entries)
        keys.push_back(SqlValue::text(entry.idempotencyKey));
    std::map<std::string, StoredClaim> claims;
    TRY(selectByKeys(database, u"SELECT nkey, state, fence FROM alert_outbox WHERE nkey IN %1"_s, {}, keys,
                     [&](const Row &row) { claims[row.utf8(0)] = {notificationStateOf(row.text(1)), static_cast<int>(row.integer(2))}; }));
    return claims;
}

} // namespace

Reconciler::Reconciler(Database &database, ReconcilerDependencies deps)
    : m_database(database), m_deps(std::move(deps)), m_nodeId(m_deps.owner.section(u'/', 0, 0)), m_checkpoint(m_deps.journal.checkpoint())
{}

Result<bool> Reconciler::run()
{
    const Millis now = m_deps.boot.now();
    const bool isSqlite = m_database.dialect().kind() == DatabaseKind::Sqlite;
    // Without a connection, the caller's next statement would open one, possibly to another server.
    const bool isConnected = m_openings == m_database.openings() && (isSqlite || m_database.socket() >= 0);
    if (isConnected && now < m_nextCheckAt && now >= m_waitsUntil)
        return true;
    m_nextCheckAt = {};
    TRY(check());
    m_nextCheckAt = now + (isSqlite ? sqliteCheckpointInterval : checkpointInterval);
    return m_openings == m_database.openings() && m_deps.boot.now() >= m_waitsUntil;
}

Result<void> Reconciler::check()
{
    Timeline timeline = TRY(readTimeline());
    const int openings = m_database.openings();
    const bool isCheckpointLost = TRY(hasLostCheckpoint(timeline));
    const bool isLossNew = isCheckpointLost || (m_openings && timeline.commitsLostAt != m_commitsLostAt);
    if (isLossNew)
        TRY(requestStateComparison(m_database));
    if (isCheckpointLost || m_openings != openings) {
        m_interruptedAt = timeline.ownCheckpoint;
        m_resumedAt = timeline.now;
        if (isCheckpointLost || m_openings) // an ordinary start does not wait
            m_waitsUntil = m_deps.boot.now() + maxWaitForOthers;
        TRY(m_database.execute(u"DELETE FROM alert_checkpoint WHERE written_at < ?"_s,
                               {epochMillisOf(timeline.now - checkpointRetention)}));
        timeline = TRY(readTimeline());
    }
    TRY(applyJournal(timeline, isLossNew || m_openings != openings));
    TRY(writeCheckpoint(timeline));
    if (timeline.oldestOtherCheckpoint.value_or(m_resumedAt) >= m_resumedAt)
        m_waitsUntil = {};
    m_openings = openings;
    m_commitsLostAt = timeline.commitsLostAt;
    return {};
}

Result<Reconciler::Timeline> Reconciler::readTimeline()
{
    static constexpr Columns columns({{"id", timelineIdSql.data()},
                                      {"now", "DBNOW"},
                                      "commits_lost_at",
                                      {"own", "COALESCE((SELECT written_at FROM alert_checkpoint WHERE node_id = ?), 0)"},
                                      {"others", "(SELECT MIN(written_at) FROM alert_checkpoint WHERE node_id <> ? AND written_at > ?)"}});
    Timeline timeline;
    TRY(m_database.forEach(columns.select(u"FROM database_timeline"_s),
                           {m_nodeId, m_nodeId, epochMillisOf(m_interruptedAt - NodeMembership::goneAfter)}, [&](const Row &row) {
                               timeline = {.id = row.text(columns["id"]),
                                           .now = fromEpochMillis(row.integer(columns["now"])),
                                           .commitsLostAt = fromEpochMillis(row.integer(columns["commits_lost_at"])),
                                           .ownCheckpoint = fromEpochMillis(row.integer(columns["own"]))};
                               if (!row.isNull(columns["others"]))
                                   timeline.oldestOtherCheckpoint = fromEpochMillis(row.integer(columns["others"]));
                           }));
    return timeline;
}

/// Records a loss. On another timeline, sets the journal aside instead, because new notifications can get the keys of its entries.
Result<bool> Reconciler::hasLostCheckpoint(const Timeline &timeline)
{
    if (!m_checkpoint.timelineId.isEmpty() && m_checkpoint.timelineId != timeline.id) {
        m_deps.journal.setAside();
        m_checkpoint = {};
    }
    if (m_checkpoint.nodeId != m_nodeId || m_checkpoint.writtenAt <= std::max(timeline.ownCheckpoint, timeline.now - maxRepairedAge))
        return false;
    TRY(recordLostCommits(m_database, u"this node's last checkpoint"_s));
    return true;
}

Result<void> Reconciler::applyJournal(const Timeline &timeline, bool isComplete)
{
    if (isComplete)
        m_comparesClaimsUntil = std::max(timeline.now, m_checkpoint.writtenAt); // the previous server's clock may have been ahead
    auto entries = m_deps.journal.entriesAfter(isComplete ? 0 : m_appliedNumber);
    if (entries.empty())
        return {};
    const qint64 lastNumber = std::ranges::max(entries, {}, &DeliveryJournal::Entry::number).number;
    // A notification that was in flight during the failover reaches the journal later. Those claimed since then need no comparison.
    if (!isComplete)
        std::erase_if(entries, [this](const DeliveryJournal::Entry &each) { return each.claimedAt > m_comparesClaimsUntil; });
    const auto claims = TRY(readStoredClaims(m_database, entries));
    int repaired = 0;
    for (const DeliveryJournal::Entry &entry : entries) {
        const auto stored = claims.find(entry.idempotencyKey);
        if (stored != claims.end() && stored->second.state == NotificationState::Sent)
            continue;
        if (stored == claims.end() || stored->second.fence < entry.fence) {
            const bool isRepaired = TRY(repair(entry, timeline));
            if (isRepaired && ++repaired == 1)
                TRY(recordLostCommits(m_database, u"a notification that this node sent"_s));
        } else if (stored->second.fence == entry.fence && entry.isConfirmed) { // the database has the claim, but not its result
            TRY(OutboxStore(m_database).confirm(entry.idempotencyKey, entry.fence, entry.receipt));
        } else if (stored->second.fence == entry.fence && stored->second.state == NotificationState::Claimed) {
            TRY(OutboxStore(m_database).markSending(entry.idempotencyKey, entry.fence));
        }
    }
    if (repaired > 0)
        qCWarning(lcReconciler) << "repaired the notification log from the delivery journal"
                                << "notifications" << repaired;
    m_appliedNumber = lastNumber;
    m_failedRepairs.clear();
    return {};
}

/// A repair that keeps failing is left for the next reconnection, because it must not stop all other notifications.
Result<bool> Reconciler::repair(const DeliveryJournal::Entry &entry, const Timeline &timeline)
{
    constexpr int maxAttempts = 3;
    if (entry.endedAt < timeline.now - maxRepairedAge || m_failedRepairs.count(entry.number) >= maxAttempts)
        return false;
    const auto record = JournalRecord::fromBytes(m_deps.journal.recordOf(entry.idempotencyKey));
    if (!record || record->timelineId != timeline.id)
        return false;
    const auto isRepaired = repairNotification(m_database, {*record, entry.report(), entry.receipt}, RepairCause::LostCommits);
    if (!isRepaired) {
        TRY(requireFaultOfItem(m_database, isRepaired.error()));
        m_failedRepairs.insert(entry.number);
        qCCritical(lcReconciler).noquote() << "failed to repair a notification from the delivery journal"
                                           << "nkey" << QString::fromStdString(entry.idempotencyKey) << "reason"
                                           << isRepaired.error().detail;
        return isRepaired.error().code == ErrorCode::Unavailable ? isRepaired : Result<bool>(false);
    }
    if (*isRepaired)
        m_deps.metrics.Increment();
    return isRepaired;
}

/// An older checkpoint only makes a loss of commits harder to notice, so its locked row must not stop the notifications.
Result<bool> Reconciler::writeUnlessLocked(const QString &sql, const SqlValues &values)
{
    const auto isRowLocked = [this] {
        return lockedRows(m_database, u"alert_checkpoint"_s, u"node_id"_s, {m_nodeId}).map([this](const auto &locked) {
            return m_isCheckpointLocked = !locked.empty();
        });
    };
    const bool isStillLocked = TRY(m_isCheckpointLocked ? isRowLocked() : false);
    if (isStillLocked)
        return false;
    const auto written = m_database.execute(sql, values);
    if (written || !isLocked(written.error()) || !isRowLocked().value_or(false))
        return written.map([](qint64) { return true; });
    return false;
}

Result<void> Reconciler::tryCheckpoint()
{
    TRY(writeUnlessLocked(u"UPDATE alert_checkpoint SET written_at = written_at WHERE node_id = ?"_s, {m_nodeId}));
    return {};
}

Result<void> Reconciler::writeCheckpoint(const Timeline &timeline)
{
    const TimePoint writtenAt = std::max(timeline.now, timeline.ownCheckpoint + 1ms); // rises even if the clock is set back
    const bool isWritten = TRY(writeUnlessLocked(m_database.dialect().upsert(u"alert_checkpoint"_s, {u"node_id"_s}, {u"written_at"_s}),
                                                 {m_nodeId, epochMillisOf(writtenAt)}));
    if (!isWritten)
        return {};
    m_checkpoint = {timeline.id, m_nodeId, writtenAt};
    m_deps.journal.setCheckpoint(m_checkpoint);
    return {};
}

} // namespace mdash
