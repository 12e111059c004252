#include "runtime/serverruntime.h"

#include "base/try.h"
#include "features/operations/dbmigration/dbmigrationstore.h"
#include "platform/cluster/eventbus.h"
#include "platform/cluster/nodeidentity.h"
#include "platform/http/httpmetrics.h"
#include "platform/http/httpserver.h"
#include "platform/storage/migrator.h"
#include "platform/storage/pooler.h"
#include "platform/storage/sqlfailure.h"
#include "platform/storage/succession.h"
#include "runtime/certificatewatch.h"
#include "runtime/clustermember.h"
#include "runtime/confignotices.h"
#include "runtime/copyruntime.h"
#include "runtime/databasemetrics.h"
#include "runtime/databaseprobe.h"
#include "runtime/databaserights.h"
#include "runtime/datafolder.h"
#include "runtime/dbmigrationwatcher.h"
#include "runtime/eventbuswarnings.h"
#include "runtime/httpoptionsof.h"
#include "runtime/knowndatabase.h"
#include "runtime/migrateddatabase.h"
#include "runtime/nodeaddress.h"
#include "runtime/nodefigures.h"
#include "runtime/nodeschema.h"
#include "runtime/ownprogram.h"
#include "runtime/restarthost.h"
#include "runtime/sharedsecretkey.h"
#include "runtime/successionexchange.h"
#include "runtime/watchdog.h"
#include "runtime/workergraph.h"

#include <QTimer>

#include <future>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

constexpr std::size_t QueueLimit = 4096; // requests that wait for a worker
constexpr std::chrono::seconds LongestDrain{30};
constexpr std::chrono::milliseconds DrainLook{50};
constexpr std::chrono::milliseconds LongestLeave{300}; // of a database that was moved: no write under way can succeed
constexpr std::chrono::seconds LongestHoldBack{10}; // of new connections, while the database changes
constexpr std::chrono::milliseconds IdleAfter{100}; // in a pause: by then busy clients were told to close
constexpr std::chrono::seconds Tick{1};
constexpr std::chrono::milliseconds ReopenAfter{500};
constexpr std::chrono::seconds LongestFirstWait{15}; // for a database that was never reached: its address may be wrong
constexpr std::chrono::seconds LongestStartStep{10}; // unless it migrates; its connection has no time limits
constexpr auto never = std::chrono::steady_clock::time_point::max();
constexpr std::chrono::milliseconds AdmissionPatience{1'500}; // the network looks each half second

} // namespace

struct ServerRuntime::Private
{
    explicit Private(NodeOptions given)
        : options(std::move(given)), node(options.settings, options.server.rootUrl, options.smtp), database(connected(options.database))
    {
        node.drainDelay = options.server.drainDelay;
        node.redis = options.redis;
        node.outage.isEnabled = database.kind != DatabaseKind::Sqlite && options.settings->boolean(u"database"_s, u"outage_mode"_s);
    }

    [[nodiscard]] DatabaseOptions connected(DatabaseOptions all);
    Result<void> claimFiles();
    template<class Step> auto patiently(Step step) -> decltype(step());
    Result<std::unique_ptr<Database>> migrateSchema();
    Result<void> joinCluster(ServerRuntime &runtime, Database &connection);
    void followDrainOrder();
    [[nodiscard]] QUrl url() const { return urlOf(options.server, http->port()); }
    void makeEventBus();
    void watchMoves(ServerRuntime &runtime);
    void pause(ServerRuntime &runtime);
    void endPause();
    void startProbe();
    void prepareOutageMode(OutageHost host);
    void prepareMaintenance(ServerRuntime &runtime, const QString &publicUrl);
    [[nodiscard]] DatabaseAccess databaseAccess() const;
    [[nodiscard]] SqlFailure obstacle() const
    {
        return options.database.succession ? options.database.succession->obstacle() : SqlFailure::None;
    }
    [[nodiscard]] UserText whyWaiting(const Error &error) const;
    [[nodiscard]] bool isWorthWaitingFor(const Error &error, bool hasWaitedLong) const;
    [[nodiscard]] OutageNode &outage() const { return features->parts().get<OutageNode>(); }
    void startWorkers();
    void warnOfGeneratedKey();
    [[nodiscard]] std::pair<std::string_view, UserText> databaseFault() const;
    void tellDatabaseProblem();
    [[nodiscard]] std::shared_ptr<void> makeGraph(Worker &worker);

