#include "features/datasources/queries/queriesfeature.h"

#include "api/codec/describedjson.h"
#include "features/datasources/queries/alertmanager/alertmanagerbackend.h"
#include "features/datasources/queries/alertpanels/alertpanels.h"
#include "features/datasources/queries/builtinbackend.h"
#include "features/datasources/queries/clickhouse/clickhouse.h"
#include "features/datasources/queries/cloudwatch/cloudwatch.h"
#include "features/datasources/queries/countedbackend.h"
#include "features/datasources/queries/elastic/elasticbackend.h"
#include "features/datasources/queries/graphite/graphitebackend.h"
#include "features/datasources/queries/infinity/infinity.h"
#include "features/datasources/queries/infinity/jsonapi.h"
#include "features/datasources/queries/influx/influxbackend.h"
#include "features/datasources/queries/loki/lokibackend.h"
#include "features/datasources/queries/prometheus/prometheusbackend.h"
#include "features/datasources/queries/replicatedbackend.h"
#include "features/datasources/queries/runningqueries.h"
#include "features/datasources/queries/sql/sqlbackend.h"
#include "features/datasources/queries/staticdata/staticdata.h"
#include "features/datasources/queries/testdata/testdatabackend.h"
#include "features/datasources/queries/traces/jaeger/jaeger.h"
#include "features/datasources/queries/traces/tempo/tempo.h"
#include "features/datasources/queries/victorialogs/victorialogs.h"
#include "features/identity/people/authproxyheaders.h"
#include "features/identity/people/peoplefeature.h"
#include "panels/sourcetypes/sourcetype.h"
#include "platform/cluster/eventbus.h"
#include "platform/cluster/keyedfindings.h"
#include "platform/feature/registeredmetrics.h"
#include "platform/net/awsidentity.h"
#include "platform/work/cpulimit.h"

#include <QRandomGenerator>
#include <QThread>
#include <QTimer>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

EgressOptions egressOptions(const Settings &settings)
{
    EgressOptions egress;
    for (const QString &place : settings.list(u"security"_s, u"data_source_proxy_whitelist"_s))
        egress.allowList.push_back(place.toStdString());
    if (settings.isDamaged(u"security"_s, u"data_source_proxy_whitelist"_s))
        egress.allowList.emplace_back("nothing.invalid"); // an empty list would allow everything
    egress.maxConnectionsPerHost = static_cast<int>(settings.integer(u"dataproxy"_s, u"max_conns_per_host"_s));
    egress.timeout = settings.duration(u"dataproxy"_s, u"timeout"_s);
    egress.ownPorts = {static_cast<quint16>(settings.integer(u"server"_s, u"http_port"_s))};
    egress.authProxyHeaders = authProxyHeaderNames(settings);
    egress.awsIdentity = awsIdentityForDataSources(settings);
    return egress;
}

bool returnsMultiStatus(const Settings &settings)
{
    return featureToggles(settings).contains("datasourceQueryMultiStatus"_L1);
}

void addFamily(QueryBackends &backends, std::string_view family, const std::shared_ptr<DataSourceBackend> &backend)
{
    for (const SourceType &type : sourceTypes()) {
        if (type.family != family || !type.isSupported())
            continue;
        for (const std::string &id : type.ids)
            backends.add({id}, backend);
    }
}

} // namespace

