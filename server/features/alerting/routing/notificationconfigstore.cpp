#include "features/alerting/routing/notificationconfigstore.h"

#include "base/json.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/rules/alertchange.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 versionsKeptMs = qint64{30} * 24 * 3'600'000; // as long as the ledger that names them

/// A version counts until the next one begins. The inner SELECT is for MySQL.
const QString outdated =
    u"DELETE FROM alert_config WHERE org_id = ? AND version <"
    " (SELECT first FROM (SELECT MAX(version) AS first FROM alert_config WHERE org_id = ? AND updated_at < DBNOW - ?) AS kept)"_s;

SecretPlace placeOf(OrgId orgId, const QString &integrationUid, std::string_view setting)
{
    return {orgId, u"alert_config"_s, integrationUid, QString::fromUtf8(setting.data(), static_cast<qsizetype>(setting.size()))};
}

/// @p policy with what it has from @p parent filled in.
NotificationRoute routeOf(const NotificationPolicy &policy, const NotificationRoute &parent)
{
    NotificationRoute route;
    route.receiver = policy.receiver.isEmpty() ? parent.receiver : policy.receiver;
    route.groupBy = policy.groupBy.empty() ? parent.groupBy : policy.groupBy;
    route.matchers = policy.matchers;
    route.continues = policy.continues;
    route.groupWait = policy.groupWait.value_or(parent.groupWait);
    route.groupInterval = policy.groupInterval.value_or(parent.groupInterval);
    route.repeatInterval = policy.repeatInterval.value_or(parent.repeatInterval);
    route.muteTimings = policy.muteTimings;
    route.activeTimings = policy.activeTimings;
    for (const NotificationPolicy &child : policy.routes)
        route.routes.push_back(routeOf(child, route));
    return route;
}

} // namespace

Result<qint64> NotificationConfigStore::version(OrgId orgId)
{
    return m_database
        .selectOne(u"SELECT MAX(version) FROM alert_config WHERE org_id = ?"_s, {orgId}, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &version) { return version.value_or(0); });
}

Result<Integration> NotificationConfigStore::opened(OrgId orgId, const StoredIntegration &stored)
{
    Integration integration;
    integration.uid = stored.uid;
    integration.type = stored.type;
    integration.settings = stored.settings;
    integration.tellsResolved = stored.tellsResolved;
    integration.provenance = stored.provenance;
    integration.isWithheld = stored.isWithheld;
    const auto settings = JsonDocument::parse(stored.settings);
    integration.repeatsWhenUnsure = !settings || settings->root()["delivery"].string() != "at_most_once";
    for (const auto &[name, sealed] : stored.secrets) {
        auto secret = open(orgId, stored.uid, name, sealed);
        if (!secret)
            return tl::unexpected(secret.error());
        integration.secrets.emplace(name, *std::move(secret));
    }
    return integration;
}

Result<NotificationConfigPtr> NotificationConfigStore::find(OrgId orgId)
{
    const auto stored = document(orgId);
    if (!stored)
        return tl::unexpected(stored.error());
    auto config = std::make_shared<NotificationConfig>();
    config->orgId = orgId;
    config->version = stored->version;
    for (const StoredContactPoint &point : stored->contactPoints) {
        ContactPoint &added = config->contactPoints.emplace_back(ContactPoint{point.name, {}});
        for (const StoredIntegration &each : point.integrations) {
            auto integration = opened(orgId, each);
            if (!integration)
                return tl::unexpected(integration.error());
            added.integrations.push_back(*std::move(integration));
        }
    }
    for (const MuteTiming &timing : stored->muteTimings) {
        const auto intervals = JsonDocument::parse(timing.intervals);
        for (const JsonValue &each : intervals ? intervals->root().elements() : std::vector<JsonValue>()) {
            if (auto interval = TimeInterval::read(each))
                config->timings[timing.name.toStdString()].push_back(*std::move(interval));
        }
    }
    const auto others = JsonDocument::parse(stored->otherSettings);
    if (auto rules = others.and_then([](const JsonDocument &each) { return readInhibitRules(each.root()["inhibit_rules"]); }))
        config->inhibitRules = *std::move(rules);
    for (const MessageTemplate &each : stored->templates)
        config->templates.emplace_back(each.name, each.text);
    config->root = routeOf(stored->policies, {});
    nameRoutes(config->root);
    return config;
}

Result<NotificationDocument> NotificationConfigStore::document(OrgId orgId)
{
    const auto newest = m_database.selectOne(u"SELECT version, config FROM alert_config WHERE org_id = ? ORDER BY version DESC LIMIT 1"_s,
                                             {orgId}, [](const Row &row) { return std::pair(row.integer(0), row.utf8(1)); });
    if (!newest)
        return tl::unexpected(newest.error());
    return *newest ? readNotifications((*newest)->second, (*newest)->first) : defaultNotifications();
}

Result<void> NotificationConfigStore::change(OrgId orgId, const QString &by,
                                             const std::function<Result<void>(NotificationDocument &)> &edit)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        const auto number = nextAlertChange(m_database, transaction, AlertChange::Config, orgId);
        if (!number)
            return tl::unexpected(number.error());
        auto document = this->document(orgId);
        if (!document)
            return tl::unexpected(document.error());
        const std::string before = notificationsText(*document);
        if (auto edited = edit(*document); !edited)
            return edited;
        const std::string after = notificationsText(*document);
        if (after == before)
            return {};
        return m_database
            .execute(u"INSERT INTO alert_config (org_id, version, config, updated_at, updated_by) VALUES (?, ?, ?, DBNOW, ?)"_s,
                     {orgId, *number, SqlValue::text(after), by})
            .and_then([&](qint64) {
                return m_database.execute(outdated, {orgId, orgId, versionsKeptMs});
            })
            .map([](qint64) {});
    });
}

Result<QByteArray> NotificationConfigStore::seal(OrgId orgId, const QString &integrationUid, std::string_view setting, const Secret &secret)
{
    return m_secrets.seal(placeOf(orgId, integrationUid, setting), secret);
}

Result<Secret> NotificationConfigStore::open(OrgId orgId, const QString &integrationUid, std::string_view setting, const QByteArray &sealed)
{
    return m_secrets.open(placeOf(orgId, integrationUid, setting), sealed);
}

Result<std::vector<OrgId>> NotificationConfigStore::organisations()
{
    return m_database.select(u"SELECT DISTINCT org_id FROM alert_config ORDER BY org_id"_s, {},
                             [](const Row &row) { return row.id<OrgId>(0); });
}

} // namespace mdash