    const std::shared_ptr<DatabaseGate> gate = std::make_shared<DatabaseGate>();
    std::unique_ptr<EventBus> bus; // made before the node publishes anything of its own
    const NodeOptions options;
    NodeBase node;
    NodeFigures figures{*node.registry};
    std::unique_ptr<NodeFeatures> features; // made at the start
    NodeIdentity identity;
    DatabaseOptions database; // with the node's identity
    std::vector<ProcessLock> locks;
    HttpMetrics metrics{*node.registry};
    std::unique_ptr<HttpServer> http;
    std::unique_ptr<CertificateWatch> certificateWatch;
    std::atomic<bool> isStopping{false};
    std::promise<const Router *> firstRouter;
    std::atomic<bool> hasRouter{false};
    std::unique_ptr<WorkerPool> workers;
    std::unique_ptr<ClusterMember> cluster;
    std::unique_ptr<DatabaseMetrics> databaseMetrics;
    std::unique_ptr<DatabaseProbe> probe;
    std::unique_ptr<DbMigrationWatcher> moveWatch;
    std::optional<Watchdog> watchdog;
    std::atomic<bool> wasAway{false}; // the database, and those who wait have not been told that it is back
    std::atomic<bool> waitsForDatabase{false}, isStarted{false};
    std::atomic<std::chrono::steady_clock::time_point> stepHangsAt{never}; // the database then counts as failed
    bool isReached = false; // the database, in this run or an earlier one
    bool hasBusLooked = false;
    std::atomic<bool> isDrainOrdered{false}; // by an administrator, or by the schema
    bool isDrainedForRestart = false, isBalancerBehind = false, isRestarting = false;
    QTimer tick;
    QTimer drainLook;
    bool isAcceptingPeers = false; // after the drain's delay, so that they can fetch the journal
    QTimer pauseEnd; // should the program that moves the database die in the pause
    std::chrono::steady_clock::time_point drainEnd;
};

ServerRuntime::ServerRuntime(NodeOptions options) : d(std::make_unique<Private>(std::move(options)))
{
    connect(&d->tick, &QTimer::timeout, this, [this] {
        d->node.health.onMainLoopTick();
        static_cast<void>(d->node.health.isAlive()); // finds and logs a stuck thread, even if nobody asks
        d->figures.refresh(Tick, d->workers ? d->workers->queueLength() : 0);
        d->cluster->refreshFigures();
        d->node.health.setEventLag(d->bus->lag());
        d->databaseMetrics->refresh();
        reportEventBusWarnings(*d->bus, d->node.warnings);
        d->tellDatabaseProblem();
        if (d->bus->position() >= 0 && !std::exchange(d->hasBusLooked, true))
            d->moveWatch->wake(); // the bus tells of no move that began before its first look
        if (d->node.hasStaleCaches.exchange(false))
            d->features->forget();
        d->features->tick();
    });
    connect(&d->pauseEnd, &QTimer::timeout, this, [this] { d->endPause(); });
    connect(&d->drainLook, &QTimer::timeout, this, [this] {
        if (!d->node.outage.hasNewsForPeers && std::exchange(d->isAcceptingPeers, false))
            d->http->stopAccepting();
        const bool isServed = !d->isAcceptingPeers && d->http->requestsInFlight() == 0 && !d->features->isBusy();
        const bool isOver = isServed || std::chrono::steady_clock::now() >= d->drainEnd;
        if (!isOver)
            return;
        d->drainLook.stop();
        Q_EMIT drained();
    });
}

