#include "features/alerting/routing/notificationconfigstore.h"

#include "base/asciitext.h"
#include "base/duration.h"
#include "base/json.h"
#include "base/try.h"
#include "features/alerting/routing/affectedrouting.h"
#include "features/alerting/routing/alertchange.h"
#include "features/alerting/routing/alertoriginstore.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/routing/privatesettings.h"
#include "features/alerting/routing/routingproblems.h"
#include "platform/storage/schemastore.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables notificationConfigTables{{.name = u"alert_config"_s,
                                               .copied = Copied::ReadOnly,
                                               .alerting = AlertingUse::Definitions,
                                               .unhashed = {u"config"_s},
                                               .rows = u"JOIN (SELECT org_id, MAX(version) AS latest FROM alert_config GROUP BY org_id) l"
                                                       " ON l.org_id = t.org_id AND l.latest = t.version"_s,
                                               .isAwaitedInRestore = true}};

namespace {

constexpr Millis versionsRetention = std::chrono::days(30); // as long as the notification log that refers to them

/// A version is in effect until the next one starts. MySQL needs the inner SELECT.
const QString outdated =
    u"DELETE FROM alert_config WHERE org_id = ? AND version <"
    " (SELECT first FROM (SELECT MAX(version) AS first FROM alert_config WHERE org_id = ? AND updated_at < DBNOW - ?) AS kept)"_s;

SecretPlace placeOf(OrgId orgId, const QString &integrationUid, std::string_view setting)
{
    return {orgId, u"alert_config"_s, integrationUid, QString::fromUtf8(setting.data(), static_cast<qsizetype>(setting.size()))};
}

SecretPlace placeOfSettings(OrgId orgId, const StoredIntegration &integration)
{
    return {orgId, u"alert_config.settings"_s, integration.uid, {}};
}

/// Nullopt if the settings have no private parts.
std::optional<std::string> harmlessSettingsOf(const StoredIntegration &integration)
{
    const IntegrationType &type = integrationTypeOf(integration.type);
    bool isConcealed = false;
    std::string harmless = changedSettings(type, integration.settings, [&](const std::string &name, const JsonValue &value) {
        std::string json = concealedSetting(type, name, value);
        isConcealed |= json != value.json();
        return json;
    });
    return isConcealed ? std::optional(std::move(harmless)) : std::nullopt;
}

Integration integrationWithoutSecrets(const StoredIntegration &stored)
{
    Integration integration;
    integration.uid = stored.uid;
    integration.type = stored.type;
    integration.settings = stored.settings;
    integration.sendResolved = stored.sendResolved;
    integration.provenance = stored.provenance;
    integration.isShadowed = stored.isShadowed;
    const auto document = JsonDocument::parse(stored.settings);
    const JsonValue settings = document ? document->root() : JsonValue();
    integration.isAtLeastOnce = lowered(settings["delivery"].string()) != "at_most_once";
    integration.fallbackTo = settings["fallbackTo"].text();
    if (const std::string_view after = settings["fallbackAfter"].string(); !after.empty() || !integration.fallbackTo.isEmpty())
        integration.fallbackAfter = parseDuration(after).value_or(std::chrono::minutes(5));
    return integration;
}

Result<NotificationDocument> documentOfStoredText(const std::optional<std::pair<qint64, std::string>> &stored)
{
    return stored ? readNotifications(stored->second, stored->first) : defaultNotifications();
}

/// Every write passes here, so no file or API adds an integration that sends.
void followShadowMode(NotificationDocument &document, const AlertOrigins &origins)
{
    document.isShadowed = origins.withholdsAll();
    for (StoredContactPoint &point : document.contactPoints) {
        for (StoredIntegration &each : point.integrations)
            each.isShadowed = each.isShadowed || document.isShadowed;
    }
}

Result<void> checkNewTrees(const QStringList &previous, const NotificationPolicy &root)
{
    for (const NotificationPolicy &child : root.routes) {
        const QString name = treeNameOf(child);
        if (!name.isEmpty() && !previous.contains(name) && isDefaultTreeName(name))
            return checkTreeName(name);
    }
    return {};
}

} // namespace

