#include "features/alerting/routing/integrationdraft.h"

#include "base/urlcredentials.h"
#include "base/utf8.h"
#include "features/alerting/routing/integrationcheck.h"
#include "features/alerting/routing/integrationtree.h"
#include "features/alerting/routing/integrationview.h"
#include "features/content/slug.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using SettingLeaves = std::map<std::string, std::string>;

QStringList typeNames()
{
    QStringList names;
    for (const IntegrationType &type : integrationTypes())
        names.append(QString::fromUtf8(type.type.data(), static_cast<qsizetype>(type.type.size())));
    return names;
}

void takeSecret(IntegrationDraft &draft, std::string_view name, std::string_view value)
{
    if (value == redacted)
        draft.kept.emplace(name);
    else if (!value.empty())
        draft.secrets.emplace(name, Secret(QByteArray(value.data(), static_cast<qsizetype>(value.size()))));
}

/// @p object without its secrets, which go to @p draft.
std::string takeSettings(IntegrationDraft &draft, const IntegrationType &type, const JsonValue &object)
{
    return changedSettings(type, object, [&](const std::string &name, const JsonValue &value) -> std::optional<std::string> {
        if (!type.isSecret(name) || !(value.isString() || value.isNumber()))
            return value.json();
        takeSecret(draft, name, value.isString() ? std::string(value.string()) : value.json());
        return std::nullopt;
    });
}

tl::unexpected<Error> badIntegration(const StoredIntegration &integration, const QString &problem)
{
    return fail(ErrorCode::InvalidInput, u"invalid object specification: %1 integration: %2"_s.arg(fromUtf8(integration.type), problem));
}

IntegrationSettings settingsOfStored(const StoredIntegration &integration)
{
    return IntegrationSettings({.type = integration.type, .settings = integration.settings});
}

SettingLeaves leavesOfStored(const StoredIntegration &integration)
{
    return settingLeaves(integrationTypeOf(integration.type), integration.settings);
}

/// The proxy settings that are in effect.
std::map<std::string, std::string> proxySettingsOf(const StoredIntegration &integration)
{
    const IntegrationSettings settings = settingsOfStored(integration);
    std::map<std::string, std::string> set;
    for (const IntegrationOption &option : settings.type().options) {
        const std::string text = isProxySetting(option.name) ? settings.text(option.name) : std::string();
        if (!text.empty() && text != "false" && text != "{}")
            set[option.name] = text;
    }
    return set;
}

bool usesSameProxyAndTokenUrl(const StoredIntegration &now, const StoredIntegration &stored)
{
    constexpr std::string_view tokenUrl = "http_config.oauth2.token_url";
    return proxySettingsOf(now) == proxySettingsOf(stored) &&
           settingsOfStored(now).text(tokenUrl) == settingsOfStored(stored).text(tokenUrl);
}

/// Whether requests of @p now, which @p draft becomes, go where those of @p stored went.
bool goesToSamePlace(const IntegrationDraft &draft, const StoredIntegration &now, const StoredIntegration &stored)
{
    constexpr std::string_view addresses[] = {"url", "apiUrl", "api_url", "endpointUrl", "brokerUrl", "kafkaRestProxy", "webhook_url"};
    const IntegrationSettings after = settingsOfStored(now), before = settingsOfStored(stored);
    const bool keepsSecretAddress =
        draft.kept.contains("url") || draft.integration.secrets.contains("url") || !stored.secrets.contains("url");
    return now.type == stored.type && keepsSecretAddress && !draft.secrets.contains("url") &&
           std::ranges::all_of(addresses, [&](std::string_view name) { return after.text(name) == before.text(name); });
}

/// Puts the stored values in the place of those that are sent back as they were shown. Returns their names.
Result<std::set<std::string>> restoreRedactedValues(StoredIntegration &integration, const StoredIntegration *stored)
{
    const IntegrationType &type = integrationTypeOf(integration.type);
    SettingLeaves whole = stored ? leavesOfStored(*stored) : SettingLeaves();
    SettingLeaves shown = stored ? settingLeaves(type, shownSettings(*stored, SettingsView::Export)) : SettingLeaves();
    std::set<std::string> restored;
    std::string lost;
    integration.settings = changedSettings(type, integration.settings, [&](const std::string &name, const JsonValue &value) {
        const std::string json = value.json();
        const IntegrationOption *option = type.option(name);
        if (json.find(redacted) == json.npos || (option && option->isTemplate()) || json == whole[name])
            return json;
        if (json != shown[name])
            lost = name;
        restored.insert(name);
        return whole[name];
    });
    if (!lost.empty())
        return badIntegration(integration, u"%1: expected the credentials in place of [REDACTED]"_s.arg(fromUtf8(lost).left(100)));
    return restored;
}