/// Network threads end first, so that nothing new reaches the workers; their object outlives the workers, whose last
/// answers still refer to it.
ServerRuntime::~ServerRuntime()
{
    d->isStopping = true;
    d->watchdog.reset();
    if (d->features)
        d->outage().end();
    if (d->http)
        d->http->stop();
    if (d->features)
        d->features->stop();
    d->node.detach();
    if (d->workers)
        d->workers->stop();
    d->node.mailer.stop(); // a job may wait for it
    if (d->bus)
        d->bus->stop(); // its callbacks refer to the cluster's member, who publishes until he ends
    d->moveWatch.reset();
    d->cluster.reset(); // says that the node is gone
    d->probe.reset();
    d->features.reset(); // what still waits for a data source or a hash refers to workers and the network
}

/// Every connection of the node shares the gate, and tells the bus what it has published.
DatabaseOptions ServerRuntime::Private::connected(DatabaseOptions all)
{
    all.gate = gate;
    all.onPublished = [this](qint64 id) {
        if (bus)
            bus->announce(id);
    };
    return all;
}

/// Refuses to share the data folder, or a SQLite file, with another process, and learns who this node is.
Result<void> ServerRuntime::Private::claimFiles()
{
    const QString folder = options.dataPath;
    auto claimed = makeDataFolder(folder).and_then([&] { return claimDataFiles(folder, database); });
    if (!claimed)
        return tl::unexpected(claimed.error());
    locks = *std::move(claimed);
    isReached = isKnownDatabase(folder, database);
    return loadNodeIdentity(folder).map([this](const NodeIdentity &loaded) {
        identity = loaded;
        database.origin = loaded.nodeId;
    });
}

/// A running node takes a database that refuses it for an outage, and so does one that starts with a usable copy.
bool ServerRuntime::Private::isWorthWaitingFor(const Error &error, bool hasWaitedLong) const
{
    if (isAway(error, database) && (isReached || !hasWaitedLong || obstacle() == SqlFailure::Superseded))
        return true;
    const bool isRefused = error.messageId == databaseRefused || error.detail == toError(SqlFailure::Mistake).detail;
    return (isAway(error, database) || isRefused) && outage().hasUsableCopy();
}

/// For /readyz, so it names no host.
UserText ServerRuntime::Private::whyWaiting(const Error &error) const
{
    if (error.messageId == databaseEmptied)
        return error.detail;
    if (error.messageId == databaseRefused)
        return toError(SqlFailure::Refused).detail;
    if (obstacle() == SqlFailure::ReadOnly)
        return userText("cluster.databaseReadOnly", u"the database is read-only"_s);
    if (obstacle() == SqlFailure::Superseded)
        return toError(SqlFailure::Superseded).detail;
    return userText("cluster.databaseUnreachable", u"the database is unreachable"_s);
}

/// Takes a step of the start, again and again while the database is away.
template<class Step>
auto ServerRuntime::Private::patiently(Step step) -> decltype(step())
{
    const auto givesUpAt = std::chrono::steady_clock::now() + LongestFirstWait;
    for (std::optional<QString> told;;) {
        stepHangsAt = std::chrono::steady_clock::now() + LongestStartStep;
        auto done = step();
        waitsForDatabase = !done;
        stepHangsAt = never;
        if (done || !isWorthWaitingFor(done.error(), std::chrono::steady_clock::now() >= givesUpAt))
            return done;
        const Error &error = done.error();
        const UserText reason = whyWaiting(error);
        if (std::exchange(told, reason) != reason)
            qWarning().noquote() << "waiting for the database:" << error.detail;
        node.health.setProgress(reason, {});
        std::this_thread::sleep_for(isAway(error, database) ? ReopenAfter : 4 * ReopenAfter);
    }
}

