#include "simulator/alertingfeatures.h"

#include "features/alerting/evaluation/ownprogress.h"
#include "features/maintenance/problems/clusteralerts.h"
#include "simulator/databaseserver.h"

namespace mdash::simulator {
namespace {

/// Responds with the value that a signal had at the time of the query. The present is the earlier of the true time and the node's.
class SignalSource final : public DataSourceBackend
{
public:
    SignalSource(World &world, int node, std::function<TimePoint()> now) : m_world(world), m_node(node), m_now(std::move(now)) {}

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override
    {
        QueryResults results;
        for (const DataQuery &query : queries) {
            const auto model = must(JsonDocument::parse(query.model));
            const Signal &signal = *m_world.signal(model.root()["expr"].text());
            const TimePoint present = std::min(m_now(), startOfTime + m_world.now());
            const Millis time = m_world.now() - std::max(0ms, present - query.range.to);
            if (const auto health = healthOf(source); !health) {
                results[query.refId].error = health.error();
                continue;
            }
            results[query.refId].frames = {frameOf(query, signal.valueAt(time))};
            m_world.sightings[{signal.name, signal.valueAt(time)}].push_back({m_node, time});
        }
        return readyFuture(std::move(results));
    }
    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &source) override { return readyFuture(healthOf(source)); }
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &, std::string, TimeRange) override { return {}; }

private:
    [[nodiscard]] Result<UserText> healthOf(const DataSourceSettings &source) const
    {
        return m_world.reachesSource(m_node, QString::fromStdString(source.name)) ? Result<UserText>()
                                                                                  : fail(ErrorCode::BadGateway, u"connection refused"_s);
    }
    [[nodiscard]] static Frame frameOf(const DataQuery &query, double value)
    {
        Frame frame{.refId = query.refId, .meta = {.type = "timeseries-multi"}};
        frame.fields = {{.name = "Time", .values = Column::times({epochMillisOf(query.range.to)})},
                        {.name = "Value", .labels = Labels(), .values = Column::numbers({value})}};
        return frame;
    }

    World &m_world;
    const int m_node;
    const std::function<TimePoint()> m_now;
};

Mailer &unusedMailer()
{
    static const SystemClock clock;
    static Mailer mailer({}, clock);
    return mailer;
}

} // namespace

Services::Services(std::unique_ptr<Database> connection) : context(shared, std::move(connection)) {}

struct AlertingFeatures::Worker
{
    explicit Worker(AlertingFeatures &features)
        : services(features.connect(Purpose::Requests)),
          import(services.database, {.configs = services.context.configs,
                                     .received = services.received,
                                     .requireAuthor = [](const OutageEntry &, const JsonValue &) { return Result<void>(); },
                                     .now = features.m_host.databaseTime,
                                     .logRetention = 24h,
                                     .ownerOnCopy = features.m_host.control.isOnCopy() ? features.m_host.owner : QString()}),
          fiber(features.m_world.scheduler, features.m_host.isFrozen, [this, &features] { features.work(*this); })
    {}

    Services services;
    JournalImport import;
    Fiber fiber;
};

AlertingFeatures::AlertingFeatures(World &world, Host host) : m_world(world), m_host(std::move(host))
{
    OutageControl &control = m_host.control;
    m_outlet = std::make_unique<Outlet>(m_world, m_host.node, m_host.isFrozen,
                                        SenderDependencies{.database = m_host.optionsFor(Purpose::Attempts),
                                                           .owner = m_host.owner,
                                                           .dataFolder = m_host.folder,
                                                           .egress = {},
                                                           .mailer = unusedMailer(),
                                                           .clock = m_host.clock,
                                                           .boot = m_host.boot,
                                                           .metrics = m_deliveryMetrics,
                                                           .onProgress = [this] { m_notifying.wake(); },
                                                           .onAttempts = m_host.onAttempts,
                                                           .countInProgress = [&control](int change) { control.countAttempts(change); },
                                                           .work = control.work});
    const auto configOf = [this](OrgId orgId, qint64 version) -> Result<NotificationConfigPtr> {
        return m_config && m_config->version == version
                   ? m_config
                   : m_flushing.context.configs.find(orgId).map([this](const auto &found) { return m_config = found; });
    };
    const FlushNode node{.owner = m_host.owner, .clusterId = m_host.clusterId, .rootUrl = "http://dashboards/", .configOf = configOf};
    m_notifier =
        std::make_unique<Notifier>(m_flushing.database, *m_outlet, NotifierDependencies{node, m_host.boot, m_deliveryMetrics, control});
    for (int i = 0; i < (control.isOnCopy() ? 1 : 2); ++i)
        m_storing.push_back(std::make_unique<Fiber>(m_world.scheduler, m_host.isFrozen, [this] { store(); }));
    for (int i = 0; i < (control.isOnCopy() ? 1 : 3); ++i)
        m_workers.push_back(std::make_unique<Worker>(*this));
    if (!control.isOnCopy() && !m_world.schedule.problem.changes.empty())
        m_reporting = std::make_unique<Fiber>(m_world.scheduler, m_host.isFrozen, [this] { reportProblem(); });
}

