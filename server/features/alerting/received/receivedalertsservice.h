#pragma once

#include "features/alerting/received/receivedalertsstore.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/rules/alertrulesstore.h"

#include <atomic>

namespace mdash {

struct AlertOrigins;

/// Makes instances of the alerts that other programs post, and ends them. Any node may at any time: they take turns by the lock of the
/// organisation's row in alert_origin. One per worker.
class ReceivedAlertsService
{
public:
    /// @p era grows when the database may have lost versions.
    ReceivedAlertsService(Database &database, NotificationConfigStore &configs, AlertRulesStore &rules, const std::atomic<int> &era)
        : m_database(database), m_store(database), m_configs(configs), m_rules(rules), m_era(era)
    {}

    enum class Address { Usual, OfTrial };
    Result<void> receive(OrgId orgId, const std::vector<ReceivedAlert> &posted, Address address);
    /// Ends what is over since @p dueFrom or later, and regroups where policies changed. False if there is nothing to watch.
    Result<bool> look(qint64 dueFrom);
    /// Ends the alerts of the trial. In a transaction that has locked @p origins.
    Result<void> endTrial(OrgId orgId, AlertOrigins &origins);

private:
    /// Imported rules whose alerts have one name.
    struct Namesakes
    {
        QStringList uids;
        qint64 patience = 0; // ms in which they see what the old system sees
    };
    /// What is kept of an organisation while its versions hold.
    struct Known
    {
        NotificationConfigPtr config;
        qint64 resolveTimeout = 0;
        qint64 rulesChange = -1;
        std::map<std::pair<std::string, std::string>, Namesakes> rules; // by origin and alertname
    };

    Result<AlertOrigins> begin(OrgId orgId);
    Result<void> readConfig(OrgId orgId);
    Result<void> readRules(OrgId orgId);
    Result<void> hold(OrgId orgId, const ReceivedAlerts &stored, ReceivedAlerts &alerts, qint64 now);
    Result<void> write(OrgId orgId, AlertOrigins &origins, const ReceivedAlerts &stored, ReceivedAlerts alerts);

    Database &m_database;
    ReceivedAlertsStore m_store;
    NotificationConfigStore &m_configs;
    AlertRulesStore &m_rules;
    const std::atomic<int> &m_era;
    int m_knownEra = 0;
    std::map<OrgId, Known> m_known;
};

} // namespace mdash
