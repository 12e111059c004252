#include "features/alerting/routing/notificationdocument.h"

#include "api/codec/jsonmembers.h"
#include "base/utf8.h"
#include "features/alerting/routing/integrationsettings.h"
#include "features/alerting/routing/notificationmigration.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/routing/timeinterval.h"
#include "platform/cluster/previousrelease.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool usesAlertmanagerIncidentKey(const StoredIntegration &integration)
{
    return integrationTypeOf(integration.type).option(incidentKeySetting) &&
           IntegrationSettings({.type = integration.type, .settings = integration.settings}).usesAlertmanagerIncidentKey();
}

void writeIntegration(JsonWriter &json, const StoredIntegration &integration)
{
    json.beginObject().member("uid", integration.uid).member("type", integration.type).rawMember("settings", integration.settings);
    json.key("secrets").beginObject();
    for (const auto &[name, encrypted] : integration.secrets)
        json.member(name, encrypted.toBase64().toStdString());
    json.endObject().member("tellsResolved", integration.sendResolved).member("provenance", integration.provenance);
    if (!integration.sealedSettings.isEmpty())
        json.member("sealedSettings", integration.sealedSettings.toBase64().toStdString());
    if (integration.isShadowed)
        json.member("withheld", true);
    writeSome(json, "lostSecrets", std::vector(integration.lostSecrets.begin(), integration.lostSecrets.end()), writeValue<std::string>);
    writeSwitchesOfIntegration(json, usesAlertmanagerIncidentKey(integration));
    json.endObject();
}

StoredIntegration readIntegration(const JsonValue &object)
{
    StoredIntegration integration;
    integration.uid = object["uid"].text();
    integration.type = object["type"].string();
    integration.settings = object["settings"].json();
    for (const JsonMember &secret : object["secrets"].members())
        integration.secrets.emplace(secret.key, QByteArray::fromBase64(secret.value.text().toLatin1()));
    integration.sealedSettings = QByteArray::fromBase64(object["sealedSettings"].text().toLatin1());
    integration.sendResolved = object["tellsResolved"].boolean(true);
    integration.provenance = object["provenance"].text();
    integration.isShadowed = object["withheld"].boolean();
    for (const JsonValue &name : object["lostSecrets"].elements())
        integration.lostSecrets.emplace(name.string());
    migrateSwitches(integration, object);
    return integration;
}

void writeStoredMuteTiming(JsonWriter &json, const MuteTiming &muteTiming)
{
    json.beginObject().member("name", muteTiming.name).rawMember("intervals", muteTiming.intervals);
    json.member("provenance", muteTiming.provenance).endObject();
}

MuteTiming readStoredMuteTiming(const JsonValue &object)
{
    return {object["name"].text(), writtenIntervalsOf(object).json(), object["provenance"].text()};
}

/// Has no size limit, and allows more depth than a request, whose parts are stored inside further objects.
Result<JsonDocument> parseStoredNotifications(std::string_view text, std::size_t depth = 256)
{
    return JsonDocument::parse(text, {.bytes = std::max(JsonLimits().bytes, text.size()), .depth = depth});
}

NotificationDocument documentWithoutPolicies(const JsonValue &root, qint64 version)
{
    NotificationDocument document;
    document.version = version;
    for (const JsonValue &point : root["contactPoints"].elements()) {
        StoredContactPoint &added =
            document.contactPoints.emplace_back(StoredContactPoint{point["name"].text(), {}, point["emptied"].boolean()});
        for (const JsonValue &integration : point["integrations"].elements())
            added.integrations.push_back(readIntegration(integration));
    }
    for (const JsonValue &muteTiming : root["muteTimings"].elements())
        document.muteTimings.push_back(readStoredMuteTiming(muteTiming));
    for (const JsonValue &each : root["templates"].elements())
        document.templates.push_back({each["name"].text(), std::string(each["text"].string()), each["provenance"].text()});
    for (const auto &[name, provenance] : root["treeProvenances"].members())
        document.treeProvenances[fromUtf8(name)] = provenance.text();
    document.otherSettings = root["other"].json();
    document.isShadowed = root["withheld"].boolean();
    return document;
}

} // namespace

const QString defaultContactPoint = u"grafana-default-email"_s;
const QString emptyContactPoint = u"empty"_s;

StoredContactPoint *NotificationDocument::contactPoint(const QString &name)
{
    const auto found = std::ranges::find(contactPoints, name, &StoredContactPoint::name);
    return found == contactPoints.end() ? nullptr : &*found;
}