QueriesNode::QueriesNode(NodeBase &node, Dependencies deps)
    : m_warnings(node.warnings), m_forwardedTokens(deps.get<PeopleNode>().forwardedTokens),
      m_running(std::make_shared<RunningQueries>(
          [this] { QMetaObject::invokeMethod(&m_timers, [this] { trackCallers(); }, Qt::QueuedConnection); })),
      m_egress(egressOptions(*node.settings)),
      m_sql(std::make_shared<SqlPool>(egressOptions(*node.settings),
                                      static_cast<std::size_t>(node.settings->integer(u"dataproxy"_s, u"row_limit"_s)))),
      m_replicas(std::make_shared<ReplicaMonitor>([this](Millis wait, std::function<void()> job) {
          if (m_timers.thread()->eventDispatcher()) // a command has none, and waits for the timeout
              QMetaObject::invokeMethod(
                  &m_timers, [this, wait, job = Work::current().bind(std::move(job))] { QTimer::singleShot(wait, &m_timers, job); });
      })),
      m_queries(registeredCounter(*node.registry, "md_queries_total", "Data source queries.")),
      m_errors(registeredCounter(*node.registry, "md_query_errors_total", "Data source queries that failed.")),
      m_seconds(registeredCounter(*node.registry, "md_query_seconds_total", "Total duration of data source queries, in seconds.")),
      m_memory(
          registeredGauge(*node.registry, "md_memory_budget_used_bytes", "Memory that counts toward [memory] node_limit_mb, in bytes."))
{
    const auto bytes = [&node](const QString &key) { return static_cast<std::size_t>(node.settings->integer(u"memory"_s, key)) << 20; };
    MemoryBudget::setLimits({bytes(u"request_limit_mb"_s), bytes(u"node_limit_mb"_s)});
    cpuTimeLimit = node.settings->duration(u"server"_s, u"cpu_time_limit"_s);
}

void QueriesNode::trackCallers()
{
    QTimer::singleShot(std::chrono::milliseconds(100), &m_timers, [this] {
        if (m_running->propagateCancellations())
            trackCallers();
    });
}

void QueriesNode::follow(EventBus &bus)
{
    bus.subscribe(u"datasource"_s, [this](const ReceivedEvent &event) { m_replicas->forget(event.payload.toStdString()); });
}

void QueriesNode::followReplicas()
{
    static const QString replicaDownWarningKind = u"datasource-replica-down"_s;
    static const QString replicaFailsRulesWarningKind = u"datasource-replica-fails-rules"_s;
    static const QString replicaDiffersWarningKind = u"datasource-replicas-differ"_s;
    const ReplicaMonitor::Findings found = m_replicas->tick([this](const DataSourceSettings &replica) {
        if (!m_probing)
            m_probing = backendsOn([](const std::function<void()> &step) { step(); });
        return m_probing->find(replica.type)->checkHealth(replica);
    });
    const auto warnOf = [this](const QString &kind, const ReplicaMonitor::Listed &list, const UserText &advice, const auto &textOf) {
        std::vector<Finding> warnings;
        for (qsizetype i = 0; i < list.keys.size(); ++i)
            warnings.push_back({.kind = kind, .key = list.keys[i], .text = textOf(list.names[i]), .advice = advice});
        setFindingsOfKind(m_warnings, kind, std::move(warnings));
    };
    warnOf(replicaDownWarningKind, found.failing,
           userText("cluster.replicaDownAdvice", u"Test the data source to see the error. Server 1 is its URL, and its replicas follow."_s),
           [](const UserText &name) { return userText("cluster.oneReplicaDown", u"The replica %1 fails."_s, name); });
    warnOf(replicaFailsRulesWarningKind, found.failingRules,
           userText("cluster.replicaFailsRulesAdvice", u"The notice of each such rule has the error."_s), [](const UserText &name) {
               return userText("cluster.oneReplicaFailsRules",
                               u"The replica %1 has given a rule no result for five minutes, so the rule leaves it out."_s, name);
           });
    warnOf(replicaDiffersWarningKind, found.differing,
           userText("cluster.replicasDifferAdvice",
                    u"Check its targets and its storage. If a label tells the servers apart, list it in replicaLabels."_s),
           [](const UserText &name) {
               return userText("cluster.oneReplicaDiffers", u"The replica %1 lacks series or alerts that another one has."_s, name);
           });
}

void QueriesNode::tick()
{
    followReplicas();
    m_sql->closeIdle();
    m_memory.Set(static_cast<double>(MemoryBudget::usedByNode()));
    moveTo(m_queries, static_cast<double>(m_counters.queries));
    moveTo(m_errors, static_cast<double>(m_counters.errors));
    moveTo(m_seconds, static_cast<double>(m_counters.milliseconds) / 1000);
}

