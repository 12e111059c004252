#include "runtime/clustermember.h"

#include "base/json.h"
#include "base/try.h"
#include "features/operations/dbmigration/tablecatalogue.h"
#include "features/outage/copy/wholecluster.h"
#include "platform/cluster/clusterfindings.h"
#include "platform/cluster/clusterhistory.h"
#include "platform/cluster/clusterkey.h"
#include "platform/cluster/clusterwatch.h"
#include "platform/cluster/nodesettings.h"
#include "platform/cluster/previousrelease.h"
#include "platform/cluster/schemaupgrade.h"
#include "platform/feature/buildinfo.h"
#include "platform/storage/schemastore.h"
#include "platform/storage/sqlfailure.h"
#include "runtime/periodicjobs.h"
#include "runtime/publishedsettings.h"

#include <QLoggingCategory>

#include <thread>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcMember, "mdash.cluster")

namespace {

/// A signal that ends the process during the start ends it at once, so nobody interrupts this.
bool waitFor(std::chrono::milliseconds time)
{
    std::this_thread::sleep_for(time);
    return true;
}

NodeFacts factsOf(const NodeOptions &options, const QString &address, const Fingerprints &fingerprints, const std::vector<PeriodicJob> &jobs)
{
    NodeFacts facts{options.instanceName, address, QString::fromUtf8(productVersion), schemaRelease, publishedSettings(options, fingerprints)};
    for (const PeriodicJob &job : jobs)
        facts.jobs.append(job.name);
    return facts;
}

Finding copiedIdentity()
{
    return {u"node-id-copied"_s,
            FindingLevel::Yellow,
            {},
            {},
            userText("cluster.dataDirectoryCopied",
                     u"The data directory was copied from a running node, so this node was given a new identity."_s),
            userText("cluster.dataDirectoryCopiedAdvice", u"Give each node its own data directory. No other action is needed."_s),
            0};
}

Finding outgrown(int neededRelease)
{
    return {u"schema-outgrown"_s,
            FindingLevel::Red,
            {},
            {},
            userText("cluster.schemaTooNew",
                     u"The database schema requires release %1 or later, so nodes of release %2 refuse all requests."_s, neededRelease,
                     schemaRelease),
            userText("cluster.schemaTooNewAdvice", u"Upgrade the node to release %1 or later."_s, neededRelease),
            0};
}

DatabaseOptions withOrigin(DatabaseOptions options, const QString &origin)
{
    options.origin = origin;
    return options;
}

} // namespace

Result<std::unique_ptr<ClusterMember>> ClusterMember::join(const Node &node, const DatabaseOptions &options, Database &database,
                                                           const NodeIdentity &identity, const QString &address, Callbacks callbacks)
{
    const auto schema = SchemaStore(database).state();
    if (!schema)
        return tl::unexpected(schema.error());
    const auto upgrade = upgradeJobs(database, clusterMigration(node.options.instanceName, identity.nodeId), options);
    if (!upgrade)
        return tl::unexpected(upgrade.error());
    // Before the node is ready, because an upgrade without listed jobs looks finished.
    if (const auto declared = Jobs::declare(database, *upgrade); !declared)
        return tl::unexpected(declared.error());
    auto jobs = periodicJobs(node.base);
    TRY(Jobs::declare(database, jobs)); // so that a ready node can be asked to run any of them
    jobs.insert(jobs.end(), upgrade->begin(), upgrade->end());
    bool isCopied = false;
    auto membership = joinCluster(
        database, node.options.dataPath, identity, factsOf(node.options, address, Fingerprints(node.base.secretKey), jobs),
        [&](std::chrono::milliseconds time) {
            node.base.health.onDatabaseAnswered();
            node.base.health.setProgress(userText("cluster.duplicateIdentity", u"a node with the same identity is running elsewhere"_s),
                                         {});
            return waitFor(time);
        },
        [&] { isCopied = true; });
    if (!membership)
        return tl::unexpected(membership.error());
    if (isCopied) {
        node.base.warnings.raise(copiedIdentity());
        static_cast<void>(recordHistory(database, u"node-id-copied"_s, membership->name()));
    }
    return std::unique_ptr<ClusterMember>(
        new ClusterMember(node, options, *std::move(membership), {schema->clusterId, std::move(jobs)}, std::move(callbacks)));
}

