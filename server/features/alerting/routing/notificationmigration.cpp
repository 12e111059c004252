#include "features/alerting/routing/notificationmigration.h"

#include "api/codec/bodyreader.h"
#include "base/asciitext.h"
#include "base/failpoint.h"
#include "base/try.h"
#include "features/alerting/integrationtypes/integrationtree.h"
#include "features/alerting/routing/alertchange.h"
#include "features/alerting/routing/integrationsettings.h"
#include "features/alerting/routing/matchermigration.h"
#include "platform/storage/schemastore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// 0.2.0 had other defaults for these.
void writeOutFormerDefault(StoredIntegration &integration)
{
    const IntegrationSettings settings({.type = integration.type, .settings = integration.settings});
    if (integration.type == "pushover" && !settings.isSet("html"))
        integration.settings = withSetting(settings.type(), integration.settings, "html", R"("false")");
    if (integration.type == "telegram" && !settings.isSet("escapeValues"))
        integration.settings = withSetting(settings.type(), integration.settings, "escapeValues", R"("true")");
}

/// Up to 0.4.0, a blank text meant the default, as an empty one still does.
void emptyBlankTexts(StoredIntegration &integration)
{
    const IntegrationType &type = integrationTypeOf(integration.type);
    for (const IntegrationOption &option : type.options) {
        const auto value = JsonDocument::parse(option.mayBeEmpty ? rawMember(integration.settings, option.name) : "null");
        if (value && !value->root().string().empty() && trimmed(value->root().string()).empty())
            integration.settings = withSetting(type, integration.settings, option.name, R"("")");
    }
}

/// 0.3.0 could not send to these types, and let any Editor store a proxy for them. Under its new name, the proxy causes a warning.
void disableProxy(StoredIntegration &integration)
{
    constexpr std::string_view types[] = {"dingding",   "incidentio", "jira", "kafka",   "mattermost", "mqtt",   "oncall",
                                          "rocketchat", "sensugo",    "sns",  "threema", "webex",      "wechat", "wecom"};
    if (std::ranges::count(types, integration.type) == 0)
        return;
    const IntegrationType &type = integrationTypeOf(integration.type);
    std::string proxy;
    const std::string others = changedSettings(type, integration.settings, [&](const std::string &name, const JsonValue &value) {
        const bool isProxy = name == "http_config.proxy_url" && !value.string().empty();
        if (isProxy)
            proxy = value.json();
        return isProxy ? std::nullopt : std::optional(value.json());
    });
    if (!proxy.empty())
        integration.settings = withSetting(type, others, "http_config.unapproved_proxy_url", proxy);
}

Result<bool> encryptPlainSecrets(StoredIntegration &integration, OrgId orgId, NotificationConfigStore &configs)
{
    const IntegrationType &type = integrationTypeOf(integration.type);
    std::map<std::string, Secret> secrets;
    const std::string others = changedSettings(type, integration.settings, [&](const std::string &name, const JsonValue &value) {
        const bool isMoved = type.isSecret(name) && !value.string().empty() && integration.sealedSettings.isEmpty();
        if (isMoved)
            secrets.emplace(name, value.text().toUtf8());
        return isMoved ? std::nullopt : std::optional(value.json());
    });
    for (const auto &[name, secret] : secrets) // replaces an encrypted one, which is from before a rollback
        integration.secrets[name] = TRY(configs.encrypt(orgId, integration.uid, name, secret));
    if (!secrets.empty())
        integration.settings = others;
    return !secrets.empty();
}

Result<void> migrateConfigVersion(Database &database, NotificationConfigStore &configs, OrgId orgId, qint64 version, bool isContracted)
{
    const auto before = TRY(database.selectOne(u"SELECT config FROM alert_config WHERE org_id = ? AND version = ?"_s, {orgId, version},
                                               [](const Row &row) { return row.utf8(0); }));
    auto document = readNotifications(before.value_or(std::string()), version);
    if (!document) // it was deleted meanwhile, or delivery reports it
        return {};
    bool hadPlainSecrets = false;
    for (StoredContactPoint &point : document->contactPoints) {
        for (StoredIntegration &integration : point.integrations) {
            const bool isChanged = TRY(encryptPlainSecrets(integration, orgId, configs));
            hadPlainSecrets |= isChanged;
        }
    }
    if (!isContracted && !hadPlainSecrets)
        return {};
    TRY(configs.seal(orgId, *document));
    const std::string after = notificationsText(*document);
    if (after == before)
        return {};
    return database.transact([&](Transaction &transaction) -> Result<void> {
        TRY(nextAlertChange(database, transaction, AlertChange::Config, orgId)); // or the nodes take it for a restore
        TRY(database.execute(u"UPDATE alert_config SET config = ? WHERE org_id = ? AND version = ?"_s,
                             {SqlValue::text(after), orgId, version}));
        return failPoint(FailPoint::MigrationStatement);
    });
}

Result<void> migrateSilenceMatchers(Database &database)
{
    const auto silences = TRY(database.select(u"SELECT id, matchers FROM alert_silence WHERE matchers LIKE ?"_s,
                                              {SqlValue::text('%' + std::string(originalPatternMark) + '%')},
                                              [](const Row &row) { return std::pair(row.text(0), row.utf8(1)); }));
    for (const auto &[id, text] : silences) {
        const auto matchers =
            JsonDocument::parse(text).and_then([](const JsonDocument &json) { return readMatchers(json.root(), ReadFrom::Storage); });
        if (matchers)
            TRY(database.execute(u"UPDATE alert_silence SET matchers = ? WHERE id = ? AND matchers = ?"_s,
                                 {SqlValue::text(matchersJson(*matchers)), id, SqlValue::text(text)}));
    }
    return {};
}

} // namespace

void migrateSwitches(StoredIntegration &integration, const JsonValue &stored)
{
    if (!integration.settings.starts_with('{') || !integration.sealedSettings.isEmpty()) // sealed settings were converted first
        return;
    if (!stored["origin"].exists())
        writeOutFormerDefault(integration);
    if (stored["origin"].string() == "imported")
        integration.settings = withAlertmanagerIncidentKey(integration);
    if (!asBoolean(stored["keepsEmptyTexts"]).value_or(false))
        emptyBlankTexts(integration);
    if (!asBoolean(stored["proxyApproved"]).value_or(false))
        disableProxy(integration);
}

JsonValue writtenIntervalsOf(const JsonValue &storedMuteTiming)
{
    const JsonValue asWritten = storedMuteTiming["intervalsAsWritten"];
    return asWritten.exists() ? asWritten : storedMuteTiming["intervals"];
}

Result<void> migrateNotifications(Database &database, NotificationConfigStore &configs)
{
    SchemaStore schema(database);
    const bool isDone = TRY(schema.isDone(DataStep::NotificationDocuments));
    if (isDone)
        return {};
    const SchemaState state = TRY(schema.state());
    const bool isContracted = state.contracted >= firstSealingRelease;
    const auto versions = TRY(database.select(u"SELECT org_id, version FROM alert_config ORDER BY version DESC"_s, {},
                                              [](const Row &row) { return std::pair(row.id<OrgId>(0), row.integer(1)); }));
    for (const auto &[orgId, version] : versions)
        TRY(migrateConfigVersion(database, configs, orgId, version, isContracted));
    if (!isContracted)
        return {};
    TRY(migrateSilenceMatchers(database));
    return schema.setDone(DataStep::NotificationDocuments);
}

} // namespace mdash