/// Adds the secrets of @p stored that @p draft keeps. Returns their names.
std::set<std::string> addKeptSecrets(StoredIntegration &integration, const IntegrationDraft &draft, const StoredIntegration &stored)
{
    const SettingLeaves leaves = leavesOfStored(stored);
    std::set<std::string> added;
    for (const std::string &name : secretNamesOf(stored)) {
        if (!draft.kept.contains(name))
            continue;
        if (const auto encrypted = stored.secrets.find(name); encrypted != stored.secrets.end())
            integration.secrets.insert(*encrypted);
        else // an earlier release stored it as an unknown setting
            integration.settings = withSetting(integrationTypeOf(integration.type), integration.settings, name, leaves.at(name));
        added.insert(name);
    }
    return added;
}

/// Takes from @p stored what was hidden from the person who sends @p draft.
Result<void> keepHiddenValues(StoredIntegration &integration, const IntegrationDraft &draft, const StoredIntegration *stored,
                              const IntegrationPermissions &permissions)
{
    const IntegrationType &type = integrationTypeOf(integration.type);
    const bool isAsShown = stored && !permissions.isAdministrator &&
                           leavesOfStored(integration) == settingLeaves(type, shownSettings(*stored, SettingsView::Editor));
    if (isAsShown)
        integration.settings = shownSettings(*stored, SettingsView::Whole);
    auto restored = restoreRedactedValues(integration, stored);
    if (!restored || !stored)
        return restored.map([](const auto &) {});
    std::set<std::string> kept = addKeptSecrets(integration, draft, *stored);
    if (!permissions.isAdministrator)
        std::ranges::copy_if(*restored, std::inserter(kept, kept.end()), std::not_fn(isProxySetting));
    const bool mayKeep =
        usesSameProxyAndTokenUrl(integration, *stored) && (permissions.mayMoveSecrets || goesToSamePlace(draft, integration, *stored));
    if (!kept.empty() && !mayKeep)
        return badIntegration(integration, u"%1: expected it anew, since the address has changed"_s.arg(fromUtf8(*kept.begin())));
    return {};
}

Result<void> checkProxyIsKept(const StoredIntegration &integration, const StoredIntegration *stored)
{
    const auto wanted = proxySettingsOf(integration);
    if (wanted.empty() || (stored && wanted == proxySettingsOf(*stored)))
        return {};
    return fail(ErrorCode::Forbidden, u"%1: only administrators may set a proxy"_s.arg(fromUtf8(wanted.rbegin()->first)));
}

/// Empty if nothing is missing.
QString missingSetting(const StoredIntegration &integration, const IntegrationSettings &settings, bool isChanged)
{
    const auto isGiven = [&](const std::string &name) { return integration.secrets.contains(name) || settings.isSet(name); };
    const std::string oauth2[] = {"http_config.oauth2.token_url", "http_config.oauth2.client_id", "http_config.oauth2.client_secret"};
    const bool hasOAuth2 = isChanged && std::ranges::any_of(oauth2, isGiven);
    for (const IntegrationOption &option : settings.type().options) {
        if ((option.isRequired || (hasOAuth2 && std::ranges::count(oauth2, option.name) > 0)) && !isGiven(option.name))
            return u"%1: expected a value, got none"_s.arg(fromUtf8(option.name));
    }
    if (integration.type == "slack" && !isGiven("url") && !isGiven("token"))
        return u"expected the url of a Slack webhook, or a token and a recipient"_s;
    if (isChanged && integration.type == "slack" && settings.isOn("editInPlace") && !isGiven("token"))
        return u"editInPlace: expected a token, since a webhook cannot edit its messages"_s;
    return {};
}

/// Unless it @p isChanged: what an earlier release accepted must not stand in the way of other changes.
Result<void> checkSettings(const StoredIntegration &integration, const IntegrationDraft &draft, bool isChanged)
{
    Integration checked{.type = integration.type, .settings = integration.settings, .secrets = draft.secrets};
    for (const auto &[name, encrypted] : integration.secrets)
        checked.secrets.try_emplace(name); // kept ones count, though they are not read
    const IntegrationSettings settings(checked);
    if (isChanged && settings.type().options.empty() && !draft.mayHaveAnyType)
        return fail(ErrorCode::InvalidInput, u"invalid object specification: type: expected one of %1, got \"%2\""_s.arg(
                                                 typeNames().join(u", "_s), fromUtf8(integration.type)));
    if (const QString missing = missingSetting(integration, settings, isChanged); !missing.isEmpty())
        return badIntegration(integration, missing);
    if (!isChanged && draft.secrets.empty())
        return {};
    for (const auto &[name, json] : isChanged ? leavesOfStored(integration) : SettingLeaves()) {
        if (settings.type().isGroup(name) && json != "null" && json != R"("")")
            return badIntegration(integration, u"%1: expected an object of names and values"_s.arg(fromUtf8(name)));
    }
    return (isChanged ? checkSettingValues(settings) : Result<void>())
        .and_then([&] { return checkHostIsFixed(settings); })
        .map_error([&](const Error &error) { return badIntegration(integration, error.detail).value(); });
}

