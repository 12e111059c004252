#include "features/alerting/routing/integrationview.h"

#include "base/urlcredentials.h"
#include "base/utf8.h"
#include "features/alerting/routing/integrationcheck.h"
#include "features/alerting/routing/integrationsettings.h"
#include "features/alerting/routing/integrationtree.h"
#include "model/principal.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isEmptySetting(std::string_view json)
{
    return json == "null" || json == R"("")" || json == "{}" || json == "[]";
}

/// Includes settings that are read under another name, and settings that request the behaviour that always applies.
bool isKnownSetting(const IntegrationType &type, std::string_view name)
{
    return type.option(name) || (type.type == "telegram" && name == "disable_notification") ||
           (type.type == "googlechat" && name == "hide_version_info");
}

void writeWithoutCredentials(JsonWriter &json, const JsonValue &value, bool isCredential)
{
    if (value.isObject()) {
        json.beginObject();
        for (const auto &[key, member] : value.members())
            writeWithoutCredentials(json.key(key), member, isCredential || isCredentialName(key));
        json.endObject();
    } else if (value.isArray()) {
        json.beginArray();
        for (const JsonValue &element : value.elements())
            writeWithoutCredentials(json, element, isCredential);
        json.endArray();
    } else if (!value.string().empty()) {
        json.value(isCredential ? std::string(redacted) : withoutUrlCredentials(value.string()));
    } else {
        json.raw(value.json());
    }
}

/// Templates are not redacted, because the notification log shows their output anyway.
std::string settingWithoutCredentials(const IntegrationOption *option, const std::string &name, const JsonValue &value)
{
    using enum IntegrationOption::Kind;
    if (option && (option->isTemplate() || option->kind == TemplatePairs))
        return value.json();
    const bool isPairsInText = option && option->kind == Pairs && value.isString();
    std::string text;
    JsonWriter json(text);
    writeWithoutCredentials(json, value, isPairsInText ? hasCredentialPair(settingPairsIn(value)) : !option && isCredentialName(name));
    return text;
}

} // namespace

SettingsView settingsViewOf(const Principal &caller)
{
    return caller.role >= OrgRole::Admin    ? SettingsView::Whole
           : caller.role >= OrgRole::Editor ? SettingsView::Editor
                                            : SettingsView::Reader;
}

std::set<std::string> secretNamesOf(const StoredIntegration &integration)
{
    const IntegrationType &type = integrationTypeOf(integration.type);
    std::set<std::string> names;
    for (const auto &[name, encrypted] : integration.secrets)
        names.insert(name);
    for (const auto &[name, json] : settingLeaves(type, integration.settings)) {
        if (type.isSecret(name) && !isEmptySetting(json))
            names.insert(name);
    }
    return names;
}

std::string shownSettings(const StoredIntegration &integration, SettingsView view)
{
    const IntegrationType &type = integrationTypeOf(integration.type);
    if (view == SettingsView::Editor && !integration.provenance.isEmpty())
        view = SettingsView::Reader;
    return changedSettings(type, integration.settings, [&](const std::string &name, const JsonValue &value) -> std::optional<std::string> {
        if ((type.isSecret(name) && !isEmptySetting(value.json())) || (view == SettingsView::Reader && !isKnownSetting(type, name)))
            return std::nullopt;
        const bool isFull = view == SettingsView::Whole || (view == SettingsView::Editor && !isProxySetting(name));
        return isFull ? value.json() : settingWithoutCredentials(type.option(name), name, value);
    });
}

std::string redactedSettings(const StoredIntegration &integration, SettingsView view)
{
    std::string settings = shownSettings(integration, view);
    for (const std::string &name : secretNamesOf(integration))
        settings = withSetting(integrationTypeOf(integration.type), settings, name, '"' + std::string(redacted) + '"');
    return settings;
}

UserTextList integrationWarnings(const StoredIntegration &integration)
{
    constexpr qsizetype maxWarnings = 20, maxNameLength = 100;
    const IntegrationType &type = integrationTypeOf(integration.type);
    if (!type.isDeliverable)
        return {userText("routing.integrationSendsNothing", u"integrations of type %1 are stored, but send no notifications"_s,
                         integration.type)};
    auto leaves = settingLeaves(type, integration.settings);
    for (const auto &[name, encrypted] : integration.secrets)
        leaves.emplace(name, "true");
    UserTextList warnings;
    const std::string url = IntegrationSettings({.type = integration.type, .settings = integration.settings}).text("url");
    if (type.type == "webhook" && isBareHostName(url))
        warnings.append(userText("routing.webhookWithoutScheme",
                                 u"notifications to this webhook fail, because its URL does not start with http:// or https://"_s));
    if (type.type == "teams" && isTeamsConnectorUrl(url))
        warnings.append(
            userText("routing.teamsConnectorRetired",
                     u"Microsoft has retired Office 365 connectors: replace the URL with one from the Workflows app in Teams"_s));
    for (const auto &[name, json] : leaves) {
        if (!isKnownSetting(type, name) && !isEmptySetting(json) && warnings.size() < maxWarnings)
            warnings.append(userText("routing.unknownIntegrationSetting",
                                     u"%1 integration: the setting \"%2\" is unknown and has no effect"_s, integration.type,
                                     fromUtf8(name).left(maxNameLength)));
    }
    return warnings;
}

} // namespace mdash