/// Answers the connection that it used, for what else comes before the workers.
Result<std::unique_ptr<Database>> ServerRuntime::Private::migrateSchema()
{
    DatabaseOptions unhurried = database;
    unhurried.gate = nullptr;
    unhurried.statementTimeout = std::chrono::milliseconds(0); // a large table takes its time to change
    TRY(detectPoolMode(unhurried));
    auto connection = Database::open(unhurried);
    if (!connection)
        return connection;
    isReached = true;
    TRY(outage().requireJoinable(**connection));
    waitsForDatabase = false;
    rememberDatabase(options.dataPath, database);
    if (const auto isServable = requireServable(**connection, options); !isServable)
        return tl::unexpected(isServable.error());
    TRY(requireKeyForNewCluster(options, **connection));
    TRY(prepareSchema(node, *features, identity.nodeId, options.migrationPatience, **connection, [this] { stepHangsAt = never; }));
    return connection;
}

/// Leaves the node starting if its secret key is not the cluster's.
Result<void> ServerRuntime::Private::joinCluster(ServerRuntime &runtime, Database &connection)
{
    cluster.reset(); // of a try that the database cut short
    TRY(outage().requireJoinable(connection));
    if (const auto isServable = requireServable(connection, options); !isServable)
        return isServable;
    node.url = url().toString(QUrl::FullyEncoded);
    const auto onMainThread = [&runtime](auto job) { QMetaObject::invokeMethod(&runtime, job, Qt::QueuedConnection); };
    auto joined =
        ClusterMember::join({options, node, *features}, database, connection, identity, addressOf(options.server, http->port()),
                            {[this] { return std::max<qint64>(0, bus->position()); },
                             [this](const NodeLook &look) {
                                 node.health.onDatabaseAnswered();
                                 if (gate->writes.state() != WriteMonitor::State::ReadOnly) // only the probe ends that state
                                     gate->heard();
                                 bus->tell(look.newestEvent);
                                 features->onPoll(look);
                             },
                             [this, onMainThread](bool isWanted) {
                                 isDrainOrdered = isWanted;
                                 onMainThread([this] { followDrainOrder(); });
                             },
                             [&runtime, onMainThread] { onMainThread([&runtime] { Q_EMIT runtime.identityTaken(); }); },
                             [this, &runtime, onMainThread](Database &other) {
                                 if (outage().requireJoinable(other))
                                     onMainThread([&runtime] { Q_EMIT runtime.databaseReplaced(); });
                             },
                             [this] { outage().noteEmptied(); }, [this](Database &restored) { return outage().requireJoinable(restored); },
                             [this](Database &database) { return outage().lacksRows(database); }});
    if (!joined)
        return tl::unexpected(explainRefusal(joined.error(), connection));
    cluster = std::move(*joined);
    database = node.database;
    node.clockOffset = [this] { return cluster->clockOffset(); };
    return cluster->hasClusterKey(connection).map([this](bool hasKey) {
        const QString reason =
            options.security.secretKey.isEmpty()
                ? userText("cluster.generatedKeyMismatch",
                           u"[security] secret_key is not set, and the key that this node generated does not match the cluster's key"_s)
                : userText("cluster.configuredKeyMismatch", u"[security] secret_key differs from the cluster's key"_s);
        node.health.setProgress(hasKey ? QString() : reason, u"%1"_s.arg(schemaRelease));
    });
}

/// An administrator wants the node out of the balancer's rotation, or back, or the schema has outgrown it; the process stays.
void ServerRuntime::Private::followDrainOrder()
{
    const bool isWanted = isDrainOrdered || isDrainedForRestart;
    const NodeState state = node.health.state();
    if (node.health.isEnding() || state != (isWanted ? NodeState::Ready : NodeState::Draining))
        return;
    node.health.setState(isWanted ? NodeState::Draining : NodeState::Ready);
    if (isWanted)
        http->beginDrain();
    else
        http->endDrain();
    qInfo() << (isWanted ? "draining on request" : "resumed serving on request");
    cluster->wake();
}