std::pair<StoredContactPoint *, StoredIntegration *> NotificationDocument::integration(const QString &uid)
{
    for (StoredContactPoint &point : contactPoints) {
        const auto found = std::ranges::find(point.integrations, uid, &StoredIntegration::uid);
        if (found != point.integrations.end())
            return {&point, &*found};
    }
    return {nullptr, nullptr};
}

NotificationDocument defaultNotifications()
{
    StoredIntegration mail;
    mail.uid = defaultContactPoint;
    mail.type = "email";
    mail.settings = R"({"addresses":"<example@email.com>"})";
    NotificationDocument document;
    document.contactPoints.push_back({defaultContactPoint, {std::move(mail)}});
    document.policies.receiver = defaultContactPoint;
    document.policies.groupBy = {"grafana_folder", "alertname"};
    return document;
}

bool isPlaceholder(const StoredIntegration &integration)
{
    static const StoredIntegration standard = defaultNotifications().contactPoints.front().integrations.front();
    return integration.type == standard.type && integration.settings == standard.settings;
}

std::string withAlertmanagerIncidentKey(const StoredIntegration &integration)
{
    if (!integrationTypeOf(integration.type).option(incidentKeySetting) || !rawMember(integration.settings, incidentKeySetting).empty())
        return integration.settings;
    return withMembersOfObject(integration.settings, {{incidentKeySetting, R"("alertmanager")"}});
}

std::string notificationsText(const NotificationDocument &document)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().key("contactPoints").beginArray();
    for (const StoredContactPoint &point : document.contactPoints) {
        json.beginObject().member("name", point.name).key("integrations").beginArray();
        for (const StoredIntegration &integration : point.integrations)
            writeIntegration(json, integration);
        json.endArray();
        if (point.isEmptied && point.integrations.empty())
            json.member("emptied", true);
        json.endObject();
    }
    json.endArray().key("policies");
    writeStoredPolicy(json, document.policies);
    json.member("policiesProvenance", document.policiesProvenance).key("muteTimings").beginArray();
    for (const MuteTiming &muteTiming : document.muteTimings)
        writeStoredMuteTiming(json, muteTiming);
    json.endArray().key("templates").beginArray();
    for (const NotificationTemplate &each : document.templates)
        json.beginObject().member("name", each.name).member("text", each.text).member("provenance", each.provenance).endObject();
    json.endArray().rawMember("other", document.otherSettings);
    if (!document.treeProvenances.empty()) {
        json.key("treeProvenances").beginObject();
        for (const auto &[name, provenance] : document.treeProvenances)
            json.member(name.toStdString(), provenance);
        json.endObject();
    }
    if (document.isShadowed)
        json.member("withheld", true);
    json.endObject();
    return text;
}

Result<NotificationDocument> readNotifications(std::string_view text, qint64 version)
{
    const auto parsed = parseStoredNotifications(text);
    auto policies = parsed.and_then([](const JsonDocument &each) { return readStoredPolicy(each.root()["policies"]); });
    if (!policies)
        return fail(ErrorCode::Internal, u"alert_config: version %1 is corrupt: %2"_s.arg(version).arg(policies.error().detail));
    NotificationDocument document = documentWithoutPolicies(parsed->root(), version);
    document.policies = *std::move(policies);
    document.policiesProvenance = parsed->root()["policiesProvenance"].text();
    return document;
}

NotificationDocument salvagedNotifications(std::string_view text, qint64 version)
{
    NotificationDocument standard = defaultNotifications();
    standard.version = version;
    const auto parsed = parseStoredNotifications(text);
    if (!parsed || !parsed->root()["other"].isObject())
        return standard;
    NotificationDocument document = documentWithoutPolicies(parsed->root(), version);
    if (!document.contactPoint(defaultContactPoint) && !document.integration(defaultContactPoint).second)
        document.contactPoints.push_back(std::move(standard.contactPoints.front()));
    document.policies = std::move(standard.policies);
    return document;
}

Result<void> checkNotificationsDepth(std::string_view text)
{
    constexpr std::size_t maxDepth = 120; // responses and exports add levels, and requests are limited to 128
    if (parseStoredNotifications(text, maxDepth))
        return {};
    return fail(
        ErrorCode::InvalidInput,
        userText("routing.nestedTooDeeply",
                 u"the configuration is nested too deeply: at most 55 levels of policies and 110 levels of settings are accepted"_s));
}

} // namespace mdash
