#include "features/signin/administration/ssosettingsroutes.h"

#include "base/try.h"
#include "features/signin/administration/ssosettingschange.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void SsoSettingsWorker::declare(Router &router)
{
    const std::string one = "/api/v1/sso-settings/:provider";
    const Effect changes = Effect::writes({"sso-settings", "provider", one});
    router.add({Method::Get, "/api/v1/sso-settings", Access::to("settings:read"), 0, handler(this, &SsoSettingsWorker::list)});
    router.add({Method::Get, one, Access::to("settings:read"), 0, handler(this, &SsoSettingsWorker::get)});
    router.add({Method::Put, one, Access::to("settings:write"),
                changes.worded(userText("auditAction.changed", u"{actor} changed {object}"_s)), 1_MiB,
                handler(this, &SsoSettingsWorker::put)});
    router.add({Method::Delete, one, Access::to("settings:write"),
                changes.worded(userText("auditAction.revertedConfigurationFile", u"{actor} reverted {object} to the configuration file"_s)),
                1_KiB, handler(this, &SsoSettingsWorker::remove)});
}

Result<QString> SsoSettingsWorker::editable(const QString &provider) const
{
    if (provider != "proxy"_L1 && provider != "jwt"_L1 && !signInKeysOf(m_file, provider).empty())
        return provider;
    return fail(ErrorCode::NotFound,
                userText("signInSettings.unknownProvider", u"the provider \"%1\" cannot be configured here: expected one of %2"_s,
                         provider.left(100), u"github, gitlab, google, azuread, okta, ldap, generic_oauth, generic_oauth_<name>"_s));
}

Result<Response> SsoSettingsWorker::list(const Request &, const Principal &)
{
    const StoredMethods stored = TRY(m_store.all());
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginArray();
        for (const QString &provider : signInProvidersOf(m_file, stored)) {
            if (editable(provider))
                writeSsoSettings(json, m_file, provider, stored);
        }
        json.endArray();
    }));
}

Result<Response> SsoSettingsWorker::get(const Request &request, const Principal &)
{
    const QString provider = TRY(editable(request.param("provider")));
    const StoredMethods stored = TRY(m_store.all());
    return Response::json(jsonBody([&](JsonWriter &json) { writeSsoSettings(json, m_file, provider, stored); }));
}

Result<Response> SsoSettingsWorker::put(const Request &request, const Principal &)
{
    const QString provider = TRY(editable(request.param("provider")));
    const JsonDocument body = TRY(request.json());
    const StoredMethods stored = TRY(m_store.all());
    const std::string settings =
        TRY(checkedSsoSettings(m_file, provider, body.root().member("settings"), storedFieldsOf(stored, provider)));
    TRY(m_store.save(provider, stored.contains(provider) ? stored.at(provider).uid : randomUid(), settings));
    return applied();
}

Result<Response> SsoSettingsWorker::remove(const Request &request, const Principal &)
{
    const QString provider = TRY(editable(request.param("provider")));
    const bool wasStored = TRY(m_store.remove(provider));
    if (!wasStored)
        return fail(ErrorCode::NotFound, userText("signInSettings.notStored", u"no settings are stored for %1"_s, provider));
    return applied();
}

/// The change is committed, so it succeeds even if this node applies it only later.
Response SsoSettingsWorker::applied()
{
    static_cast<void>(m_node.reload(m_database));
    return Response::empty();
}

} // namespace mdash