/// On a worker's thread. Waits for a database that does not answer: requests queue up meanwhile, within limits.
std::shared_ptr<void> ServerRuntime::Private::makeGraph(Worker &worker)
{
    auto connection = Database::open(database);
    while (!connection && !isStopping) {
        if (!gate->pass())
            std::this_thread::sleep_for(ReopenAfter);
        gate->waitForTurn();
        connection = Database::open(database);
    }
    if (!connection)
        return nullptr;
    Database *const own = connection->get();
    worker.setConnection([own] { return own->isConnected(); }, [own] { static_cast<void>(own->ping()); });
    const auto isWatched = figures.watch(**connection);
    std::shared_ptr<HandlerContext> graph =
        std::make_shared<WorkerGraph>(node, features->parts(), std::move(*connection), isWatched, worker);
    if (!hasRouter.exchange(true))
        firstRouter.set_value(&graph->router());
    return graph;
}

void ServerRuntime::Private::makeEventBus()
{
    bus = std::make_unique<EventBus>(database, options.redis);
    databaseMetrics = std::make_unique<DatabaseMetrics>(*node.registry, *gate, *bus);
    node.database = database;
    bus->onResync([this] { features->forget(); }); // before a feature reads anew
    features->follow(*bus);
    // An administrator wants something of this node, or another node has joined: a heartbeat shows that it does not replace this one.
    bus->subscribe(u"node"_s, [this](const ReceivedEvent &) { cluster->wake(); });
    bus->subscribe(u"schema"_s, [this](const ReceivedEvent &) { cluster->wake(); }); // it may have outgrown this node
}

/// Requests under way are finished; later ones come on new connections, which wait.
void ServerRuntime::Private::pause(ServerRuntime &runtime)
{
    http->beginDrain();
    http->holdBack(LongestHoldBack);
    pauseEnd.start(LongestHoldBack);
    QTimer::singleShot(IdleAfter, &runtime, [this] { http->closeIdle(); });
}

void ServerRuntime::Private::endPause()
{
    pauseEnd.stop();
    http->holdBack(0ms);
    if (node.health.state() != NodeState::Draining && !node.health.isEnding())
        http->endDrain();
}

/// Before the bus starts.
void ServerRuntime::Private::watchMoves(ServerRuntime &runtime)
{
    const auto leave = [this, &runtime] {
        pause(runtime);
        for (const auto end = std::chrono::steady_clock::now() + LongestLeave;
             http->requestsInFlight() > 0 && std::chrono::steady_clock::now() < end;)
            std::this_thread::sleep_for(5ms);
        Q_EMIT runtime.databaseReplaced();
    };
    const auto onPause = [this, &runtime](bool isPausing) {
        QMetaObject::invokeMethod(&runtime, [this, &runtime, isPausing] { isPausing ? pause(runtime) : endPause(); }, Qt::QueuedConnection);
    };
    moveWatch = std::make_unique<DbMigrationWatcher>(
        database, onPause, [leave, &runtime] { QMetaObject::invokeMethod(&runtime, leave, Qt::QueuedConnection); });
    bus->subscribe(dbMigrationTopic, [this](const ReceivedEvent &) { moveWatch->wake(); });
    bus->onResync([this] { moveWatch->wake(); });
    node.warnings.set(outdatedDatabaseSetting(), !options.followedMoves.isEmpty());
}

void ServerRuntime::Private::startProbe()
{
    gate->onChange([this](bool isOpen) {
        if (isOpen)
            features->forget(); // before anybody reads: it may be another server, which lost the last commits
        else
            wasAway = true;
    });
    probe = std::make_unique<DatabaseProbe>(database, cluster->clusterId(), [this] {
        node.health.onDatabaseAnswered();
        if (!wasAway.exchange(false))
            return;
        bus->wake();
        http->admitWaiting();
    });
}

/// Any thread.
DatabaseAccess ServerRuntime::Private::databaseAccess() const
{
    if (isStarted && cluster->isOutdated())
        return DatabaseAccess::Starting;
    if (waitsForDatabase || std::chrono::steady_clock::now() >= stepHangsAt.load() || !gate->isOpen() ||
        (isStarted && cluster->isEmptied()))
        return DatabaseAccess::Unreadable;
    if (!isStarted)
        return DatabaseAccess::Starting;
    const WriteMonitor::State writes = gate->writes.state();
    const bool isStalled = writes == WriteMonitor::State::Stalled || cluster->heartbeatAge() > overdueHeartbeat;
    return isStalled || writes == WriteMonitor::State::ReadOnly ? DatabaseAccess::Unwritable : DatabaseAccess::Serving;
}

