#include "features/alerting/routing/integrationdraft.h"

#include "base/utf8.h"
#include "features/alerting/routing/integrationsettings.h"
#include "features/content/slug.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isSecretOption(const IntegrationType &type, std::string_view name)
{
    return std::ranges::any_of(type.options, [&](const IntegrationOption &each) { return each.isSecret && each.name == name; });
}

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

/// Writes @p object without its secrets, which go to @p draft. Names of options begin with @p prefix in it.
void takeSettings(IntegrationDraft &draft, const IntegrationType &type, JsonWriter &json, const JsonValue &object,
                  const std::string &prefix)
{
    json.beginObject();
    for (const auto &[key, value] : object.members()) {
        const std::string name = prefix + std::string(key);
        if (isSecretOption(type, name) && (value.isString() || value.isNumber()))
            takeSecret(draft, name, value.isString() ? std::string(value.string()) : value.json());
        else if (value.isObject() && prefix.empty())
            takeSettings(draft, type, json.key(key), value, name + '.');
        else
            json.rawMember(key, value.json());
    }
    json.endObject();
}

tl::unexpected<Error> badIntegration(const StoredIntegration &integration, const QString &problem)
{
    return fail(ErrorCode::InvalidInput, u"invalid object specification: %1 integration: %2"_s.arg(fromUtf8(integration.type), problem));
}

IntegrationSettings settingsOfStored(const StoredIntegration &integration)
{
    return IntegrationSettings({.type = integration.type, .settings = integration.settings});
}

/// Whether messages of @p draft go where those of @p stored went.
bool goesToSamePlace(const IntegrationDraft &draft, const StoredIntegration &stored)
{
    constexpr std::string_view addresses[] = {"url", "apiUrl", "api_url", "endpointUrl", "kafkaRestProxy"};
    const IntegrationSettings now = settingsOfStored(draft.integration), before = settingsOfStored(stored);
    const bool keepsSecretAddress =
        draft.kept.contains("url") || draft.integration.secrets.contains("url") || !stored.secrets.contains("url");
    return draft.integration.type == stored.type && keepsSecretAddress && !draft.secrets.contains("url") &&
           std::ranges::all_of(addresses, [&](std::string_view name) { return now.text(name) == before.text(name); });
}

Result<void> checkSettings(const StoredIntegration &integration, const StoredIntegration *stored)
{
    const IntegrationSettings settings = settingsOfStored(integration);
    const auto isGiven = [&](const std::string &name) { return integration.secrets.contains(name) || settings.isSet(name); };
    if (settings.type().options.empty())
        return badIntegration(integration, u"no such type is known"_s);
    for (const IntegrationOption &option : settings.type().options) {
        if (option.isRequired && !isGiven(option.name))
            return badIntegration(integration, u"%1: expected a value, got none"_s.arg(fromUtf8(option.name)));
    }
    if (integration.type == "slack" && !isGiven("url") && !isGiven("token"))
        return badIntegration(integration, u"expected the url of a Slack webhook, or a token and a recipient"_s);
    if (stored && stored->type == integration.type && stored->settings == integration.settings)
        return {}; // what an earlier release took must not stand in the way of other changes
    if (integration.type == "slack" && settings.isOn("editInPlace") && !isGiven("token"))
        return badIntegration(integration, u"editInPlace: expected a token, since a webhook cannot edit its messages"_s);
    const QString url = fromUtf8(settings.text("url"));
    if (integration.type == "webhook" && !(isWebAddress(settings.text("url")) && QUrl(url, QUrl::StrictMode).isValid()))
        return badIntegration(integration, u"url: expected an address such as https://example.org/hook, got \"%1\""_s.arg(url));
    return checkSettingValues(settings).map_error([&](const Error &error) { return badIntegration(integration, error.detail).value(); });
}

} // namespace

IntegrationDraft readIntegrationDraft(BodyReader &body, bool keepsWhatIsUnsaid)
{
    IntegrationDraft draft;
    StoredIntegration &integration = draft.integration;
    integration.uid = body.text("uid");
    integration.type = body.text("type").toStdString();
    integration.tellsResolved = !body.boolean("disableResolveMessage");
    if (!integration.uid.isEmpty()) {
        if (const auto problem = problemWithUid(integration.uid))
            body.note("uid", *problem);
    }
    const IntegrationType *type = findIntegrationType(integration.type);
    if (!type) {
        body.refuse("type", u"one of %1"_s.arg(typeNames().join(u", "_s)));
        return draft;
    }
    integration.settings.clear();
    JsonWriter settings(integration.settings);
    takeSettings(draft, *type, settings, body.object("settings"), {});
    const JsonValue secure = body.object("secureSettings"), fields = body.object("secureFields");
    for (const JsonMember &each : secure.members())
        takeSecret(draft, each.key, each.value.string());
    for (const IntegrationOption &option : type->options) {
        const bool isSaid = draft.secrets.contains(option.name) || secure[option.name].exists();
        if (keepsWhatIsUnsaid && option.isSecret && !isSaid && (!fields.exists() || fields[option.name].boolean()))
            draft.kept.insert(option.name);
    }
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

Result<StoredIntegration> completed(const IntegrationDraft &draft, const StoredIntegration *stored, bool mayMoveSecrets)
{
    StoredIntegration integration = draft.integration;
    integration.isWithheld = integration.isWithheld || (stored && stored->isWithheld);
    for (const std::string &name : draft.kept) {
        const auto secret = stored ? stored->secrets.find(name) : std::map<std::string, QByteArray>::const_iterator();
        if (!stored || secret == stored->secrets.end())
            continue;
        if (!mayMoveSecrets && !goesToSamePlace(draft, *stored))
            return badIntegration(integration, u"%1: expected it anew, since the address has changed"_s.arg(fromUtf8(name)));
        integration.secrets.insert(*secret);
    }
    return checkSettings(integration, stored).map([&] { return integration; });
}

std::string redactedSettings(const StoredIntegration &integration)
{
    const std::string hidden = '"' + std::string(redacted) + '"';
    std::string settings = integration.settings;
    for (const auto &[name, sealed] : integration.secrets) {
        const std::string outer = name.substr(0, name.find('.'));
        const std::string_view inner = rawMember(settings, outer);
        const std::string value =
            outer == name ? hidden : withMembersOfObject(inner.starts_with('{') ? inner : "{}", {{name.substr(outer.size() + 1), hidden}});
        settings = withMembersOfObject(settings, {{outer, value}});
    }
    return settings;
}

} // namespace mdash