void QueriesNode::report(JsonWriter &heartbeat) const
{
    constexpr qsizetype mostListed = 500;
    const ReplicaMonitor::Findings found = m_replicas->findings();
    for (const auto &[field, keys] :
         {std::pair<std::string_view, QStringList>(failingReplicasField, found.failing.keys + found.failingRules.keys),
          {differingReplicasField, found.differing.keys},
          {reachedReplicasField, found.reached.keys}}) {
        if (!keys.isEmpty())
            heartbeat.rawMember(field, jsonOf(keys.mid(0, mostListed)));
    }
}

QueryBackends QueriesNode::backendsOn(const Executor &executor)
{
    const auto testData = std::make_shared<TestDataBackend>(m_replicas->delay, executor, QRandomGenerator::global()->generate64());
    QueryBackends backends;
    backends.replicas = m_replicas;
    const auto add = [&](std::string_view family, std::shared_ptr<DataSourceBackend> backend) {
        addFamily(backends, family, withReplicas(std::make_shared<CountedBackend>(std::move(backend), m_counters, *m_running), m_replicas));
    };
    const TokenForwarding forwarding(forwardedTokens(), executor);
    add("prometheus", forwarding.wrap(std::make_shared<PrometheusBackend>(m_egress, executor)));
    add("loki", forwarding.wrap(std::make_shared<LokiBackend>(m_egress, executor)));
    add("influxdb", forwarding.wrap(std::make_shared<InfluxBackend>(m_egress, executor)));
    add("graphite", forwarding.wrap(std::make_shared<GraphiteBackend>(m_egress, executor)));
    add("elasticsearch", forwarding.wrap(std::make_shared<ElasticBackend>(m_egress, executor)));
    add("alertmanager", forwarding.wrap(std::make_shared<AlertmanagerBackend>(m_egress, executor)));
    const auto over = [&](SourceProtocol protocol) { return forwarding.wrap(backendFor(protocol, m_egress, executor)); };
    add("camptocamp-prometheus-alertmanager-datasource", over(alertPanelsProtocol()));
    add("victoriametrics-logs-datasource", over(victoriaLogsProtocol()));
    add("grafana-clickhouse-datasource", over(clickHouseProtocol()));
    add("yesoreyeram-infinity-datasource", over(infinityProtocol()));
    add("marcusolsson-json-datasource", over(jsonApiProtocol()));
    add("marcusolsson-static-datasource", over(staticDataProtocol()));
    add("jaeger", over(jaegerProtocol()));
    add("tempo", over(tempoProtocol()));
    add("cloudwatch", over(cloudWatchProtocol()));
    add("postgres", std::make_shared<SqlBackend>(SqlDialect::Postgres, *m_sql, executor));
    add("mysql", std::make_shared<SqlBackend>(SqlDialect::MySql, *m_sql, executor));
    add("testdata", testData);
    add("datasource", std::make_shared<BuiltInBackend>(testData, backends.streams));
    add("grafana", std::make_shared<BuiltInBackend>(testData, backends.streams));
    return backends;
}

QueriesWorker::QueriesWorker(WorkerBase &worker, Dependencies deps)
    : backends(deps.get<QueriesNode>().backendsOn(worker.node.computations.executor())),
      service(deps.get<DataSourcesWorker>().service, backends, worker.node.computations.executor()),
      routes(service, worker.node.computations.executor(), worker.node.clock, returnsMultiStatus(*worker.node.settings)),
      proxyRoutes(service, deps.get<QueriesNode>().egress(), worker.node.computations.executor(), worker.node.clock,
                  deps.get<QueriesNode>().forwardedTokens())
{}

void QueriesWorker::declare(Router &router)
{
    routes.declare(router);
    proxyRoutes.declare(router);
}

} // namespace mdash
