#include "features/alerting/routing/integrationdraft.h"

#include "base/utf8.h"
#include "features/alerting/routing/integrationtypes.h"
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

tl::unexpected<Error> badIntegration(const StoredIntegration &integration, const QString &problem)
{
    return fail(ErrorCode::InvalidInput, u"invalid object specification: %1 integration: %2"_s.arg(fromUtf8(integration.type), problem));
}

/// Where messages go, as far as a setting says it.
std::string addressesIn(const JsonValue &settings)
{
    std::string addresses;
    for (const std::string_view name : {"url", "apiUrl", "api_url", "endpointUrl", "kafkaRestProxy"})
        addresses += std::string(settings[name].string()) + '\n';
    return addresses;
}

Result<void> checkSettings(const StoredIntegration &integration, const IntegrationType &type, const JsonValue &settings)
{
    const auto isGiven = [&](const std::string &name) {
        const JsonValue value = settings[name];
        return integration.secrets.contains(name) || !(value.isNull() || (value.isString() && value.string().empty()));
    };
    for (const IntegrationOption &option : type.options) {
        if (option.isRequired && !isGiven(option.name))
            return badIntegration(integration, u"%1: expected a value, got none"_s.arg(fromUtf8(option.name)));
    }
    if (integration.type == "slack" && !isGiven("url") && !isGiven("token"))
        return badIntegration(integration, u"expected the url of a Slack webhook, or a token and a recipient"_s);
    const QUrl url(settings["url"].text(), QUrl::StrictMode);
    const bool isAddress = url.isValid() && !url.host().isEmpty() && (url.scheme() == "http"_L1 || url.scheme() == "https"_L1);
    if (integration.type == "webhook" && !isAddress)
        return badIntegration(integration,
                              u"url: expected an address such as https://example.org/hook, got \"%1\""_s.arg(settings["url"].text()));
    return {};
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
    settings.beginObject();
    for (const JsonMember &each : body.object("settings").members()) {
        if (isSecretOption(*type, each.key) && each.value.isString())
            takeSecret(draft, each.key, each.value.string());
        else
            settings.rawMember(each.key, each.value.json());
    }
    settings.endObject();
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
    const auto settings = JsonDocument::parse(integration.settings);
    const auto former = JsonDocument::parse(stored ? stored->settings : "{}");
    if (!settings || !former)
        return tl::unexpected(settings ? former.error() : settings.error());
    for (const std::string &name : draft.kept) {
        const auto secret = stored ? stored->secrets.find(name) : std::map<std::string, QByteArray>::const_iterator();
        if (!stored || secret == stored->secrets.end())
            continue;
        if (!mayMoveSecrets && addressesIn(settings->root()) != addressesIn(former->root()))
            return badIntegration(integration, u"%1: expected it anew, since the address has changed"_s.arg(fromUtf8(name)));
        integration.secrets.insert(*secret);
    }
    const IntegrationType *type = findIntegrationType(integration.type);
    return type ? checkSettings(integration, *type, settings->root()).map([&] { return integration; })
                : Result<StoredIntegration>(badIntegration(integration, u"no such type is known"_s));
}

std::string redactedSettings(const StoredIntegration &integration)
{
    std::vector<std::pair<std::string, std::string>> hidden;
    for (const auto &[name, sealed] : integration.secrets)
        hidden.emplace_back(name, '"' + std::string(redacted) + '"');
    return withMembersOfObject(integration.settings, hidden);
}

} // namespace mdash
