#pragma once

#include "features/alerting/evaluation/alertrecorder.h"
#include "features/alerting/evaluation/datasourcemonitor.h"
#include "features/alerting/evaluation/sourcesettingscache.h"
#include "features/alerting/evaluation/unrecordedmetrics.h"
#include "features/alerting/routing/alertoriginstore.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/datasources/datasources/datasourcesservice.h"
#include "features/datasources/queries/queryservice.h"
#include "platform/cluster/outagecontrol.h"
#include "platform/secrets/datakeysstore.h"

namespace mdash {

class Egress;
class PeerEvaluation;

/// Caches policies and contact points by organisation. Thread-safe.
class NotificationConfigCache
{
public:
    [[nodiscard]] Result<NotificationConfigPtr> find(OrgId orgId, NotificationConfigStore &store);
    /// The state of shadow mode, which changes together with the configuration.
    [[nodiscard]] Result<AlertOrigins> origins(OrgId orgId, Database &database);
    /// Call when a configuration has changed.
    void forget();
    /// The last configuration that find() read, which may be out of date, or an empty one.
    [[nodiscard]] NotificationConfigPtr lastKnown(OrgId orgId);

private:
    template<class Value, class Read>
    Result<Value> cached(std::map<OrgId, Value> &values, OrgId orgId, Read read);

    std::mutex m_mutex; // guards the members below
    std::map<OrgId, NotificationConfigPtr> m_configs;
    std::map<OrgId, AlertOrigins> m_origins;
    qint64 m_forgotten = 0; // invalidation count; keeps an earlier read from being cached
    std::map<OrgId, NotificationConfigPtr> m_outdated;
};

/// State shared by the evaluation threads.
struct EvaluationSharedState
{
    QString owner; // "node id/incarnation"
    KeyRing &keys;
    DataSourceSettingsCache &sourceSettings;
    QueryBackends backends;
    Executor executor;
    Egress *egress = nullptr; // for recording rules
    std::string recordingTarget{}; // UID of the data source for recording rules that name none
    AlertRecorder::Listener recorded{};
    const OutageControl *copy = nullptr; // set on the local copy
    PeerEvaluation *peers = nullptr;
    std::shared_ptr<WorkMonitor> work = std::make_shared<WorkMonitor>();
    bool hasOverloadAlerts = true;
    DataSourceMonitor watch{};
    UnrecordedMetrics unrecorded{};
    SourceSettingsCache sources{};
    NotificationConfigCache configs{};
    /// From a failure of the database to the coordinator's next successful round, evaluation threads do not wait for the database.
    std::atomic<bool> isDatabaseAvoided{false};

    [[nodiscard]] bool mayWriteSeries() const
    {
        return !copy || copy->notifyMode() == NotifyMode::Sender || copy->notifyMode() == NotifyMode::Isolated;
    }
};

/// Objects owned by one evaluation thread: its connection and the stores and services that use it.
struct EvaluationContext
{
    EvaluationContext(EvaluationSharedState &shared, std::unique_ptr<Database> connection)
        : database(std::move(connection)), dataKeys(*database), secrets(shared.keys, dataKeys), sourcesStore(*database),
          sources(*database, sourcesStore, secrets, shared.sourceSettings), registry(sources, shared.sources),
          queries(registry, shared.backends, shared.executor), configs(*database, secrets),
          recorder(*database, shared.owner, shared.recorded), states(shared.work, WorkMonitor::Work::States)
    {}

    /// Call after a write has failed, and then until it succeeds. It is the connection that counts, because one rule may be at fault.
    void checkConnection() { states.report(database->ping().has_value()); }

    const std::unique_ptr<Database> database;
    DataKeysStore dataKeys;
    SecretBox secrets;
    DataSourcesStore sourcesStore;
    DataSourcesService sources;
    CachingRegistry registry;
    QueryService queries;
    NotificationConfigStore configs;
    AlertRecorder recorder;
    WorkMonitor::Reporter states;
};

} // namespace mdash
