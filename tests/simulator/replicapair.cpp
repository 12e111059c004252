#include "simulator/replicapair.h"

#include "features/datasources/queries/replicatedbackend.h"
#include "platform/work/executor.h"
#include "simulator/databaseserver.h"
#include "simulator/teamcheck.h"

namespace mdash::simulator {

class ReplicaPair::Servers final : public DataSourceBackend
{
public:
    Servers(World &world, ReplicaMonitor::Delay delay) : m_world(world), m_delay(std::move(delay)) {}

    QFuture<QueryResults> query(const DataSourceSettings &server, std::vector<DataQuery> queries) override
    {
        QueryResults results;
        for (const DataQuery &query : queries)
            results[query.refId] = resultOf(server, query);
        return respond(server, std::move(results));
    }
    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &server) override
    {
        return respond(server, has(server, Kind::ReplicaDown) ? fail(ErrorCode::BadGateway, u"connection refused"_s) : Result<UserText>());
    }
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &, std::string, TimeRange) override { return {}; }

private:
    using Kind = TeamEvent::Kind;

    [[nodiscard]] bool has(const DataSourceSettings &server, Kind kind) const
    {
        return m_world.hasTeamEvent({kind}, 0ms, static_cast<int>(server.replica) + 1);
    }

    template<class T>
    QFuture<T> respond(const DataSourceSettings &server, T value)
    {
        if (!has(server, Kind::ReplicaSlow) || has(server, Kind::ReplicaDown))
            return readyFuture(std::move(value));
        const auto promise = std::make_shared<QPromise<T>>();
        promise->start();
        m_delay(replicaDelay, [promise, value = std::move(value)] {
            promise->addResult(value);
            promise->finish();
        });
        return promise->future();
    }

    QueryResult resultOf(const DataSourceSettings &server, const DataQuery &query)
    {
        const auto model = must(JsonDocument::parse(query.model));
        const Signal &signal = *std::ranges::find(m_world.schedule.teamSeries, model.root()["expr"].text(), &Signal::name);
        if (has(server, Kind::ReplicaDown) || has(server, Kind::ReplicaDrops))
            return {.error = Error{ErrorCode::BadGateway, u"connection closed"_s, {}, {}}};
        const bool stumbles = has(server, Kind::ReplicaStumbles) && ++m_queries[{server.replica, signal.name}] % 3 == 0;
        if (stumbles || has(server, Kind::ReplicaFails))
            return {.error = Error{ErrorCode::InvalidInput, u"too many samples"_s, u"query.upstream"_s, {}}};
        if (has(server, Kind::ReplicaEmpty))
            return {};
        const Millis time = query.range.to - startOfTime - (has(server, Kind::ReplicaLags) ? replicaDelay : 0ms);
        const int value = has(server, Kind::ReplicaDisagrees) ? 0 : signal.valueAt(time);
        if (server.replica == 1)
            m_world.team->noteSeenBySecond(signal.name, value);
        Frame frame{.refId = query.refId, .meta = {.type = "timeseries-multi"}};
        frame.fields = {{.name = "Time", .values = Column::times({epochMillisOf(query.range.to)})},
                        {.name = "Value", .labels = Labels{{"host", "a"}}, .values = Column::numbers({static_cast<double>(value)})}};
        return {.frames = {std::move(frame)}};
    }

    World &m_world;
    const ReplicaMonitor::Delay m_delay;
    std::map<std::pair<std::size_t, QString>, int> m_queries; // while it stumbles, by server and rule
};

ReplicaPair::ReplicaPair(World &world)
    : m_world(world), m_monitor(std::make_shared<ReplicaMonitor>(
                          [this](Millis wait, std::function<void()> job) { m_timers.emplace(m_world.now() + wait, std::move(job)); })),
      m_servers(std::make_shared<Servers>(world, m_monitor->delay))
{}

ReplicaPair::~ReplicaPair() = default;

std::shared_ptr<DataSourceBackend> ReplicaPair::backend() const
{
    return withReplicas(m_servers, m_monitor);
}

void ReplicaPair::step()
{
    while (!m_timers.empty() && m_timers.begin()->first <= m_world.now())
        m_timers.extract(m_timers.begin()).mapped()();
    if (m_world.now() < m_ticksAt)
        return;
    m_ticksAt = m_world.now() + 1s;
    m_monitor->tick([this](const DataSourceSettings &server) { return m_servers->checkHealth(server); });
}

} // namespace mdash::simulator
