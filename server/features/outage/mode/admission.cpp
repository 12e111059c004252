#include "features/outage/mode/admission.h"

#include "base/try.h"
#include "features/alerting/evaluation/missingrulescheck.h"
#include "features/outage/copy/wholecluster.h"
#include "features/outage/mode/timemark.h"
#include "platform/cluster/clusterhistory.h"
#include "platform/cluster/newstart.h"
#include "platform/cluster/outagetimers.h"
#include "platform/storage/migrator.h"
#include "platform/storage/schemastore.h"
#include "platform/storage/sqlfailure.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void DatabaseAdmission::noteEmptied()
{
    if (!std::exchange(m_hasSeenEmpty, true))
        writeTimeMark(m_context.files.databaseEmptied, m_context.clock.now());
}

/// A node that connects in the middle of a restore has not seen the database empty. But rows cannot have been deleted without a trace.
Result<QStringList> DatabaseAdmission::findLostTables(Database &database, const CopyHeader &header) const
{
    const auto isUnchanged = [&] {
        const auto deleted = database.selectOne(u"SELECT 1 FROM alert_rule_version WHERE ABS(deleted_at) >= ? LIMIT 1"_s,
                                                {epochMillisOf(header.copiedAt() - timers::maxCopyLag)}, [](const Row &) { return true; });
        return deleted && !*deleted && readClusterFacts(database, {}).value_or(ClusterFacts()).lastEvent <= header.cluster.lastEvent;
    };
    if (m_waitedUntil.load() >= m_context.boot.now() - timers::maxCopyLag) // until then, the copy may not have followed
        return QStringList();
    const auto memberWithoutState = TRY(database.selectOne(
        u"SELECT 1 FROM alert_group_member m JOIN org o ON o.id = m.org_id WHERE NOT EXISTS (SELECT 1 FROM alert_instance) LIMIT 1"_s, {},
        [](const Row &) { return true; }));
    if (memberWithoutState)
        return QStringList{u"alert_instance"_s};
    const QStringList emptied = TRY(m_restore.findEmptiedTables(database));
    return !emptied.isEmpty() && (isUnchanged() || MissingRulesCheck::areRulesMissing(database).value_or(false)) ? emptied : QStringList();
}

/// Without any rule, it may as well be a failover that has lost the first one. MissingRulesCheck tells those apart.
bool DatabaseAdmission::lacksRows(Database &database) const
{
    const auto header = m_context.copy();
    const QStringList lost = header && !header->isMigrating ? findLostTables(database, *header).value_or(QStringList()) : QStringList();
    return !lost.isEmpty() && !lost.contains("alert_rule"_L1);
}

Result<void> DatabaseAdmission::requireAllRows(Database &database, const CopyHeader &header)
{
    const QStringList lost = TRY(m_hasSeenEmpty ? QStringList() : findLostTables(database, header));
    if (!lost.isEmpty())
        noteEmptied();
    return m_hasSeenEmpty ? m_restore.requireEnd(database) : Result<void>();
}

void DatabaseAdmission::setOpenAlert(bool isOpen)
{
    m_isOpenAlertOfEarlierRun = false;
    isOpen = isOpen && !(m_hasGivenUpResolving && isLeaving());
    if (m_hasOpenAlert.exchange(isOpen) != isOpen)
        isOpen ? writeTimeMark(m_context.files.alertOpen, m_context.clock.now()) : QFile::remove(m_context.files.alertOpen);
}

/// A former peer that has joined while this node was down has resolved it.
Result<void> DatabaseAdmission::requireResolvedAlert(Database &database, const CopyHeader &header)
{
    const auto isFormerPeer = [&](const ListedNode &node) {
        return std::ranges::count(header.cluster.nodes, node.id, &ListedNode::id) > 0;
    };
    const ClusterFacts facts = TRY(m_isOpenAlertOfEarlierRun ? readClusterFacts(database, {}) : ClusterFacts());
    if (std::ranges::any_of(facts.nodes, isFormerPeer))
        return {};
    const Millis now = m_context.boot.now();
    if (!isLeaving())
        m_leavesAt = now + timers::maxFinishingTime;
    m_leavesUntil = now + timers::maxFinishingTime;
    if (now >= m_leavesAt && m_hasOpenAlert) {
        qWarning() << "failed to resolve DatabaseUnavailable before joining another cluster; resolve it at its receivers";
        TRY(recordHistory(database, u"outage-alert-unresolved"_s, m_context.settings.nodeName));
    }
    m_hasGivenUpResolving = now >= m_leavesAt;
    if (m_hasGivenUpResolving) // the start in the other cluster must not try again
        setOpenAlert(false);
    const bool waitsForPeers = m_context.control.hasNewsForPeers && now < m_leavesAt; // they would resolve it again
    if (!m_hasOpenAlert && !waitsForPeers)
        return {};
    return fail(ErrorCode::Unavailable,
                userText("outage.resolvingAlert", u"Resolving DatabaseUnavailable before joining the new cluster"_s), databaseEmptied);
}