AlertingFeatures::~AlertingFeatures() = default;

std::unique_ptr<Database> AlertingFeatures::connect(Purpose purpose) const
{
    return must(Database::open(m_host.optionsFor(purpose)));
}

EvaluationSharedState &AlertingFeatures::sharedState()
{
    m_shared.backends.add({"testdata"}, std::make_shared<SignalSource>(m_world, m_host.node, [this] { return *m_time.now(); }));
    m_shared.backends.add({"prometheus"}, m_replicas->backend());
    m_shared.backends.replicas = m_replicas->monitor();
    m_shared.work = m_host.control.work;
    m_shared.gate = m_host.optionsFor(Purpose::Shards).gate;
    m_shared.peers = &m_host.peers;
    m_host.peers.sharesShards = m_world.schedule.isSharded;
    m_shared.copy = m_host.control.isOnCopy() ? &m_host.control : nullptr;
    return m_shared;
}

void AlertingFeatures::keep()
{
    for (;; m_world.scheduler.sleep(AlertShards::pollInterval))
        static_cast<void>(m_coordinator.run(m_keeping, m_host.evaluates && !isDraining));
}

void AlertingFeatures::evaluate()
{
    for (;; m_world.scheduler.sleep(500ms)) {
        m_replicas->step();
        if (m_host.evaluates && !isDraining)
            m_scheduler.run();
        for (; !m_evaluations.empty(); m_evaluations.pop_front())
            m_evaluations.front()();
        if (!m_shared.unstored.isEmpty() || m_shared.work->isWaiting(WorkMonitor::Work::States))
            std::ranges::for_each(m_storing, &Fiber::wake);
    }
}

void AlertingFeatures::store()
{
    EvaluationContext context(m_shared, connect(Purpose::States));
    for (StateWriter writer(m_caches, context, m_host.boot);;)
        m_world.scheduler.wait(writer.run() ? 0ms : 1h);
}

void AlertingFeatures::warn(OwnFindings &warnings) const
{
    warnOfUnstoredRules(m_coordinator.report(), warnings);
}

void AlertingFeatures::notify()
{
    for (;;) {
        const bool isMore = m_notifier->poll(!isDraining).value_or(false);
        m_world.scheduler.wait(isMore ? 1ms : m_notifier->takeIdleTime());
    }
}

void AlertingFeatures::reportProblem()
{
    Services services(connect(Purpose::Requests));
    for (ClusterAlerts alerts(services.database, services.context.configs);; m_world.scheduler.sleep(10s)) {
        const JudgedProblem problem{{.id = u"backup"_s, .notifies = m_world.schedule.problem.valueAt(m_world.now()) % 2 == 1}, 30s};
        const auto readAt = services.database.selectOne(u"SELECT DBNOW"_s, {}, [](const Row &row) { return row.integer(0); });
        for (const OrgId orgId : readAt ? alerts.organisations().value_or(std::vector<OrgId>()) : std::vector<OrgId>())
            static_cast<void>(alerts.store(orgId, {problem}, fromEpochMillis(**readAt)));
    }
}

void AlertingFeatures::work(Worker &worker)
{
    for (OutageWork work{worker.services.database, worker.import, m_host.owner};; m_world.scheduler.wait(1h)) {
        while (!m_jobs.empty()) {
            const auto job = std::move(m_jobs.front());
            m_jobs.pop_front();
            job(work);
        }
    }
}

RunOnWorker AlertingFeatures::workers()
{
    return [this](std::function<void(OutageWork &)> job, Millis patience) {
        Scheduler &scheduler = m_world.scheduler;
        const auto waiting = std::make_shared<Fiber *>(scheduler.current()); // null once the job has ended
        m_jobs.emplace_back([job = std::move(job), caller = std::weak_ptr(waiting), &scheduler](OutageWork &work) {
            job(work);
            if (const auto fiber = caller.lock())
                std::exchange(*fiber, nullptr)->wake();
            scheduler.sleep(0ms);
        });
        for (const auto &worker : m_workers)
            worker->fiber.wake();
        for (const Millis deadline = scheduler.now() + patience; *waiting && scheduler.now() < deadline;)
            scheduler.wait(deadline - scheduler.now());
    };
}

void AlertingFeatures::forget()
{
    m_shared.configs.forget();
    m_shared.sources.forget();
    m_coordinator.reloadRules();
}

void AlertingFeatures::stop()
{
    m_outlet->abort();
    m_coordinator.leave(m_requests.database);
}

} // namespace mdash::simulator