NotificationConfig configOf(OrgId orgId, const NotificationDocument &stored)
{
    NotificationConfig config;
    config.orgId = orgId;
    config.version = stored.version;
    config.isShadowed = stored.isShadowed;
    for (const StoredContactPoint &point : stored.contactPoints) {
        ContactPoint &added = config.contactPoints.emplace_back(ContactPoint{point.name, {}});
        std::ranges::transform(point.integrations, std::back_inserter(added.integrations), integrationWithoutSecrets);
    }
    if (!config.find(emptyContactPoint)) // a rule may name it
        config.contactPoints.push_back({emptyContactPoint, {}});
    for (const MuteTiming &muteTiming : stored.muteTimings) {
        const auto intervals = JsonDocument::parse(muteTiming.intervals);
        for (const JsonValue &each : intervals ? intervals->root().elements() : std::vector<JsonValue>()) {
            if (auto interval = TimeInterval::readStored(each))
                config.muteTimings[muteTiming.name.toStdString()].push_back(*std::move(interval));
            else
                config.unreadableMuteTimings[muteTiming.name.toStdString()] =
                    fail(ErrorCode::Internal, u"mute timing \"%1\": %2"_s.arg(muteTiming.name, interval.error().detail)).value();
        }
    }
    const auto others = JsonDocument::parse(stored.otherSettings);
    for (const JsonValue &each : others ? others->root()["inhibit_rules"].elements() : std::vector<JsonValue>()) {
        if (auto rule = readInhibitRule(each, u"inhibit_rules"_s, ReadFrom::Storage))
            config.inhibitRules.push_back(*std::move(rule));
        else
            reportRoutingProblem(rule.error());
    }
    for (const NotificationTemplate &each : stored.templates)
        config.templates.emplace_back(each.name, each.text);
    config.root = routeTreeOf(stored.policies);
    return config;
}

Result<qint64> NotificationConfigStore::version(OrgId orgId)
{
    return m_database
        .selectOne(u"SELECT MAX(version) FROM alert_config WHERE org_id = ?"_s, {orgId}, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &version) { return version.value_or(0); });
}

Result<NotificationConfigPtr> NotificationConfigStore::find(OrgId orgId)
{
    const auto stored = TRY(document(orgId));
    auto config = std::make_shared<NotificationConfig>(configOf(orgId, stored));
    for (std::size_t point = 0; point < stored.contactPoints.size(); ++point) {
        for (std::size_t i = 0; Integration & integration : config->contactPoints[point].integrations) {
            const StoredIntegration &each = stored.contactPoints[point].integrations[i++];
            if (!each.sealedSettings.isEmpty()) { // fails like a secret whose key is missing
                const Secret settings = TRY(m_secrets.open(placeOfSettings(orgId, each), each.sealedSettings));
                integration.settings = settings.reveal().toStdString();
            }
            for (const auto &[name, encrypted] : each.secrets) {
                auto secret = TRY(open(orgId, integration.uid, name, encrypted));
                integration.secrets.emplace(name, std::move(secret));
            }
        }
    }
    return config;
}

Result<NotificationConfigStore::StoredText> NotificationConfigStore::newest(OrgId orgId)
{
    return m_database.selectOne(u"SELECT version, config FROM alert_config WHERE org_id = ? ORDER BY version DESC LIMIT 1"_s, {orgId},
                                [](const Row &row) { return std::pair(row.integer(0), row.utf8(1)); });
}

Result<NotificationDocument> NotificationConfigStore::document(OrgId orgId)
{
    NotificationDocument document = TRY(newest(orgId).and_then(documentOfStoredText));
    TRY(unseal(orgId, document));
    return document;
}

Result<void> NotificationConfigStore::unseal(OrgId orgId, NotificationDocument &document)
{
    return unsealed(orgId, document).map([](const SealedSettings &) {});
}

Result<NotificationConfigStore::SealedSettings> NotificationConfigStore::unsealed(OrgId orgId, NotificationDocument &document)
{
    SealedSettings known;
    for (StoredContactPoint &point : document.contactPoints) {
        for (StoredIntegration &each : point.integrations) {
            if (each.sealedSettings.isEmpty())
                continue;
            const auto settings = m_secrets.open(placeOfSettings(orgId, each), each.sealedSettings);
            if (!settings && settings.error().code != ErrorCode::Internal)
                return tl::unexpected(settings.error());
            if (!settings)
                continue;
            each.settings = settings->reveal().toStdString();
            known[{each.uid, each.settings}] = std::exchange(each.sealedSettings, {});
        }
    }
    return known;
}