ClusterMember::ClusterMember(const Node &node, const DatabaseOptions &options, NodeMembership membership, Found found, Callbacks callbacks)
    : m_node(node), m_callbacks(std::move(callbacks)), m_membership(std::move(membership)),
      m_options(withOrigin(options, m_membership.owner())), m_clusterId(std::move(found.clusterId)), m_fingerprints(node.base.secretKey),
      m_timeZoneData(timeZoneData()), m_settingsPrint(settingsFingerprint(publishedSettings(node.options, m_fingerprints), m_fingerprints)),
      m_figures(*node.base.registry), m_leases(m_membership.owner(), m_membership.name(), node.base.boot),
      m_jobs(m_leases, std::move(found.jobs), [this](Database &database, const Jobs::Run &run) { onJobRun(database, run); }),
      m_rounds(m_membership, m_leases, node.base.clock, node.base.boot, hooks())
{
    node.base.nodeId = nodeId();
    node.base.leases = &m_leases;
    node.base.database = m_options;
    m_thread = std::make_unique<ClusterThread>(m_options, m_rounds); // last, because the heartbeats read those
}

/// Jobs end first, so that their leases can be given back.
ClusterMember::~ClusterMember()
{
    std::unique_ptr<JobThread> jobs;
    {
        const std::lock_guard lock(m_mutex);
        jobs = std::move(m_jobThread);
    }
    jobs.reset();
    m_thread.reset();
}

ClusterHooks ClusterMember::hooks()
{
    ClusterHooks hooks;
    hooks.state = [this] { return m_node.base.health.state(); };
    hooks.report = [this] { return report(); };
    hooks.onAnswered = [this](const NodeLook &look) {
        if (isEmptied()) { // a backup, in which versions mean something else
            m_node.features.forget();
            m_options.gate->isForeign = false;
        }
        followSchema(look.neededRelease);
        m_callbacks.onAnswered(look);
    };
    hooks.onDrainWanted = [this](bool isOrdered) {
        const bool isWanted = isOrdered || m_isOutdated;
        if (std::exchange(m_isDrainWanted, isWanted) != isWanted)
            m_callbacks.onDrainWanted(isWanted);
    };
    hooks.onJobsDue = [this] {
        const std::lock_guard lock(m_mutex);
        if (m_jobThread)
            m_jobThread->wake();
    };
    hooks.afterBeat = [this](Database &database) { watch(database); };
    hooks.onIdentityTaken = [this] { m_callbacks.onIdentityTaken(); };
    hooks.onStored = [this] { m_options.gate->writes.recordStored(); };
    hooks.onEmptied = [this] {
        m_options.gate->isForeign = true;
        m_callbacks.onEmptied();
    };
    hooks.onReplaced = [this](Database &database) {
        m_options.gate->isForeign = true;
        m_callbacks.onDatabaseReplaced(database);
    };
    hooks.isComplete = [this, openings = 1](Database &database) mutable {
        const bool hasReconnected = std::exchange(openings, database.openings()) != database.openings();
        if (isEmptied())
            return mayRejoin(database);
        const auto sameKey = hasReconnected ? requireSameKey(database) : Result<void>();
        return !hasReconnected || (!m_callbacks.lacksRows(database) && (sameKey || sameKey.error().messageId != databaseEmptied));
    };
    return hooks;
}

/// A backup from before a change of the secret key is of the same cluster, but this node cannot decrypt it.
Result<void> ClusterMember::requireSameKey(Database &database) const
{
    const QString stored = TRY(SchemaStore(database).keyCheck());
    if (!m_hadClusterKey || stored.isEmpty() || stored == m_fingerprints.keyCheck(m_clusterId))
        return {};
    return fail(ErrorCode::Unavailable,
                userText("cluster.restoredKeyMismatch",
                         u"The database now needs another secret key. Restart the node with that [security] secret_key"_s),
                databaseEmptied);
}