void readSecureSettings(IntegrationDraft &draft, const IntegrationType &type, BodyReader &body, bool keepsWhatIsUnsaid)
{
    const JsonValue secure = body.object("secureSettings"), fields = body.object("secureFields");
    for (const auto &[name, value] : secure.members()) {
        if (const auto text = asText(value))
            takeSecret(draft, name, text->toStdString());
        else if (!value.isNull())
            body.note("secureSettings", u"%1: expected a single value, got an object or a list"_s.arg(fromUtf8(name).left(100)));
    }
    const auto keepUnlessSaid = [&](const std::string &name) {
        if (keepsWhatIsUnsaid && !draft.secrets.contains(name) && !secure[name].exists())
            draft.kept.insert(name);
    };
    for (const IntegrationOption &option : type.options) {
        if (option.isSecret && !fields.exists())
            keepUnlessSaid(option.name);
    }
    for (const auto &[name, isSet] : fields.members()) {
        if (asBoolean(isSet).value_or(false))
            keepUnlessSaid(std::string(name));
    }
}

} // namespace

IntegrationDraft readIntegrationDraft(BodyReader &body, bool keepsWhatIsUnsaid)
{
    constexpr std::size_t longestType = 60;
    IntegrationDraft draft;
    StoredIntegration &integration = draft.integration;
    integration.uid = body.text("uid");
    integration.type = body.text("type").toStdString();
    integration.origin = IntegrationOrigin::Created;
    const auto disablesResolved = asBoolean(body.value("disableResolveMessage"));
    integration.tellsResolved = !(disablesResolved ? *disablesResolved : body.boolean("disableResolveMessage"));
    if (!integration.uid.isEmpty()) {
        if (const auto problem = problemWithUid(integration.uid))
            body.note("uid", *problem);
    }
    if (integration.type.empty() || integration.type.size() > longestType) {
        body.refuse("type", u"one of %1"_s.arg(typeNames().join(u", "_s)));
        return draft;
    }
    const IntegrationType &type = integrationTypeOf(integration.type);
    integration.settings = takeSettings(draft, type, body.object("settings"));
    readSecureSettings(draft, type, body, keepsWhatIsUnsaid);
    return draft;
}

Result<void> keepSameSecrets(NotificationConfigStore &store, OrgId orgId, IntegrationDraft &draft, const StoredIntegration *stored)
{
    for (const auto &[name, sealed] : stored ? stored->secrets : std::map<std::string, QByteArray>()) {
        const auto sent = draft.secrets.find(name);
        if (sent == draft.secrets.end())
            continue;
        const auto secret = store.open(orgId, stored->uid, name, sealed);
        if (!secret)
            return tl::unexpected(secret.error());
        if (secret->reveal() != sent->second.reveal())
            continue;
        draft.integration.secrets[name] = sealed;
        draft.secrets.erase(sent);
    }
    return {};
}

Result<void> sealSecrets(NotificationConfigStore &store, OrgId orgId, IntegrationDraft &draft)
{
    for (const auto &[name, secret] : draft.secrets) {
        auto sealed = store.seal(orgId, draft.integration.uid, name, secret);
        if (!sealed)
            return tl::unexpected(sealed.error());
        draft.integration.secrets[name] = *std::move(sealed);
    }
    return {};
}

Result<StoredIntegration> completed(const IntegrationDraft &draft, const StoredIntegration *stored,
                                    const IntegrationPermissions &permissions)
{
    StoredIntegration integration = draft.integration;
    const bool isSameType = stored && stored->type == integration.type;
    integration.isWithheld = integration.isWithheld || (stored && stored->isWithheld);
    integration.origin = isSameType ? stored->origin : integration.origin;
    return keepHiddenValues(integration, draft, stored, permissions)
        .and_then(
            [&] { return permissions.isAdministrator ? Result<void>() : checkProxyIsKept(integration, isSameType ? stored : nullptr); })
        .and_then([&] {
            const bool isChanged = !isSameType || leavesOfStored(integration) != leavesOfStored(*stored);
            if (!isChanged)
                integration.settings = stored->settings;
            return checkSettings(integration, draft, isChanged);
        })
        .map([&] { return integration; });
}

} // namespace mdash
