#include "features/alerting/integrations/forwardingstore.h"

#include "api/codec/bodyreader.h"
#include "base/json.h"
#include "base/try.h"
#include "features/alerting/outbox/flush.h"
#include "features/alerting/states/alertstatesstore.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::StringLiterals;

namespace mdash {

const DeclaredTables forwardingTables{{u"alert_forwarding"_s, Copied::ReadOnly, AlertingUse::Reads}};

Result<std::optional<QString>> ForwardingStore::choice(OrgId orgId)
{
    return m_database.selectOne(u"SELECT choice FROM alert_forwarding WHERE org_id = ?"_s, {orgId},
                                [](const Row &row) { return row.text(0); });
}

Result<void> ForwardingStore::setChoice(OrgId orgId, const std::optional<QString> &choice)
{
    TRY(choice ? m_database.execute(m_database.dialect().upsert(u"alert_forwarding"_s, {u"org_id"_s}, {u"choice"_s}), {orgId, *choice})
               : m_database.execute(u"DELETE FROM alert_forwarding WHERE org_id = ?"_s, {orgId}));
    return {};
}

Result<std::vector<AlertmanagerSource>> ForwardingStore::sources()
{
    std::vector<AlertmanagerSource> found;
    const auto add = [&](const Row &row) {
        const auto settings = JsonDocument::parse(row.utf8(3));
        if (!settings || !asBoolean(settings->root()["handleGrafanaManagedAlerts"]).value_or(false))
            return;
        const std::string url = row.utf8(2);
        const std::string_view kind = settings->root()["implementation"].string();
        const bool hasPrefix = (kind == "mimir" || kind == "cortex") && !url.ends_with("/alertmanager") && !url.ends_with("/alertmanager/");
        found.push_back({row.id<OrgId>(0), row.utf8(1), url, hasPrefix ? "alertmanager/api/v2/alerts" : "api/v2/alerts",
                         row.isNull(4) ? u"all"_s : row.text(4)});
    };
    TRY(m_database.forEach(
        u"SELECT d.org_id, d.uid, d.url, d.json_data, f.choice FROM data_source d"
        " LEFT JOIN alert_forwarding f ON f.org_id = d.org_id WHERE d.type = 'alertmanager' AND d.url <> '' ORDER BY d.id"_s,
        {}, add));
    return found;
}

Result<std::vector<OrgId>> ForwardingStore::organisationsWithIntegration()
{
    return m_database.select(u"SELECT c.org_id FROM (SELECT org_id, MAX(version) AS newest FROM alert_config GROUP BY org_id) AS n"
                             " JOIN alert_config c ON c.org_id = n.org_id AND c.version = n.newest WHERE c.config LIKE ?"_s,
                             {u"%\"prometheus-alertmanager\"%"_s}, [](const Row &row) { return row.id<OrgId>(0); });
}

Result<std::vector<AlertInstance>> ForwardingStore::instances(OrgId orgId, TimePoint since)
{
    return m_database.select(u"SELECT %1 FROM alert_instance i WHERE i.org_id = ? AND i.since > ?"
                             " AND (i.state NOT IN ('Normal', 'Pending') OR i.resolved_at IS NOT NULL)"_s.arg(instanceColumns(u"i"_s)),
                             {orgId, epochMillisOf(since)}, [](const Row &row) { return readInstance(row); });
}

Result<TimePoint> ForwardingStore::evaluatedTo()
{
    const auto oldest =
        TRY(m_database.selectOne(u"SELECT evaluated_to FROM alert_shard WHERE evaluated_to > 0 ORDER BY evaluated_to LIMIT 1"_s, {},
                                 [](const Row &row) { return fromEpochMillis(row.integer(0)); }));
    return oldest.value_or(TimePoint::max());
}

Result<std::set<quint64>> ForwardingStore::held(OrgId orgId, const QString &integrationUid)
{
    std::set<quint64> all;
    const auto add = [&](const Row &row) {
        NotificationLogEntry logEntry{.notified = NotifiedSet::fromBytes(row.bytes(0))};
        if (!row.isNull(1))
            logEntry.last =
                LastNotification{.state = notificationStateOf(row.text(1)), .notifiedSet = NotifiedSet::fromBytes(row.bytes(2))};
        const NotifiedSet ofGroup = logEntry.activeAlerts();
        for (const auto &[instance, isConfirmed] : ofGroup.entries())
            all.insert(instance);
    };
    TRY(m_database.forEach(u"SELECT t.told, o.state, o.tells FROM alert_told t JOIN alert_group g ON g.group_id = t.group_id"
                           " LEFT JOIN alert_outbox o ON o.nkey = t.open_nkey WHERE g.org_id = ? AND t.integration_uid = ?"_s,
                           {orgId, integrationUid}, add));
    return all;
}

Result<std::set<std::string>> ForwardingStore::aboutCluster(const SqlValues &keys)
{
    std::set<std::string> found;
    TRY(selectByKeys(m_database, u"SELECT nkey FROM alert_message_rule WHERE rule_uid = ? AND nkey IN %1"_s, {QString(clusterRuleUid)},
                     keys, [&](const Row &row) { found.insert(row.utf8(0)); }));
    return found;
}

} // namespace mdash