bool ClusterMember::mayRejoin(Database &database)
{
    const auto joinable = requireWholeCluster(database).and_then([&] { return requireSameKey(database); }).and_then([&] {
        return m_callbacks.requireJoinable(database);
    });
    const std::lock_guard lock(m_mutex);
    m_whyEmptied = joinable || joinable.error().messageId != databaseEmptied ? UserText() : joinable.error().detail;
    return joinable.has_value();
}

UserText ClusterMember::whyEmptied()
{
    const std::lock_guard lock(m_mutex);
    return m_whyEmptied.isEmpty() ? toError(SqlFailure::Emptied).detail : m_whyEmptied;
}

NodeReport ClusterMember::report() const
{
    std::string detail;
    JsonWriter json(detail);
    json.beginObject().member("schema", schemaRelease).member("url", m_node.base.url).member("settings", m_settingsPrint);
    reportFeatureLevel(json);
    m_node.features.report(json);
    if (m_node.base.health.isEnding())
        json.member("shuttingDown", true);
    if (const QString waitsFor = m_node.base.health.waitingFor(); !waitsFor.isEmpty())
        json.member("waitsFor", waitsFor);
    json.rawMember("findings", writeOwnFindings(m_node.base.warnings.all())).endObject();
    auto mustMatch = m_node.features.mustMatch();
    mustMatch.push_back(m_timeZoneData);
    return {NodeState::Starting, 0, m_callbacks.eventPosition(), m_fingerprints.of(mustMatch, m_clusterId), QString::fromStdString(detail)};
}

void ClusterMember::followSchema(int neededRelease)
{
    const bool isOutdated = neededRelease > schemaRelease;
    if (m_isOutdated.exchange(isOutdated) == isOutdated)
        return;
    const Finding finding = outgrown(neededRelease);
    m_node.base.health.setProgress(isOutdated ? finding.text : UserText(), QString::number(schemaRelease));
    if (isOutdated)
        m_node.base.warnings.raise(finding);
    else
        m_node.base.warnings.clear(finding.id());
    qCWarning(lcMember).noquote() << (isOutdated ? finding.text + u' ' + finding.advice : u"the schema is compatible again"_s);
}

void ClusterMember::watch(Database &database)
{
    m_connections.check(database);
    if (m_options.gate->hasLaggingSequence.exchange(false))
        advanceLaggingSequences(database);
    NodesStore store(database);
    const auto seen = watchCluster(store, m_membership.name());
    if (seen)
        m_figures.setState(seen->first, seen->second, nodeId());
}

void ClusterMember::onJobRun(Database &database, const Jobs::Run &run)
{
    m_figures.countJob(run.name, run.result);
    if (!run.takenFrom.isEmpty())
        static_cast<void>(recordHistory(database, u"lease-taken-over"_s, m_membership.name(), u"job:"_s + run.name));
}

Result<bool> ClusterMember::hasClusterKey(Database &database)
{
    NodesStore nodes(database);
    SchemaStore schema(database);
    auto hasKey =
        mdash::hasClusterKey(nodes, schema, m_fingerprints.keyCheck(m_clusterId), m_options.kind != DatabaseKind::Sqlite, waitFor);
    m_hadClusterKey = hasKey.value_or(false);
    return hasKey;
}

void ClusterMember::startJobs()
{
    const std::lock_guard lock(m_mutex);
    m_jobThread = std::make_unique<JobThread>(m_options, m_jobs);
}

void ClusterMember::refreshFigures()
{
    ClusterFigures::Own own;
    own.heartbeatAge = m_rounds.heartbeatAge();
    own.clockOffset = m_rounds.clockOffset();
    own.drain = m_node.base.health.drainingFor();
    own.leasesLost = m_leases.lostCount();
    own.leasesFenced = m_leases.fencedCount();
    for (const Lease &lease : m_leases.held())
        own.leaseEpochs[lease.name] = lease.epoch;
    m_figures.setOwn(own);
    m_connections.refresh();
}

} // namespace mdash
