#include "runtime/copyruntime.h"

#include "base/try.h"
#include "platform/cluster/eventbus.h"
#include "platform/http/copybackend.h"
#include "platform/http/httpserver.h"
#include "platform/storage/sqlitesubstitute.h"
#include "platform/work/threadsanitizer.h"
#include "runtime/clustermember.h"
#include "runtime/knowndatabase.h"
#include "runtime/workergraph.h"

#include <QDeadlineTimer>
#include <QHostAddress>
#include <QThread>
#include <QTimer>

#include <latch>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

/// A second set of all features, as a cluster of one node on the working copy. It runs no jobs. Lives on a thread with an event loop.
struct CopyFeatures
{
    CopyFeatures(const OutageRuntime &owner, const DatabaseOptions &database, TimePoint copiedAt);
    ~CopyFeatures();
    Q_DISABLE_COPY_MOVE(CopyFeatures)

    Result<void> join(const OutageRuntime &owner);
    Result<void> startWorkers(int count);

    NodeBase node;
    std::unique_ptr<EventBus> bus;
    std::unique_ptr<NodeFeatures> features;
    std::unique_ptr<ClusterMember> cluster;
    std::unique_ptr<WorkerPool> workers;
    std::atomic<const Router *> router{nullptr};
};

CopyFeatures::CopyFeatures(const OutageRuntime &owner, const DatabaseOptions &database, TimePoint copiedAt)
    : node(owner.options.settings, owner.options.server.rootUrl, owner.options.smtp)
{
    node.secretKey = owner.node.secretKey;
    node.url = owner.url.toString(QUrl::FullyEncoded);
    node.clockOffset = [this, substitute = database.substitute] { return substitute->now() - node.clock.now(); };
    node.outage.copiedAt = copiedAt;
    node.outage.setNotifyMode(NotifyMode::Paused);
    node.database = database;
    node.database.gate = std::make_shared<DatabaseGate>();
    node.database.isProbe = true; // nothing would open the gate for a lost connection
    node.database.onPublished = [this](qint64 id) { bus->announce(id); };
    bus = std::make_unique<EventBus>(node.database, std::nullopt);
    features = std::make_unique<NodeFeatures>(node);
    features->parts().get<OutageNode>().workFor(owner.outage);
}

/// In the order of ~ServerRuntime().
CopyFeatures::~CopyFeatures()
{
    features->stop();
    node.detach();
    if (workers)
        workers->stop();
    node.mailer.stop();
    bus->stop();
    cluster.reset();
    features.reset();
}

Result<void> CopyFeatures::join(const OutageRuntime &owner)
{
    const auto connection = TRY(Database::open(node.database));
    TRY(features->onSchema(*connection));
    if (owner.node.health.state() == NodeState::Ready) // after a restart, the missed alerts have been forwarded already
        TRY(features->parts().get<IntegrationsNode>().takeOverForwarding(owner.integrations, *connection));
    features->follow(*bus);
    const auto onAnswered = [this](const NodeLook &) { node.health.onDatabaseAnswered(); };
    cluster = TRY(ClusterMember::join({owner.options, node, *features}, node.database, *connection, owner.identity, {},
                                      {[] { return 0; }, onAnswered, [](bool) {}, [] {}, [](Database &) {}}));
    bus->start();
    return {};
}

Result<void> CopyFeatures::startWorkers(int count)
{
    constexpr std::size_t queueLimit = 4'096;
    const auto started = std::make_shared<std::latch>(count);
    workers = std::make_unique<WorkerPool>(count, queueLimit, [this, started](Worker &worker) {
        std::shared_ptr<HandlerContext> graph;
        if (auto connection = Database::open(node.database)) {
            graph = std::make_shared<WorkerGraph>(node, features->parts(), *std::move(connection), nullptr, worker);
            router = &graph->router();
        }
        started->count_down();
        return graph;
    });
    started->wait();
    if (!router)
        return fail(ErrorCode::Internal, u"%1 cannot be opened"_s.arg(node.database.path));
    node.attach(*workers, count);
    features->attach(*workers);
    node.health.setState(NodeState::Ready);
    cluster->wake();
    return features->start();
}

/// It has a thread of its own, because the main thread of a node that starts during an outage is waiting for the database.
class CopyRuntime final : public CopyServer
{
public:
    explicit CopyRuntime(OutageRuntime owner) : m_owner(std::move(owner)) {}
    ~CopyRuntime() override;
    Q_DISABLE_COPY_MOVE(CopyRuntime)

