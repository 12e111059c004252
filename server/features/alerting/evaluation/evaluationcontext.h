#pragma once

#include "features/alerting/evaluation/alertrecorder.h"
#include "features/alerting/evaluation/datasourcemonitor.h"
#include "features/alerting/evaluation/sourcesettingscache.h"
#include "features/alerting/evaluation/statequeue.h"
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
    /// What was last read. It may be out of date.
    struct Known
    {
        NotificationConfigPtr config = std::make_shared<const NotificationConfig>();
        bool isReadable = true; // otherwise `config` is older, or empty
    };

    [[nodiscard]] Result<NotificationConfigPtr> find(OrgId orgId, NotificationConfigStore &store);
    /// Reads the configuration and the origins of each organisation for which they are missing or out of date. Call from one thread.
    Result<void> refresh(NotificationConfigStore &store, Database &database);
    /// Call when a configuration has changed.
    void forget();

    // These never use the database:
    [[nodiscard]] Known known(OrgId orgId);
    [[nodiscard]] NotificationConfigPtr lastKnown(OrgId orgId) { return known(orgId).config; }
    /// The state of shadow mode, which changes together with the configuration.
    [[nodiscard]] std::optional<AlertOrigins> origins(OrgId orgId);

private:
    struct Entry
    {
        Known known;
        std::optional<AlertOrigins> origins;
        qint64 configAt = -1, originsAt = -1; // m_forgotten before they were read
    };

    std::mutex m_mutex; // guards the members below
    std::map<OrgId, Entry> m_entries; // none is ever erased
    qint64 m_forgotten = 0;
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
    std::shared_ptr<DatabaseGate> gate{};
    DataSourceMonitor watch{};
    UnrecordedMetrics unrecorded{};
    SourceSettingsCache sources{};
    NotificationConfigCache configs{};
    QueryService queries{sources, backends, executor}; // for any thread, because its registry is
    StateQueue unstored{};
    std::atomic<bool> hasForeignChanges{false}; // see DefinitionCheck
    /// From a failure of the database to the coordinator's next successful round, no state is written.
    std::atomic<bool> isDatabaseAvoided{false};

    [[nodiscard]] bool mayWriteSeries() const
    {
        return !copy || copy->notifyMode() == NotifyMode::Sender || copy->notifyMode() == NotifyMode::Isolated;
    }
};

/// A connection with the stores and services that use it, for the thread of the coordinator or of a StateWriter.
struct EvaluationContext
{
    EvaluationContext(EvaluationSharedState &shared, std::unique_ptr<Database> connection)
        : database(std::move(connection)), dataKeys(*database), secrets(shared.keys, dataKeys), sourcesStore(*database),
          sources(*database, sourcesStore, secrets, shared.sourceSettings), queries(sources, shared.backends, shared.executor),
          configs(*database, secrets), recorder(*database, shared.owner, shared.recorded)
    {}

    const std::unique_ptr<Database> database;
    DataKeysStore dataKeys;
    SecretBox secrets;
    DataSourcesStore sourcesStore;
    DataSourcesService sources;
    QueryService queries;
    NotificationConfigStore configs;
    AlertRecorder recorder;
};

} // namespace mdash
