#include "features/alerting/routing/integrationdraft.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "base/urlcredentials.h"
#include "base/urlorigin.h"
#include "base/utf8.h"
#include "features/alerting/integrationtypes/integrationtree.h"
#include "features/alerting/routing/integrationcheck.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/privatesettings.h"
#include "features/dashboards/content/slug.h"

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
        draft.redacted.insert(*draft.kept.emplace(name).first);
    else if (!value.empty())
        draft.secrets.emplace(name, Secret(QByteArray(value.data(), static_cast<qsizetype>(value.size()))));
}

/// Returns @p object without its secrets, which are moved to @p draft.
std::string takeSettings(IntegrationDraft &draft, const IntegrationType &type, const JsonValue &object)
{
    return changedSettings(type, object, [&](const std::string &name, const JsonValue &value) -> std::optional<std::string> {
        if (!type.isSecret(name) || !(value.isString() || value.isNumber()))
            return value.json();
        takeSecret(draft, name, value.isString() ? std::string(value.string()) : value.json());
        return std::nullopt;
    });
}

tl::unexpected<Error> badIntegration(const StoredIntegration &integration, const UserText &problem)
{
    return fail(ErrorCode::InvalidInput,
                userText("routing.invalidIntegration", u"invalid object specification: %1 integration: %2"_s, integration.type, problem));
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

/// An address without a fixed host is returned whole.
std::set<std::string> originsOfAddresses(const IntegrationSettings &settings, const std::string &name)
{
    const std::string text = settings.text(name);
    std::set<std::string> origins;
    for (const std::string &address : settings.type().isAlertmanager ? commaSeparated(text) : std::vector{text})
        origins.insert(originOfUrl(address).empty() ? address : originOfUrl(address));
    return origins;
}

/// Whether @p now, the result of @p draft, sends its requests to the same destination as @p stored.
bool hasSameDestination(const IntegrationDraft &draft, const StoredIntegration &now, const StoredIntegration &stored, bool mayChangePath)
{
    const std::string addresses[] = {"url", "apiUrl", "api_url", "endpointUrl", "brokerUrl", "kafkaRestProxy", "webhook_url"};
    const IntegrationSettings after = settingsOfStored(now), before = settingsOfStored(stored);
    return now.type == stored.type && std::ranges::all_of(addresses, [&](const std::string &name) {
               const bool keepsSecret =
                   draft.kept.contains(name) || draft.integration.secrets.contains(name) || !stored.secrets.contains(name);
               const bool isSame = mayChangePath ? std::ranges::includes(originsOfAddresses(before, name), originsOfAddresses(after, name))
                                                 : after.text(name) == before.text(name);
               return keepsSecret && !draft.secrets.contains(name) && isSame;
           });
}

/// Replaces values that were sent back in redacted form with the stored ones. Returns their names.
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
        const auto known = JsonDocument::parse(whole[name]);
        const auto complete =
            json == shown[name] ? std::optional(whole[name]) : restoredSetting(type, name, value, known ? known->root() : JsonValue());
        if (!complete)
            lost = name;
        restored.insert(name);
        return complete.value_or(json);
    });
    if (!lost.empty())
        return badIntegration(integration, withLabel(fromUtf8(lost).left(100), userText("routing.redactedCredentials",
                                                                                        u"replace [REDACTED] with the credentials"_s)));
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
        else // it has not been encrypted yet
            integration.settings = withSetting(integrationTypeOf(integration.type), integration.settings, name, leaves.at(name));
        added.insert(name);
    }
    return added;
}

/// Copies from @p stored the values that were hidden from the user who sent @p draft.
Result<void> keepHiddenValues(StoredIntegration &integration, const IntegrationDraft &draft, const StoredIntegration *stored,
                              const IntegrationPermissions &permissions)
{
    const IntegrationType &type = integrationTypeOf(integration.type);
    const bool isAsShown = stored && !permissions.isAdministrator &&
                           leavesOfStored(integration) == settingLeaves(type, shownSettings(*stored, SettingsView::Editor));
    if (isAsShown)
        integration.settings = shownSettings(*stored, SettingsView::Whole);
    auto restored = TRY(restoreRedactedValues(integration, stored));
    if (!stored)
        return {};
    const bool mayChangeHost = permissions.mayMoveSecrets && draft.source == IntegrationDraft::Source::Api;
    const bool mayKeep = usesSameProxyAndTokenUrl(integration, *stored) &&
                         (mayChangeHost || hasSameDestination(draft, integration, *stored, permissions.mayMoveSecrets));
    const bool losesSecrets = !mayKeep && draft.source == IntegrationDraft::Source::File;
    std::set<std::string> kept = losesSecrets ? std::set<std::string>() : addKeptSecrets(integration, draft, *stored);
    if (!mayChangeHost)
        std::ranges::copy_if(restored, std::inserter(kept, kept.end()), [&](const std::string &name) {
            return !isProxySetting(name) || !usesSameProxyAndTokenUrl(integration, *stored);
        });
    if (!kept.empty() && !mayKeep)
        return badIntegration(
            integration, withLabel(*kept.begin(), userText("routing.secretRequired", u"re-enter the secret, because the URL changed"_s)));
    return {};
}