    Result<void> start(const DatabaseOptions &database, TimePoint copiedAt);
    OutageControl &control() override { return m_features->node.outage; }
    PeerEvaluation &evaluation() override { return m_features->features->parts().get<EvaluationNode>().peers; }
    RunOnWorker workers() override { return m_features->features->parts().get<OutageNode>().workers(); }
    void forget() override { m_features->features->forget(); }
    void setAccess(CopyAccess access) override
    {
        m_backend->servesReads = access.reads;
        m_backend->servesSilences = access.silences;
        m_backend->acceptsAlerts = access.postedAlerts;
        m_backend->hasAlertStates = access.alertStates;
        m_backend->servesSignIns = access.signIns;
        m_backend->confirmedUntil = access.confirmedUntil;
    }

private:
    /// Runs @p job on the thread, and waits for it.
    void call(const std::function<void()> &job)
    {
        const auto run = [&] {
            reportAcquire(&m_thread);
            job();
            reportRelease(&m_thread);
        };
        reportRelease(&m_thread);
        QMetaObject::invokeMethod(&m_tick, run, Qt::BlockingQueuedConnection);
        reportAcquire(&m_thread);
    }

    const OutageRuntime m_owner;
    QThread m_thread;
    QTimer m_tick;
    std::unique_ptr<CopyFeatures> m_features;
    std::shared_ptr<CopyBackend> m_backend;
};

Result<void> CopyRuntime::start(const DatabaseOptions &database, TimePoint copiedAt)
{
    QObject::connect(&m_tick, &QTimer::timeout, &m_tick, [this] { m_features->features->tick(); });
    m_tick.moveToThread(&m_thread);
    m_thread.start();
    Result<void> started;
    call([&] {
        m_features = std::make_unique<CopyFeatures>(m_owner, database, copiedAt);
        started = m_features->join(m_owner).and_then([&] { return m_features->startWorkers(m_owner.options.server.workerThreads); });
        if (started)
            m_tick.start(1s);
    });
    TRY(std::move(started));
    m_backend =
        std::make_shared<CopyBackend>(*m_features->workers, *m_features->router, [&boot = m_features->node.boot] { return boot.now(); });
    m_owner.http.serveFromCopy(m_backend);
    return {};
}

CopyRuntime::~CopyRuntime()
{
    m_owner.http.serveFromCopy(nullptr);
    for (const QDeadlineTimer grace(10s); m_backend.use_count() > 1; std::this_thread::sleep_for(20ms))
        m_backend->isClosing = grace.hasExpired();
    call([this] {
        m_tick.stop();
        m_features.reset();
    });
    m_thread.quit();
    m_thread.wait();
}

/// Empty if root_url is the node itself, whose response would say nothing about the network.
QString loadBalancerUrlOf(const OutageRuntime &runtime)
{
    const ServerOptions &server = runtime.options.server;
    const QString host = server.rootUrl.host();
    const bool isThisHost =
        host == runtime.url.host() || (server.address.isEmpty() && QHostAddress(host).isLoopback()) || host == "localhost"_L1;
    const bool isThisNode = isThisHost && server.rootUrl.port(server.rootUrl.scheme() == "https"_L1 ? 443 : 80) == runtime.http.port();
    const bool isWanted = server.isRootUrlConfigured && runtime.options.settings->boolean(u"server"_s, u"probe_root_url"_s);
    return isWanted && !isThisNode ? server.rootUrl.toString(QUrl::FullyEncoded | QUrl::RemoveUserInfo) : QString();
}

} // namespace

OutageHost outageHostOf(const OutageRuntime &runtime)
{
    OutageHost host{
        .nodeId = runtime.identity.nodeId, .url = runtime.url.toString(QUrl::FullyEncoded), .loadBalancerUrl = loadBalancerUrlOf(runtime)};
    for (const QByteArray &address : databaseAddresses(runtime.options.database))
        host.databases.append(QString::fromUtf8(address));
    host.startCopyServer = [runtime](const DatabaseOptions &database, const QString &nodeId,
                                     TimePoint copiedAt) -> Result<std::unique_ptr<CopyServer>> {
        OutageRuntime owner = runtime;
        owner.identity.nodeId = nodeId; // a copied data directory gets another one when it joins
        auto server = std::make_unique<CopyRuntime>(std::move(owner));
        TRY(server->start(database, copiedAt));
        return server;
    };
    return host;
}

} // namespace mdash