Result<void> DatabaseAdmission::requireWithCopy(Database &database, const CopyHeader &header)
{
    const bool hasSchema = TRY(SchemaStore(database).exists());
    const SchemaState state = TRY(hasSchema ? SchemaStore(database).state() : SchemaState());
    const bool isOwn = state.clusterId == header.cluster.clusterId;
    if (isOwn || state.clusterId.isEmpty()) {
        const auto whole = requireWholeCluster(database);
        if (!whole && whole.error().messageId == databaseEmptied) {
            noteEmptied();
            m_restore.forget();
        }
        TRY(whole);
    }
    const bool isChosen = TRY(hasNewStartFor(database, header.cluster.clusterId, m_context.secretKey, header.copiedAt()));
    if (isChosen)
        m_waitedUntil = m_context.boot.now();
    if (isOwn)
        return isChosen ? Result<void>() : requireAllRows(database, header);
    if (!isChosen)
        return tl::unexpected(toError(SqlFailure::Emptied));
    TRY(requireWholeCluster(database));
    TRY(requireRowsOfStates(database)); // the copy says nothing about this cluster
    return requireResolvedAlert(database, header);
}

/// A node without a copy may start in the middle of a restore too. `migrate` ends its wait.
Result<void> DatabaseAdmission::requireRowsOfStates(Database &database)
{
    SchemaStore schema(database);
    if (m_hasAdmitted || !schema.exists().value_or(false) || schema.state().value_or(SchemaState()).expanded != schemaRelease)
        return {};
    m_awaitsRows |= !RestoreWatch::findTablesMissedByStates(database).value_or(QStringList()).isEmpty();
    if (!m_awaitsRows)
        return {};
    const auto command =
        TRY(database.selectOne(u"SELECT 1 FROM cluster_history WHERE kind = 'migrate-run' AND happened_at > DBNOW - ? LIMIT 1"_s,
                               {static_cast<qint64>(timers::restoreQuiet.count())}, [](const Row &) { return true; }));
    return command ? Result<void>() : m_restore.requireEnd(database);
}

/// Without a copy, only another node can tell that this is not a first installation. After that, the node lets the others join first.
Result<void> DatabaseAdmission::requireNoSurvivor(Database &database)
{
    constexpr std::size_t requests = 6; // the load balancer may send some to nodes that know nothing
    TRY(requireRowsOfStates(database));
    if (m_context.host.loadBalancerUrl.isEmpty())
        return {};
    const auto isInUse = [&] {
        return requireWholeCluster(database) &&
               std::ranges::any_of(readClusterFacts(database, {}).value_or(ClusterFacts()).nodes, &ListedNode::hasDatabase);
    };
    const bool mayJoin = TRY(m_context.boot.now() < m_mayInitialiseAt ? isInUse() : SchemaStore(database).exists());
    if (mayJoin && m_hasAdmitted && !m_hasSeenEmpty)
        return {};
    const auto isInOutage = [](const Result<PeerStatus> &node) { // also before `outage_after` has passed
        return node && (node->isInOutageMode || node->copiedAt > 0 || (node->hasLostDatabase && !node->clusterId.isEmpty()));
    };
    const std::vector<ListedNode> targets(requests, PeerNetwork::loadBalancerAt(m_context.host.loadBalancerUrl));
    const auto nodes = m_context.openNetwork()->statusOf(targets, {});
    if (mayJoin && (std::ranges::none_of(nodes, isInOutage) || isInUse()))
        return {};
    if (mayJoin) // the survivors may be waiting for a restore, and would follow this node
        return requireWholeCluster(database).and_then([&] { return m_restore.requireEnd(database); });
    // A survivor may not have noticed the loss yet. And until its next check, the load balancer may send all to the new node itself.
    if (m_mayInitialiseAt == Millis(0) && std::ranges::any_of(nodes, [](const auto &node) { return node.has_value(); }))
        m_mayInitialiseAt = m_context.boot.now() + timers::stableDatabase;
    if (std::ranges::any_of(nodes, isInOutage))
        m_mayInitialiseAt = m_context.boot.now() + timers::maxPeerWait; // outlasts a restart of that node
    const Millis remaining = m_mayInitialiseAt - m_context.boot.now();
    Error waiting = toError(SqlFailure::Emptied);
    if (remaining <= timers::stableDatabase) // as on a first start, which needs no command
        waiting.detail = userText("outage.askingForSurvivors", u"The database is empty. Asking root_url whether a cluster has lost it"_s);
    return remaining > Millis(0) ? Result<void>(tl::unexpected(std::move(waiting))) : Result<void>();
}

/// Also a copy that is too old for paging proves that there was a cluster.
Result<void> DatabaseAdmission::requireJoinable(Database &database)
{
    const auto header = m_context.copy();
    const bool hasCopy = header && !header->isMigrating;
    const auto joinable = hasCopy ? requireWithCopy(database, *header) : requireNoSurvivor(database);
    m_hasAdmitted |= joinable.has_value();
    if (joinable)
        m_restore.forget();
    if (joinable && std::exchange(m_hasSeenEmpty, false)) {
        m_waitedUntil = m_context.boot.now();
        QFile::remove(m_context.files.databaseEmptied);
    }
    if (joinable || !hasCopy)
        return joinable;
    if (joinable.error().detail == toError(SqlFailure::Emptied).detail && !std::exchange(m_hasExplained, true))
        qWarning().noquote() << "this node has a copy of its cluster, so it neither initialises nor joins another. To retire that cluster,"
                             << "run migrate on this node, or stop the node and delete" << m_context.files.directory;
    Error error =
        joinable.error().messageId != databaseEmptied && database.hasMissedTable() ? toError(SqlFailure::Emptied) : joinable.error();
    error.code = ErrorCode::Unavailable; // whatever it is, a node with a copy waits
    return tl::unexpected(error);
}

} // namespace mdash