Result<void> checkProxyIsKept(const StoredIntegration &integration, const StoredIntegration *stored)
{
    const auto wanted = proxySettingsOf(integration);
    if (wanted.empty() || (stored && wanted == proxySettingsOf(*stored)))
        return {};
    return fail(ErrorCode::Forbidden,
                withLabel(wanted.rbegin()->first, userText("routing.proxyNeedsAdmin", u"only administrators may set a proxy"_s)));
}

/// Empty if nothing is missing.
UserText missingSetting(const IntegrationSettings &settings, bool isChanged)
{
    const auto isGiven = [&](const std::string &name) { return settings.isPresent(name); };
    const std::string oauth2[] = {"http_config.oauth2.token_url", "http_config.oauth2.client_id", "http_config.oauth2.client_secret"};
    const bool hasOAuth2 = isChanged && std::ranges::any_of(oauth2, isGiven);
    for (const IntegrationOption &option : settings.type().options) {
        if ((option.isRequired || (hasOAuth2 && std::ranges::count(oauth2, option.name) > 0)) && !isGiven(option.name))
            return withLabel(option.name, userText("validation.valueMissing", u"expected a value, got none"_s));
    }
    return {};
}

Result<void> checkValuesOfDraft(const StoredIntegration &integration, const IntegrationSettings &settings, bool isChanged,
                                bool hasNewSecrets)
{
    const IntegrationType &type = settings.type();
    for (const auto &[name, json] : isChanged ? leavesOfStored(integration) : SettingLeaves()) {
        if (type.isGroup(name) && !type.option(name) && json != "null" && json != R"("")")
            return fail(ErrorCode::InvalidInput,
                        withLabel(name, userText("validation.notKeyValueObject", u"expected an object of names and values"_s)));
    }
    if (isChanged)
        TRY(checkSettingValues(settings));
    if (type.check)
        TRY(type.check(settings, isChanged));
    return isChanged || hasNewSecrets ? checkHostIsFixed(settings) : Result<void>();
}

/// Unless @p isChanged, only the secrets have changed, and only what depends on them is checked.
Result<void> checkSettings(const StoredIntegration &integration, const IntegrationDraft &draft, bool isChanged)
{
    Integration checked{.type = integration.type, .settings = integration.settings, .secrets = draft.secrets};
    for (const auto &[name, encrypted] : integration.secrets)
        checked.secrets.try_emplace(name); // kept secrets count as set, although they are not decrypted
    const IntegrationSettings settings(checked);
    if (isChanged && settings.type().options.empty() && !draft.mayHaveAnyType)
        return fail(ErrorCode::InvalidInput,
                    userText("routing.unknownIntegrationType", u"invalid object specification: type: expected one of %1, got \"%2\""_s,
                             typeNames().join(u", "_s), integration.type));
    if (const UserText missing = missingSetting(settings, isChanged); !missing.isEmpty())
        return badIntegration(integration, missing);
    // Files and tools only get the warning, so that their other addresses keep getting mail.
    if (isChanged && draft.source == IntegrationDraft::Source::Form && settings.type().isMail()) {
        if (const UserText invalid = settings.ask(&IntegrationType::warning); !invalid.isEmpty())
            return badIntegration(integration, invalid);
    }
    return checkValuesOfDraft(integration, settings, isChanged, !draft.secrets.empty()).map_error([&](const Error &error) {
        return badIntegration(integration, error.detail).value();
    });
}