void ServerRuntime::Private::prepareMaintenance(ServerRuntime &runtime, const QString &publicUrl)
{
    RestartHost process = restartHostOf(options);
    process.setDraining = [this, &runtime](bool isWanted) {
        QMetaObject::invokeMethod(&runtime, [this, isWanted] {
            isDrainedForRestart = isWanted;
            followDrainOrder();
        });
    };
    process.restart = [this, &runtime](bool isDrainIgnored) {
        QMetaObject::invokeMethod(&runtime, [this, &runtime, isDrainIgnored] {
            isBalancerBehind = isDrainIgnored;
            if (!node.health.isEnding() && !std::exchange(isRestarting, true))
                runtime.drain();
        });
    };
    features->parts().get<MaintenanceNode>().setHost({publicUrl, options.dataPath, [this] { cluster->wake(); }, process});
    features->parts().get<ProvisioningNode>().plans.setHost(options.dataPath, [](const QStringList &command) {
        return runInstalledProgram(command, PlanRunner::timeout, static_cast<int>(PlanStatus::Mistakes));
    });
}

void ServerRuntime::Private::prepareOutageMode(OutageHost host)
{
    host.gate = gate;
    host.status = [this] {
        return isStarted ? DatabaseStatus{databaseAccess(), cluster->rounds().roundTrip(), cluster->rounds().databaseLead()}
                         : DatabaseStatus{databaseAccess()};
    };
    host.sendHeartbeat = [this] { cluster->wake(); };
    outage().begin(std::move(host), options.database.succession);
}

void ServerRuntime::Private::startWorkers()
{
    auto router = firstRouter.get_future();
    workers = std::make_unique<WorkerPool>(
        options.server.workerThreads, QueueLimit, [this](Worker &worker) { return makeGraph(worker); },
        [this] { return gate->timeWithoutPauses(); }); // requests that queue up during a pause are no overload
    node.attach(*workers, options.server.workerThreads);
    features->attach(*workers);
    node.health.setStallProbe([this] {
        const Millis notForDatabase = gate->isOpen() ? figures.timeWithoutStatements() - database.statementTimeout : 0ms;
        return std::max(std::min<qint64>(workers->stalledForMs(), notForDatabase.count()), node.computations.stalledForMs());
    });
    const auto canServe = [this] { return gate->isOpen() && !cluster->isOutdated() && !cluster->isEmptied(); };
    const int writers = std::max(1, options.server.workerThreads - 1);
    http->serve(*workers, *router.get(), {canServe, AdmissionPatience, toError(SqlFailure::ConnectionLost), writers});
}

void ServerRuntime::Private::warnOfGeneratedKey()
{
    if (const auto warning = generatedKeyWarning(options)) {
        qCritical().noquote() << warning->text << warning->advice;
        node.warnings.raise(*warning);
    }
}

/// The category and the sentence for /readyz. Both are empty unless a database that responds has a fault.
std::pair<std::string_view, UserText> ServerRuntime::Private::databaseFault() const
{
    if (obstacle() == SqlFailure::Superseded)
        return {"database-superseded", toError(SqlFailure::Superseded).detail};
    if (gate->writes.state() == WriteMonitor::State::ReadOnly)
        return {"database-read-only", userText("cluster.databaseReadOnly", u"the database is read-only"_s)};
    if (cluster->isEmptied())
        return {"database-emptied", cluster->whyEmptied()};
    if (gate->writes.state() == WriteMonitor::State::Full)
        return {"database-full", toError(SqlFailure::Full).detail};
    if (gate->writes.state() == WriteMonitor::State::Stalled)
        return {"database-stalled", toError(SqlFailure::Stalled).detail};
    return {};
}

