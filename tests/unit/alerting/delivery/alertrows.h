#pragma once

#include "features/alerting/delivery/groupflusher.h"
#include "features/alerting/outbox/outboxstore.h"
#include "features/alerting/states/alertstatesstore.h"
#include "platform/storage/dialect.h"
#include "support/testdatabase.h"

#include <set>

namespace mdash::test {

/// A database in which one rule has an instance for each host. All instances are in one group, which notifies one webhook.
class AlertRows
{
public:
    explicit AlertRows(Database &database) : m_database(database)
    {
        auto created = std::make_shared<NotificationConfig>();
        created->orgId = OrgId{1};
        created->version = 0; // the version while alert_config has no row
        created->contactPoints = {{QStringLiteral("team"), {{.uid = QStringLiteral("hook"), .type = "webhook"}}}};
        created->root.receiver = QStringLiteral("team");
        created->root.groupBy = {"alertname"};
        nameRoutes(created->root);
        config = created;
        groupId = groupsOf(*config, labelsOf("a")).front().groupId;
    }

    static Labels labelsOf(const std::string &host) { return {{"alertname", "Down"}, {"host", host}}; }

    /// Stores the state as an evaluation does: the group is woken first, in the same transaction.
    void set(const std::string &host, AlertState state)
    {
        const SqlValue group = SqlValue::text(groupId), hash = SqlValue::text(labelsHashOf(labelsOf(host)));
        const QString rule = QStringLiteral("rule");
        const bool isFiring = state == AlertState::Alerting;
        const auto done = m_database.transact([&](Transaction &) -> Result<void> {
            run(QStringLiteral("UPDATE alert_group SET grid_from = CASE WHEN next_flush_at = ? THEN DBNOW ELSE grid_from END,"
                               " next_flush_at = CASE WHEN next_flush_at = ? THEN 0 ELSE next_flush_at END WHERE group_id = ?"),
                {epochMillisOf(neverFlushed), epochMillisOf(neverFlushed), group});
            run(QStringLiteral(
                    "INSERT INTO alert_group (group_id, org_id, route_uid, group_labels, grid_from, next_flush_at, flushes, last_why)"
                    " VALUES (?, 1, ?, '{\"alertname\":\"Down\"}', DBNOW, 0, 0, '') {ifabsent group_id}"),
                {group, SqlValue::text(config->root.uid)});
            run(m_database.dialect().upsert(QStringLiteral("alert_instance"),
                                            {QStringLiteral("org_id"), QStringLiteral("rule_uid"), QStringLiteral("labels_hash")},
                                            {QStringLiteral("labels"), QStringLiteral("annotations"), QStringLiteral("state"),
                                             QStringLiteral("reason"), QStringLiteral("value"), QStringLiteral("starts_at"),
                                             QStringLiteral("since"), QStringLiteral("resolved_at"), QStringLiteral("last_tick")}),
                {1, rule, hash, SqlValue::text(writeLabels(labelsOf(host))), QStringLiteral("{}"), nameOf(state), QString(), QString(), 1,
                 1, isFiring ? SqlValue(std::nullopt) : SqlValue(2), 1});
            if (isFiring)
                run(QStringLiteral(
                        "INSERT INTO alert_group_member (group_id, org_id, rule_uid, labels_hash) VALUES (?, 1, ?, ?) {ifabsent group_id}"),
                    {group, rule, hash});
            return {};
        });
        QVERIFY2(done, qPrintable(done ? UserText() : done.error().detail));
    }
    void fire(const std::string &host) { set(host, AlertState::Alerting); }
    void resolve(const std::string &host) { set(host, AlertState::Normal); }

    /// Sets the webhook's URL. It has no usable one before this call.
    void setReceiver(const std::string &url, const std::string &type = "webhook")
    {
        auto changed = std::make_shared<NotificationConfig>(*config);
        Integration &integration = changed->contactPoints[0].integrations[0];
        integration.type = type;
        integration.settings = "{\"url\":\"" + url + "\",\"username\":\"ada\"}";
        integration.secrets["password"] = Secret(QByteArray("lovelace"));
        config = changed;
    }

    /// Makes all deadlines expire.
    void advanceTime()
    {
        run(QStringLiteral("UPDATE alert_group SET next_flush_at = 0 WHERE next_flush_at <> ?"), {epochMillisOf(neverFlushed)});
        run(QStringLiteral("UPDATE alert_outbox SET lease_until = 0, available_at = 0"), {});
    }

    [[nodiscard]] FlushNode node(const QString &owner)
    {
        return {.owner = owner,
                .clusterId = QStringLiteral("cluster"),
                .rootUrl = "http://localhost:3000/",
                .configOf = [this](OrgId, qint64) -> Result<NotificationConfigPtr> { return config; },
                .unsendableReason = [](const Integration &) { return QString(); },
                .takeSlot = [](OrgId, const Integration &) { return true; }};
    }
    [[nodiscard]] QStringList states()
    {
        return *m_database
                    .select(QStringLiteral("SELECT state FROM alert_outbox ORDER BY seq"), {}, [](const Row &row) { return row.text(0); })
                    .map([](const std::vector<QString> &all) { return QStringList(all.begin(), all.end()); });
    }
    [[nodiscard]] qint64 number(const QString &select)
    {
        return m_database.selectOne(select, {}, [](const Row &row) { return row.integer(0); })->value_or(-1);
    }

    NotificationConfigPtr config;
    std::string groupId;

private:
    void run(const QString &sql, const SqlValues &values)
    {
        const auto done = m_database.execute(sql, values);
        QVERIFY2(done, qPrintable(m_database.lastDriverText()));
    }
    Database &m_database;
};

} // namespace mdash::test
