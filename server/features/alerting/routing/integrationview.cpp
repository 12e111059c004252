#include "features/alerting/routing/integrationview.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/urlcredentials.h"
#include "base/utf8.h"
#include "features/alerting/integrationtypes/integrationtree.h"
#include "features/alerting/routing/integrationcheck.h"
#include "features/alerting/routing/integrationsettings.h"
#include "features/alerting/routing/privatesettings.h"
#include "model/principal.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isEmptySetting(std::string_view json)
{
    return json == "null" || json == R"("")" || json == "{}" || json == "[]";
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
std::string settingWithoutCredentials(const IntegrationType &type, const std::string &name, const JsonValue &value)
{
    using enum IntegrationOption::Kind;
    const IntegrationOption *option = type.option(name);
    if (option && (option->isTemplate() || option->kind == TemplatePairs))
        return value.json();
    if (std::string concealed = concealedSetting(type, name, value); concealed != value.json())
        return concealed;
    std::string text;
    JsonWriter json(text);
    writeWithoutCredentials(json, value, !option && isCredentialName(name));
    return text;
}

/// The parts of settings such as `fields` that are not sent, because they are no list of objects or have an unknown name.
std::set<std::string> unusedListMembers(const IntegrationSettings &settings)
{
    std::set<std::string> unused;
    for (const IntegrationOption &option : settings.type().options) {
        if (option.kind != IntegrationOption::Kind::TemplateJson || option.words.empty() || !settings.isSet(option.name))
            continue;
        const auto list = settings.structure(option.name);
        const QStringList known = fromUtf8(option.words).split(u' ');
        if (!list || !list->root().isArray() || !std::ranges::all_of(list->root().elements(), &JsonValue::isObject))
            unused.insert(option.name + "[]");
        for (const JsonValue &element : (list ? list->root() : JsonValue()).elements()) {
            for (const auto &[name, value] : element.members()) {
                if (!known.contains(fromUtf8(name)))
                    unused.insert(option.name + "[]." + std::string(name));
            }
        }
    }
    return unused;
}

/// A save does not check all of this, and checks nothing of an integration that it leaves unchanged.
UserTextList warningsAboutValues(const IntegrationSettings &settings)
{
    const std::string_view type = settings.type().type;
    if (const UserText problem = settingsProblem(settings); !problem.isEmpty())
        return {userText("routing.cannotSend", u"the %1 integration cannot send: %2"_s, type, problem)};
    if (const auto valid = checkSettingValues(settings); !valid)
        return {withLabel(type, valid.error().detail)};
    return {};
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
        if ((type.isSecret(name) && !isEmptySetting(value.json())) || (view == SettingsView::Reader && !type.isKnownSetting(name)))
            return std::nullopt;
        const bool isFull = view == SettingsView::Whole || (view == SettingsView::Editor && !isProxySetting(name));
        return isFull ? value.json() : settingWithoutCredentials(type, name, value);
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
    if (!type.isDeliverable())
        return {userText("routing.integrationSendsNothing", u"integrations of type %1 are stored, but send no notifications"_s,
                         integration.type)};
    if (!integration.sealedSettings.isEmpty())
        return {userText("routing.settingsUnreadable", u"its URLs and headers cannot be decrypted: enter them again"_s)};
    auto leaves = settingLeaves(type, integration.settings);
    Integration checked{.type = integration.type, .settings = integration.settings};
    for (const auto &[name, encrypted] : integration.secrets) {
        leaves.emplace(name, "true");
        checked.secrets.try_emplace(name);
    }
    const IntegrationSettings settings(checked);
    UserTextList warnings = warningsAboutValues(settings);
    for (const std::string &name : integration.lostSecrets)
        warnings.append(userText("routing.secretLost", u"the secret %1 is missing, because it was redacted in the export: enter it again"_s,
                                 fromUtf8(name).left(maxNameLength)));
    if (const UserText own = settings.ask(&IntegrationType::warning); !own.isEmpty())
        warnings.append(own);
    std::set<std::string> unused = unusedListMembers(settings);
    for (const auto &[name, json] : leaves) {
        if (!type.isKnownSetting(name) && !isEmptySetting(json))
            unused.insert(name);
    }
    for (const std::string &name : unused) {
        if (name.ends_with("[]") && type.option(name.substr(0, name.size() - 2)))
            warnings.append(
                withLabel(name, userText("routing.notListOfObjects", u"expected a list of objects; anything else is not sent"_s)));
        else if (warnings.size() < maxWarnings)
            warnings.append(userText("routing.unknownIntegrationSetting",
                                     u"%1 integration: the setting \"%2\" is unknown and has no effect"_s, integration.type,
                                     fromUtf8(name).left(maxNameLength)));
    }
    return warnings;
}

UserText whyNobodyIsNotified(const StoredContactPoint &point)
{
    if (point.integrations.empty())
        return point.isEmptied ? userText("routing.pointEmptied", u"none of its integrations could be read from its file"_s) : UserText();
    static const QStringList fatal{u"routing.integrationSendsNothing"_s, u"routing.cannotSend"_s, u"routing.secretLost"_s};
    UserText reason;
    for (const StoredIntegration &each : point.integrations) {
        const UserTextList warnings = integrationWarnings(each);
        const auto found = std::ranges::find_if(warnings, [](const UserText &warning) { return fatal.contains(warning.id()); });
        if (found == warnings.end() && !isPlaceholder(each))
            return {};
        if (found != warnings.end())
            reason = *found;
    }
    return reason;
}

} // namespace mdash