/// Settings that are @p known keep their ciphertext.
Result<void> NotificationConfigStore::seal(OrgId orgId, NotificationDocument &document, const SealedSettings &known)
{
    const SchemaState schema = TRY(SchemaStore(m_database).state());
    if (schema.contracted < firstSealingRelease)
        return {};
    for (StoredContactPoint &point : document.contactPoints) {
        for (StoredIntegration &each : point.integrations) {
            const auto harmless = each.sealedSettings.isEmpty() ? harmlessSettingsOf(each) : std::nullopt;
            if (!harmless)
                continue;
            if (const auto found = known.find({each.uid, each.settings}); found != known.end())
                each.sealedSettings = found->second;
            else
                each.sealedSettings = TRY(m_secrets.seal(placeOfSettings(orgId, each), Secret(QByteArray::fromStdString(each.settings))));
            each.settings = *harmless;
        }
    }
    return {};
}

Result<void> NotificationConfigStore::change(OrgId orgId, const QString &by,
                                             const std::function<Result<void>(NotificationDocument &)> &edit, OnCorruption onCorruption)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        const auto number = TRY(nextAlertChange(m_database, transaction, AlertChange::Config, orgId));
        const auto stored = newest(orgId);
        auto document = stored.and_then(documentOfStoredText);
        const bool isSalvaged = stored && !document && onCorruption == OnCorruption::Salvage;
        if (isSalvaged)
            document = salvagedNotifications((*stored)->second, (*stored)->first);
        if (!document)
            return tl::unexpected(document.error());
        const SealedSettings known = TRY(unsealed(orgId, *document));
        const std::string before = notificationsText(*document);
        const std::string previousPolicies = policyText(document->policies); // stored policies must not block other edits
        const QStringList previousTrees = treeNamesIn(document->policies);
        TRY(edit(*document));
        TRY(checkNewTrees(previousTrees, document->policies));
        const AlertOrigins origins = TRY(AlertOriginStore(m_database).find(orgId));
        followShadowMode(*document, origins);
        arrangeNamedTrees(*document);
        if (auto calm = checkGroupIntervals(document->policies); !calm && policyText(document->policies) != previousPolicies)
            return calm;
        const std::string after = notificationsText(*document);
        if (after == before && !isSalvaged)
            return {};
        if (auto shallow = checkNotificationsDepth(after); !shallow && checkNotificationsDepth(before))
            return shallow;
        TRY(seal(orgId, *document, known));
        TRY(m_database.execute(u"INSERT INTO alert_config (org_id, version, config, updated_at, updated_by) VALUES (?, ?, ?, DBNOW, ?)"_s,
                               {orgId, number, SqlValue::text(notificationsText(*document)), by}));
        TRY(m_database.execute(outdated, {orgId, orgId, qint64{versionsRetention.count()}}));
        return noteAffectedRouting(m_database, before, after);
    });
}

Result<QByteArray> NotificationConfigStore::encrypt(OrgId orgId, const QString &integrationUid, std::string_view setting,
                                                    const Secret &secret)
{
    return m_secrets.seal(placeOf(orgId, integrationUid, setting), secret);
}

Result<Secret> NotificationConfigStore::open(OrgId orgId, const QString &integrationUid, std::string_view setting,
                                             const QByteArray &encrypted)
{
    return m_secrets.open(placeOf(orgId, integrationUid, setting), encrypted);
}

Result<std::map<OrgId, NotificationDocument>> NotificationConfigStore::allDocuments(Database &database)
{
    std::map<OrgId, NotificationDocument> documents;
    TRY(database.forEach(u"SELECT c.org_id, c.version, c.config FROM alert_config c"
                         " WHERE c.version = (SELECT MAX(o.version) FROM alert_config o WHERE o.org_id = c.org_id)"_s,
                         {}, [&](const Row &row) {
                             if (auto document = readNotifications(row.utf8(2), row.integer(1))) // delivery reports an unreadable one
                                 documents.emplace(row.id<OrgId>(0), *std::move(document));
                         }));
    return documents;
}

Result<std::vector<OrgId>> NotificationConfigStore::organisations()
{
    return m_database.select(u"SELECT DISTINCT org_id FROM alert_config ORDER BY org_id"_s, {},
                             [](const Row &row) { return row.id<OrgId>(0); });
}

} // namespace mdash
