#pragma once

#include "features/alerting/evaluation/alertrecorder.h"
#include "features/alerting/evaluation/knownsources.h"
#include "features/alerting/evaluation/sourcewatch.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/datasources/datasourcesservice.h"
#include "features/queries/queryservice.h"
#include "features/secrets/datakeysstore.h"

namespace mdash {

class Egress;

/// Policies and contact points by organisation, as the node last read them. Thread-safe.
class KnownConfigs
{
public:
    [[nodiscard]] Result<NotificationConfigPtr> find(OrgId orgId, NotificationConfigStore &store);
    /// Somebody has changed one.
    void forget();

private:
    std::mutex m_mutex; // guards what follows
    std::map<OrgId, NotificationConfigPtr> m_configs;
    qint64 m_forgotten = 0; // times, so that nothing is kept that was read before
};

/// What the threads of evaluation share.
struct EvaluationShare
{
    QString owner; // "node id/incarnation"
    KeyRing &keys;
    DataSourceSettingsCache &sourceSettings;
    QueryBackends backends;
    Executor executor;
    Egress *egress = nullptr; // for recording rules
    std::string recordingTarget{}; // uid of the data source for those that name none
    AlertRecorder::Listener recorded{};
    SourceWatch watch{};
    KnownSources sources{};
    KnownConfigs configs{};
};

/// What one thread of evaluation owns: its connection, and what reads and writes by it.
struct EvaluationGraph
{
    EvaluationGraph(EvaluationShare &share, std::unique_ptr<Database> connection)
        : database(std::move(connection)), dataKeys(*database), secrets(share.keys, dataKeys), sourcesStore(*database),
          sources(*database, sourcesStore, secrets, share.sourceSettings), registry(sources, share.sources),
          queries(registry, share.backends, share.executor), configs(*database, secrets), recorder(*database, share.owner, share.recorded)
    {}

    const std::unique_ptr<Database> database;
    DataKeysStore dataKeys;
    SecretBox secrets;
    DataSourcesStore sourcesStore;
    DataSourcesService sources;
    RememberingRegistry registry;
    QueryService queries;
    NotificationConfigStore configs;
    AlertRecorder recorder;
};

} // namespace mdash