/// No finding, since findings travel by the database.
void ServerRuntime::Private::tellDatabaseProblem()
{
    const auto [reason, problem] = databaseFault();
    node.health.setDatabaseReadOnly(probe->isReadOnly());
    node.health.setCertificateRejected(probe->isCertificateRejected());
    if (node.health.setDatabaseProblem(reason, problem))
        qWarning().noquote() << (problem.isEmpty() ? u"the database accepts writes again"_s : u"the node is not ready: "_s + problem);
}

void ServerRuntime::onMessage(std::function<void(const QString &)> tell)
{
    d->node.notifyOperator = std::move(tell);
}

Result<void> ServerRuntime::start(const std::vector<int> &sockets)
{
    const NodeOptions &options = d->options;
    if (auto done = d->claimFiles(); !done)
        return done;
    const auto secretKey = startupSecretKey(options);
    if (!secretKey)
        return tl::unexpected(secretKey.error());
    d->node.secretKey = *secretKey;
    d->features = std::make_unique<NodeFeatures>(d->node);
    d->features->parts().get<CrashesNode>().begin();
    d->watchdog.emplace([this] { return d->node.health.isAlive(); });
    ReadinessExtension &readiness = d->features->parts().get<HealthNode>().readinessExtension;
    readiness = withSuccession(readiness, options.database, *secretKey);
    DirectRoutes direct;
    d->features->declare(direct);
    d->http = std::make_unique<HttpServer>(httpOptionsOf(options), d->node.clock, std::move(direct), d->metrics);
    if (auto done = d->http->takeOver(sockets, LongestHoldBack); !done)
        return done;
    d->watchdog->announceStart();
    const auto &integrations = d->features->parts().get<IntegrationsNode>();
    const OutageHost host = outageHostOf({options, d->node, d->outage(), integrations, *d->http, d->identity, d->url()});
    d->prepareMaintenance(*this, host.loadBalancerUrl);
    d->prepareOutageMode(host);
    if (options.server.isHttps)
        d->certificateWatch = std::make_unique<CertificateWatch>(options.server, [this] { return d->http->reloadCertificate(); });
    {
        const auto connection = d->patiently([&] { return d->migrateSchema(); });
        if (!connection)
            return tl::unexpected(connection.error());
        d->node.health.onDatabaseAnswered();
        d->warnOfGeneratedKey();
        d->makeEventBus();
        if (auto done = d->patiently([&] { return d->joinCluster(*this, **connection); }); !done)
            return done;
    }
    reportConfigNotices(*options.settings, d->node.warnings);
    d->watchMoves(*this);
    d->bus->start();
    d->startProbe();
    d->node.health.onMainLoopTick();
    d->tick.start(Tick);
    if (!waitsFor().isEmpty())
        return {};
    d->startWorkers();
    if (auto done = d->features->start(); !done)
        return done;
    Q_EMIT aboutToServe();
    d->node.health.setState(NodeState::Ready);
    d->followDrainOrder();
    d->isStarted = true;
    d->outage().wake();
    d->http->holdBack(0ms);
    d->cluster->startJobs();
    d->cluster->wake();
    return {};
}

std::vector<int> ServerRuntime::releaseSockets()
{
    if (d->features)
        d->outage().end();
    return d->http ? d->http->releaseSockets() : std::vector<int>();
}

QString ServerRuntime::waitsFor() const
{
    return d->node.health.waitingFor();
}

quint16 ServerRuntime::port() const
{
    return d->http ? d->http->port() : 0;
}

bool ServerRuntime::isRestarting() const
{
    return d->isRestarting;
}

void ServerRuntime::drain()
{
    d->node.health.beginEnd();
    d->http->beginDrain();
    d->cluster->wake();
    const bool hasBalancerNoticed = d->isRestarting && d->isDrainedForRestart && !d->isBalancerBehind;
    QTimer::singleShot(hasBalancerNoticed ? 0ms : d->options.server.drainDelay, this, [this] {
        d->isAcceptingPeers = d->node.outage.hasNewsForPeers;
        if (!d->isAcceptingPeers)
            d->http->stopAccepting();
        d->drainEnd = std::chrono::steady_clock::now() + LongestDrain;
        d->drainLook.start(DrainLook);
    });
}

} // namespace mdash
