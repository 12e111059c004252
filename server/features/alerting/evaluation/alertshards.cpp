#include "features/alerting/evaluation/alertshards.h"

#include "base/try.h"
#include "features/alerting/states/outagerecovery.h"
#include "platform/cluster/nodemembership.h"
#include "platform/crypto/digest.h"
#include "platform/storage/columns.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables shardTables{{u"alert_shard"_s, Copied::Writable, AlertingUse::Updates}};

namespace {

constexpr Millis othersAfter{2'000}; // how long a free shard is reserved for its preferred owner
constexpr Millis reconnectionTime{5'000}; // within which all running nodes notice that the database is back
constexpr int firstRelease = 2; // the first release that evaluates rules

QStringView nodeOf(const QString &owner)
{
    return QStringView(owner).left(owner.indexOf(u'/'));
}

/// Rendezvous hashing: each node gets an even share, and a node that joins or leaves moves only its own shards.
QString preferredOwner(int shard, const std::vector<QString> &evaluators, EvaluationMode mode, const QString &except)
{
    QString best;
    QByteArray highest;
    for (const QString &one : evaluators) {
        const QByteArray score = sha256(u"%1 %2"_s.arg(mode == EvaluationMode::Single ? 0 : shard).arg(nodeOf(one)).toUtf8());
        if (nodeOf(one) != nodeOf(except) && score > highest) {
            highest = score;
            best = one;
        }
    }
    return best;
}

/// The evaluators, except those that cannot reach a data source of @p shard that another evaluator can reach. If none reaches all
/// of them, the data sources take turns to decide, so that every rule is evaluated.
std::vector<QString> eligibleOwners(int shard, const AlertClusterSnapshot &snapshot, EvaluationMode mode,
                                    const AlertShards::ShardsOfSources &shardsOfSources)
{
    constexpr Millis turn = 2 * timers::shardLease;
    std::vector<const SourceConnectivity *> deciding;
    for (const auto &[source, shards] : shardsOfSources) {
        const auto found = snapshot.sources.find(source);
        if (found != snapshot.sources.end() && (mode == EvaluationMode::Single || shards.contains(shard)))
            deciding.push_back(&found->second);
    }
    if (!deciding.empty())
        std::ranges::rotate(deciding, deciding.begin() + snapshot.now.time_since_epoch() / turn % std::ssize(deciding));
    std::vector<QString> fit = snapshot.evaluators;
    for (const SourceConnectivity *connectivity : deciding) {
        if (std::ranges::any_of(fit, [&](const QString &node) { return connectivity->responded.contains(node); }))
            std::erase_if(fit, [&](const QString &node) { return connectivity->failing.contains(node); });
    }
    return fit;
}

/// Whether @p node has evaluated the rules of @p shard since its lease was last renewed, provided that the node is still running.
bool hasResultsOf(const AlertClusterSnapshot::Shard &shard, const AlertClusterSnapshot::Node &node, EvaluationMode mode)
{
    const TimePoint renewedAt = shard.leaseUntil - AlertShards::leaseDuration;
    const bool wasRunning =
        node.startedAt <= renewedAt + AlertShards::renewInterval && node.heartbeatAt >= renewedAt - NodeMembership::goneAfter;
    return node.owner == shard.owner || (mode == EvaluationMode::All && !shard.owner.isEmpty() && wasRunning);
}

/// Whether the owner of the free @p shard released it after @p time in order to stop. It has then stored its results.
bool wasHandedOverSince(TimePoint time, const AlertClusterSnapshot::Shard &shard, const AlertClusterSnapshot &snapshot)
{
    const auto isOwner = [&](const AlertClusterSnapshot::Node &node) { return nodeOf(node.owner) == nodeOf(shard.owner); };
    return shard.leaseUntil >= time && std::ranges::none_of(snapshot.nodes, isOwner);
}

/// How long after connecting @p owner leaves a shard whose lease may have expired in an outage to nodes with better results.
Millis reservationOf(const AlertClusterSnapshot::Shard &shard, const AlertClusterSnapshot &snapshot, const QString &owner,
                     EvaluationMode mode, bool isReconnection)
{
    Millis reservation{0};
    for (const AlertClusterSnapshot::Node &node : snapshot.nodes) {
        if (!hasResultsOf(shard, node, mode))
            continue;
        if (node.owner == owner)
            return isReconnection ? reconnectionTime : Millis(0);
        reservation = AlertShards::resultsWaitTime;
    }
    return reservation;
}

/// The table that a row of the cluster snapshot comes from. One UNION reads them all, which gives one round trip and a consistent view.
enum class SnapshotTable { Shard, Node, ChangeCounter, SourceConnectivity, Report };

/// The columns of that UNION, as alert_shard fills them. The other tables put their own values into the columns after "table".
constexpr Columns snapshotRowColumns({{"table", "%1"},
                                      {"number", "shard"},
                                      {"text", "owner"},
                                      {"value", "epoch"},
                                      "lease_until",
                                      "evaluated_to",
                                      "resumed_at",
                                      {"now", "DBNOW"}});

QString clusterSnapshotSql()
{
    const auto tag = [](SnapshotTable table) { return QString::number(static_cast<int>(table)); };
    return snapshotRowColumns
        .select(u"FROM alert_shard"
                " UNION ALL SELECT %2, incarnation, node_id, started_at, heartbeat_at,"
                " CASE WHEN state = 'ready' AND heartbeat_at >= SCANNOW - ? THEN 1 ELSE 0 END, 0, 0 FROM cluster_node"
                " WHERE (state = 'ready' OR ended = 'lost') AND release_no >= ? AND detail NOT LIKE '%\"evaluates\":false%'"
                " UNION ALL SELECT %3, last_no, kind, 0, 0, 0, 0, 0 FROM alert_change"
                " UNION ALL SELECT %4, org_id, owner || ' ' || source_uid, failing_since, 0, 0, 0, 0 FROM alert_source_reach"
                " UNION ALL SELECT %5, 0, detail, 0, 0, 0, 0, 0 FROM cluster_node WHERE state = 'ready' AND heartbeat_at >= SCANNOW - ?"
                " AND %6"_s)
        .arg(tag(SnapshotTable::Shard), tag(SnapshotTable::Node), tag(SnapshotTable::ChangeCounter), tag(SnapshotTable::SourceConnectivity),
             tag(SnapshotTable::Report), hasEvaluationReportSql);
}

/// @p ownerAndSource is "owner source". @p failingSince is TimePoint() if the node reaches the data source.
void readConnectivity(AlertClusterSnapshot &snapshot, OrgId orgId, const QString &ownerAndSource, TimePoint failingSince)
{
    const QString owner = ownerAndSource.section(u' ', 0, 0);
    SourceConnectivity &connectivity = snapshot.sources[{orgId, ownerAndSource.section(u' ', 1).toStdString()}];
    if (failingSince > TimePoint())
        connectivity.failing[owner] = failingSince;
    else
        connectivity.responded.insert(owner);
}

void readClusterSnapshotRow(AlertClusterSnapshot &snapshot, const Row &row)
{
    const qint64 number = row.integer(snapshotRowColumns["number"]), value = row.integer(snapshotRowColumns["value"]);
    const QString text = row.text(snapshotRowColumns["text"]);
    switch (static_cast<SnapshotTable>(row.integer(snapshotRowColumns["table"]))) {
    case SnapshotTable::Shard:
        snapshot.shards.at(static_cast<std::size_t>(number)) = {
            .owner = text,
            .epoch = value,
            .leaseUntil = fromEpochMillis(row.integer(snapshotRowColumns["lease_until"])),
            .evaluatedTo = fromEpochMillis(row.integer(snapshotRowColumns["evaluated_to"])),
            .resumedAt = fromEpochMillis(row.integer(snapshotRowColumns["resumed_at"]))};
        snapshot.now = fromEpochMillis(row.integer(snapshotRowColumns["now"]));
        break;
    case SnapshotTable::Node:
        snapshot.nodes.push_back(
            {u"%1/%2"_s.arg(text).arg(number), fromEpochMillis(value), fromEpochMillis(row.integer(snapshotRowColumns["lease_until"]))});
        if (const bool isReady = row.integer(snapshotRowColumns["evaluated_to"]) > 0; isReady)
            snapshot.evaluators.push_back(snapshot.nodes.back().owner);
        break;
    case SnapshotTable::Report: {
        EvaluationReport report = EvaluationReport::read(text.toStdString());
        std::ranges::move(report.sources, std::back_inserter(snapshot.troubledSources));
        std::ranges::move(report.unstored, std::back_inserter(snapshot.unstoredRules));
        break;
    }
    case SnapshotTable::ChangeCounter: (text == "rules"_L1 ? snapshot.rulesChange : snapshot.configChange) = number; break;
    case SnapshotTable::SourceConnectivity: readConnectivity(snapshot, OrgId{number}, text, fromEpochMillis(value)); break;
    }
}

SqlValues withShards(SqlValues values, const std::vector<int> &shards)
{
    values.insert(values.end(), shards.begin(), shards.end());
    return values;
}

QString shardPlaceholders(const std::vector<int> &shards)
{
    return QStringList(static_cast<qsizetype>(shards.size()), u"?"_s).join(u", "_s);
}

} // namespace

Result<AlertClusterSnapshot> readAlertClusterSnapshot(Database &database)
{
    static const QString sql = clusterSnapshotSql();
    AlertClusterSnapshot snapshot;
    constexpr auto goneAfter = static_cast<qint64>(NodeMembership::goneAfter.count());
    TRY(database.forEach(sql, {goneAfter, firstRelease, goneAfter}, [&](const Row &row) { readClusterSnapshotRow(snapshot, row); }));
    std::ranges::sort(snapshot.evaluators);
    const auto isGone = [&](const QString &node) { return !std::ranges::binary_search(snapshot.evaluators, node); };
    for (auto &[source, connectivity] : snapshot.sources) {
        std::erase_if(connectivity.responded, isGone);
        std::erase_if(connectivity.failing, [&](const auto &each) { return isGone(each.first); });
    }
    return snapshot;
}

AlertShards::AlertShards(QString owner, EvaluationMode mode, const BootClock &clock)
    : m_owner(std::move(owner)), m_mode(mode), m_clock(clock), m_changedAt(clock.now()), m_movedAt(clock.now()), m_renewedAt(clock.now())
{}

/// A node that let a lease expire or released a shard is not that shard's preferred owner, unless the database was away.
ShardPlan AlertShards::plan(const AlertClusterSnapshot &snapshot, const QString &owner, EvaluationMode mode, bool isStable,
                            bool mayTakeOver, const ShardsOfSources &shardsOfSources, ConnectedSince connected)
{
    ShardPlan plan;
    for (int number = 0; number < EvaluationSchedule::shards; ++number) {
        const AlertClusterSnapshot::Shard &shard = snapshot.shards[static_cast<std::size_t>(number)];
        const bool isFree = shard.leaseUntil < snapshot.now;
        // a previous incarnation of this node, which must be dead
        const bool isOwnOlder = shard.owner != owner && nodeOf(shard.owner) == nodeOf(owner);
        const std::vector<QString> fit = eligibleOwners(number, snapshot, mode, shardsOfSources);
        const bool isUnreachable = fit.size() < snapshot.evaluators.size() && !std::ranges::binary_search(fit, owner);
        if (isOwnOlder && !isFree) { // if other nodes evaluate too, they have the results that this node missed
            const bool othersKnow = mode == EvaluationMode::All && !preferredOwner(number, snapshot.evaluators, mode, owner).isEmpty();
            (othersKnow ? plan.release : plan.acquire).push_back(number);
        } else if (isUnreachable) {
            if (shard.owner == owner && !isFree)
                plan.release.push_back(number);
        } else if (isFree) {
            const bool isLate = snapshot.now - shard.leaseUntil >= othersAfter;
            const bool maybeInOutage = shard.leaseUntil < connected.time + reconnectionTime;
            const bool isReserved = maybeInOutage && !wasHandedOverSince(connected.time, shard, snapshot) &&
                                    snapshot.now < connected.time + reservationOf(shard, snapshot, owner, mode, connected.isReconnection);
            if ((maybeInOutage && shard.owner == owner) ||
                (mayTakeOver && !isReserved && (isLate || preferredOwner(number, fit, mode, shard.owner) == owner)))
                plan.acquire.push_back(number);
        } else if (shard.owner == owner && isStable && mode != EvaluationMode::Single && plan.release.size() < maxMoves) {
            const QString wanted = preferredOwner(number, fit, mode, {});
            if (!wanted.isEmpty() && wanted != owner)
                plan.release.push_back(number);
        }
    }
    return plan;
}

void AlertShards::record(const AlertClusterSnapshot &snapshot)
{
    for (std::size_t i = 0; i < snapshot.shards.size(); ++i) {
        const AlertClusterSnapshot::Shard &shard = snapshot.shards[i];
        const bool isOwn = shard.owner == m_owner, hasExpired = shard.leaseUntil < snapshot.now;
        if (m_epochs[i].exchange(isOwn && !hasExpired ? shard.epoch : 0) > 0 && isOwn && hasExpired)
            m_isDisconnected = true; // or it would have renewed the lease
    }
}

/// Must succeed before the node renews or acquires a lease, which would hide the outage from the other nodes.
Result<void> AlertShards::noticeOutage(Database &database, TimePoint now)
{
    const bool isFirst = m_polledAt == TimePoint();
    if (m_isDisconnected || std::chrono::abs(now - m_polledAt) > leaseDuration) {
        TRY(OutageRecovery(database).isInProgress(!isFirst));
        m_connected = {now, !isFirst};
        m_changedAt = m_clock.now();
        m_isDisconnected = false;
    }
    m_polledAt = now;
    return {};
}

Result<AlertClusterSnapshot> AlertShards::run(Database &database, bool mayHold, ShardSet unstored)
{
    AlertClusterSnapshot snapshot = TRY(readAlertClusterSnapshot(database));
    if (std::exchange(m_evaluators, snapshot.evaluators) != snapshot.evaluators)
        m_changedAt = m_clock.now();
    record(snapshot);
    if (!mayHold) {
        TRY(releaseAll(database));
        return snapshot;
    }
    TRY(noticeOutage(database, snapshot.now));
    const bool mayMove = m_clock.now() - m_changedAt >= membershipStableTime && m_clock.now() - m_movedAt >= renewInterval;
    const bool mayTakeOver = m_clockJumps.allowsTakeover(snapshot.now, m_clock.now());
    ShardPlan planned = plan(snapshot, m_owner, m_mode, mayMove, mayTakeOver, m_shardsOfSources, m_connected);
    std::erase_if(planned.release, [&](int shard) { return unstored.test(static_cast<std::size_t>(shard)); });
    if (!planned.release.empty()) {
        m_movedAt = m_clock.now();
        TRY(release(database, planned.release));
    }
    if (planned.acquire.empty())
        return snapshot;
    TRY(database.execute(
        u"UPDATE alert_shard SET epoch = epoch + 1, owner = ?, lease_until = DBNOW + ?"
        " WHERE (lease_until < DBNOW OR (owner <> ? AND owner LIKE ?)) AND shard IN (%1)"_s.arg(shardPlaceholders(planned.acquire)),
        withShards({m_owner, static_cast<qint64>(leaseDuration.count()), m_owner, nodeOf(m_owner).toString() + u"/%"_s}, planned.acquire)));
    snapshot = TRY(readAlertClusterSnapshot(database)); // reads the new epochs
    record(snapshot);
    return snapshot;
}

Result<void> AlertShards::renewDue(Database &database, TimePoint recordedTo)
{
    if (heldCount() == 0 || m_clock.now() - m_renewedAt < renewInterval)
        return {};
    const Millis startedAt = m_clock.now();
    TRY(database.execute(
        u"UPDATE alert_shard SET lease_until = DBNOW + ?, evaluated_to = CASE WHEN evaluated_to < ? THEN ? ELSE evaluated_to END"
        " WHERE owner = ? AND lease_until >= DBNOW"_s,
        {static_cast<qint64>(leaseDuration.count()), epochMillisOf(recordedTo), epochMillisOf(recordedTo), m_owner}));
    m_renewedAt = startedAt;
    return {};
}

Result<void> AlertShards::keepLeases(Database &database)
{
    return m_clock.now() - m_renewedAt > timers::latestShardRenewal ? renewDue(database, TimePoint()) : Result<void>();
}

Result<void> AlertShards::release(Database &database, const std::vector<int> &shards)
{
    for (const int shard : shards)
        m_epochs[static_cast<std::size_t>(shard)] = 0;
    return database.transact([&](Transaction &transaction) {
        transaction.publish(u"node"_s, nodeOf(m_owner).toString());
        return database
            .execute(u"UPDATE alert_shard SET lease_until = DBNOW - 1 WHERE owner LIKE ? AND lease_until >= DBNOW AND shard IN (%1)"_s.arg(
                         shardPlaceholders(shards)),
                     withShards({nodeOf(m_owner).toString() + u"/%"_s}, shards))
            .map([](qint64) {});
    });
}

Result<void> AlertShards::releaseAll(Database &database)
{
    std::vector<int> held;
    for (int shard = 0; shard < EvaluationSchedule::shards; ++shard) {
        if (epochOf(shard) > 0)
            held.push_back(shard);
    }
    return held.empty() ? Result<void>() : release(database, held);
}

Result<void> AlertShards::raiseEpoch(Database &database, int shard, qint64 epoch)
{
    const qint64 present = epochOf(shard);
    const qint64 raised = TRY(database.execute(u"UPDATE alert_shard SET epoch = ? WHERE shard = ? AND owner = ? AND epoch = ?"_s,
                                               {epoch, shard, m_owner, present}));
    if (raised > 0)
        m_epochs[static_cast<std::size_t>(shard)] = epoch;
    return {};
}

qint64 AlertShards::highestEpoch() const
{
    return std::ranges::max_element(m_epochs, {}, [](const auto &epoch) { return epoch.load(); })->load();
}

ShardSet AlertShards::held() const
{
    ShardSet shards;
    for (std::size_t i = 0; i < m_epochs.size(); ++i)
        shards[i] = m_epochs[i] > 0;
    return shards;
}

} // namespace mdash
