#pragma once

#include "features/alerting/editing/rulecatalogue.h"
#include "features/alerting/received/receivedalertsstore.h"
#include "features/alerting/routing/notificationconfigstore.h"

#include <atomic>

namespace mdash {

struct AlertOrigins;

/// Creates and resolves the instances of alerts that other programs post. Any node may do so at any time, serialised by the lock on the
/// organisation's row in alert_origin. One per worker.
class ReceivedAlertsService
{
public:
    /// @p generation is incremented when the database may have lost versions.
    ReceivedAlertsService(Database &database, NotificationConfigStore &configs, RuleCatalogue &rules, const std::atomic<int> &generation)
        : m_database(database), m_store(database), m_configs(configs), m_rules(rules), m_generation(generation)
    {}

    enum class Address { Default, OfShadow };
    Result<void> receive(OrgId orgId, const std::vector<ReceivedAlert> &posted, Address address);
    /// Stores what was posted at @p postedAt to another copy of the database, unless it has expired or a later post is known.
    Result<void> replay(OrgId orgId, const ReceivedAlerts &posted, TimePoint postedAt);
    /// Called by receive() before it commits, with the alerts as replay() takes them.
    std::function<Result<void>(OrgId, const ReceivedAlerts &, TimePoint)> onPosted;
    /// Resolves alerts that expired at @p dueFrom or later, and regroups alerts whose policies changed. Returns false if there is nothing
    /// to watch.
    Result<bool> check(TimePoint dueFrom);
    /// Resolves the alerts of the shadow run. Call in a transaction that has locked @p origins.
    Result<void> endShadow(OrgId orgId, AlertOrigins &origins);

private:
    /// Imported rules whose alerts have the same name.
    struct SameNameRules
    {
        QStringList uids;
        Millis timeout{}; // time within which they detect what the old system detects
    };
    /// Cached data of an organisation, valid while its version is unchanged.
    struct Known
    {
        NotificationConfigPtr config;
        Millis resolveTimeout{};
    };

    Result<AlertOrigins> begin(OrgId orgId);
    Result<void> readConfig(OrgId orgId);
    /// By origin and alertname.
    using RulesByName = std::map<std::pair<std::string, std::string>, SameNameRules>;
    Result<RulesByName> rulesNamed(OrgId orgId, const std::set<std::string> &names);
    Result<void> hold(OrgId orgId, const ReceivedAlerts &stored, ReceivedAlerts &alerts, TimePoint now);
    Result<void> write(OrgId orgId, AlertOrigins &origins, const ReceivedAlerts &stored, ReceivedAlerts alerts,
                       std::optional<TimePoint> postedAt = {});

    Database &m_database;
    ReceivedAlertsStore m_store;
    NotificationConfigStore &m_configs;
    RuleCatalogue &m_rules;
    const std::atomic<int> &m_generation;
    int m_knownGeneration = 0;
    std::map<OrgId, Known> m_known;
};

} // namespace mdash