void readSecureSettings(IntegrationDraft &draft, const IntegrationType &type, BodyReader &body, bool keepsOmittedFields)
{
    const JsonValue secure = body.object("secureSettings"), fields = body.object("secureFields");
    for (const auto &[name, value] : secure.members()) {
        if (const auto text = asText(value))
            takeSecret(draft, name, text->toStdString());
        else if (!value.isNull())
            body.note("secureSettings", withLabel(fromUtf8(name).left(100),
                                                  userText("validation.notScalar", u"expected a single value, got an object or a list"_s)));
    }
    const auto keepUnlessSet = [&](const std::string &name) {
        if (keepsOmittedFields && !draft.secrets.contains(name) && !secure[name].exists())
            draft.kept.insert(name);
    };
    for (const IntegrationOption &option : type.options) {
        if (option.isSecret && !fields.exists())
            keepUnlessSet(option.name);
    }
    for (const auto &[name, isSet] : fields.members()) {
        if (asBoolean(isSet).value_or(false))
            keepUnlessSet(std::string(name));
    }
}

} // namespace

IntegrationDraft readIntegrationDraft(BodyReader &body, bool keepsOmittedFields)
{
    constexpr std::size_t maxTypeLength = 60;
    IntegrationDraft draft;
    StoredIntegration &integration = draft.integration;
    integration.uid = body.text("uid");
    integration.type = body.text("type").toStdString();
    const auto disablesResolved = asBoolean(body.value("disableResolveMessage"));
    integration.sendResolved = !(disablesResolved ? *disablesResolved : body.boolean("disableResolveMessage"));
    if (!integration.uid.isEmpty()) {
        if (const auto problem = problemWithUid(integration.uid))
            body.note("uid", *problem);
    }
    if (integration.type.empty() || integration.type.size() > maxTypeLength) {
        body.refuse("type", userText("expected.oneOf", u"one of %1"_s, typeNames().join(u", "_s)));
        return draft;
    }
    const IntegrationType &type = integrationTypeOf(integration.type);
    integration.settings = takeSettings(draft, type, body.object("settings"));
    readSecureSettings(draft, type, body, keepsOmittedFields);
    return draft;
}

Result<void> keepSameSecrets(NotificationConfigStore &store, OrgId orgId, IntegrationDraft &draft, const StoredIntegration *stored)
{
    for (const auto &[name, encrypted] : stored ? stored->secrets : std::map<std::string, QByteArray>()) {
        const auto sent = draft.secrets.find(name);
        if (sent == draft.secrets.end())
            continue;
        const auto secret = TRY(store.open(orgId, stored->uid, name, encrypted));
        if (secret.reveal() != sent->second.reveal())
            continue;
        draft.integration.secrets[name] = encrypted;
        draft.secrets.erase(sent);
    }
    return {};
}

Result<void> encryptSecrets(NotificationConfigStore &store, OrgId orgId, IntegrationDraft &draft)
{
    for (const auto &[name, secret] : draft.secrets) {
        draft.integration.secrets[name] = TRY(store.encrypt(orgId, draft.integration.uid, name, secret));
    }
    return {};
}

Result<StoredIntegration> completed(const IntegrationDraft &draft, const StoredIntegration *stored,
                                    const IntegrationPermissions &permissions)
{
    StoredIntegration integration = draft.integration;
    const bool isSameType = stored && stored->type == integration.type;
    integration.isShadowed = integration.isShadowed || (stored && stored->isShadowed);
    TRY(keepHiddenValues(integration, draft, stored, permissions));
    if (!permissions.isAdministrator)
        TRY(checkProxyIsKept(integration, isSameType ? stored : nullptr));
    const bool isChanged = !isSameType || leavesOfStored(integration) != leavesOfStored(*stored);
    if (!isChanged) {
        integration.settings = stored->settings;
        integration.sealedSettings = stored->sealedSettings;
    }
    integration.lostSecrets = draft.isOneOfAll && !isChanged ? stored->lostSecrets : draft.redacted;
    for (const std::string &name : secretNamesOf(integration))
        integration.lostSecrets.erase(name);
    // What is stored already must not block other changes.
    if (isChanged || !draft.secrets.empty() || secretNamesOf(integration) != secretNamesOf(*stored))
        TRY(checkSettings(integration, draft, isChanged));
    return integration;
}

StoredIntegration withoutSecretValues(const IntegrationDraft &draft)
{
    StoredIntegration integration = draft.integration;
    std::set<std::string> names = draft.kept;
    for (const auto &[name, secret] : draft.secrets)
        names.insert(name);
    for (const std::string &name : names) {
        if (integrationTypeOf(integration.type).option(name) || draft.secrets.contains(name))
            integration.secrets.try_emplace(name);
    }
    return integration;
}

UserTextList integrationWarnings(const IntegrationDraft &draft)
{
    return integrationWarnings(withoutSecretValues(draft));
}

} // namespace mdash
