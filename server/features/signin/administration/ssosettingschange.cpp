#include "features/signin/administration/ssosettingschange.h"

#include "base/try.h"
#include "features/signin/settings/ldapconfig.h"
#include "features/signin/settings/methodchecks.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> refuseFileFromApi(const QString &key)
{
    return invalidSignInSetting(key, userText("signInSettings.fileOnly", u"this path can be set only in the node's configuration"_s));
}

bool hasSameTokenEndpoint(const MethodSettings &next, const MethodSettings &previous)
{
    const QString url = next.text("token_url");
    return url == previous.text("token_url") && (!url.isEmpty() || next.text("issuer_url") == previous.text("issuer_url"));
}

bool hasMicrosoftTokenEndpoint(const MethodSettings &method)
{
    return method.text("token_url").startsWith("https://login.microsoftonline.com/"_L1) && !method.boolean("tls_skip_verify_insecure");
}

/// One request to replace the stored settings of a provider.
class SsoSettingsChange
{
public:
    SsoSettingsChange(const Settings &file, const QString &provider, const JsonValue &stored)
        : m_file(file), m_stored(stored), m_keys(signInKeysOf(file, provider)), m_configured(methodSettingsOf(file, provider)),
          m_current(methodSettingsOf(file, provider, stored))
    {}

    Result<std::string> check(const JsonValue &requested)
    {
        m_fields = TRY(readSsoFields(requested, m_keys, m_current.kind));
        TRY(dropConfiguredPaths());
        TRY(m_current.isOAuth() ? completeOAuth() : completeLdap());
        const MethodSettings next = TRY(result());
        if (next.boolean("enabled") && !next.problem.isEmpty())
            return fail(ErrorCode::InvalidInput, next.problem);
        return ssoDocumentOf(m_fields).map([](const JsonDocument &fields) { return fields.root().json(); });
    }

private:
    [[nodiscard]] Result<MethodSettings> result() const
    {
        return ssoDocumentOf(m_fields).map(
            [&](const JsonDocument &fields) { return methodSettingsOf(m_file, m_current.provider, fields.root()); });
    }

    /// The API can name only a CA file, because nothing of that leaves the node.
    Result<void> dropConfiguredPaths()
    {
        const JsonDocument fields = TRY(ssoDocumentOf(m_fields));
        for (const SettingKey &key : m_keys) {
            if (key.type != SettingKey::Type::Path)
                continue;
            const QString path = fields.root()[key.key.toStdString()].text();
            if (path == m_configured.values.value(key.key) || (path.isEmpty() && !key.defaultValue.isEmpty()))
                m_fields.erase(key.key.toStdString());
            else if (!path.isEmpty() && key.key != "tls_client_ca"_L1)
                return refuseFileFromApi(key.key);
        }
        return {};
    }

    /// A masked or missing secret keeps its value. The file's secret is never copied, so that it can still be rotated there.
    Result<void> keepClientSecret(const MethodSettings &next)
    {
        if (m_fields.contains("client_secret") && next.text("client_secret") != maskedSecret())
            return {};
        if (!m_current.secret("client_secret").isEmpty() && !hasSameTokenEndpoint(next, m_current))
            return invalidSignInSetting(
                u"clientSecret"_s,
                userText("signInSettings.secretAgain", u"enter the secret again, because the token URL or the issuer has changed"_s));
        if (m_stored["client_secret"].exists())
            m_fields["client_secret"] = m_stored["client_secret"].json();
        else if (hasSameTokenEndpoint(next, m_configured))
            m_fields.erase("client_secret");
        else
            m_fields["client_secret"] = R"("")"; // a secret that is added to the file later is not meant for this endpoint
        return {};
    }

    Result<void> completeOAuth()
    {
        const MethodSettings next = TRY(result());
        TRY(requireSignInSetting(next, "client_id"));
        if (next.boolean("skip_org_role_sync") && next.boolean("allow_assign_grafana_admin"))
            return fail(ErrorCode::InvalidInput,
                        userText("signInSettings.adminWithoutSync",
                                 u"allowAssignGrafanaAdmin has no effect with skipOrgRoleSync: turn one of them off"_s));
        if (next.text("client_authentication") == "workload_identity"_L1 && !hasSameTokenEndpoint(next, m_configured) &&
            !hasMicrosoftTokenEndpoint(next))
            return invalidSignInSetting(
                u"tokenUrl"_s,
                userText(
                    "signInSettings.workloadTokenUrl",
                    u"the workload identity is sent only to login.microsoftonline.com, or to the token_url in the node's configuration"_s));
        return keepClientSecret(next);
    }

    Result<void> completeLdap()
    {
        if (!m_fields.contains("config") || m_fields["config"] == noLdapServers) {
            m_fields.erase("config"); // config_file applies
            return {};
        }
        const std::string previous = ldapConfigJson(m_current).value_or(std::string(noLdapServers));
        m_fields["config"] = TRY(restoreLdapSecrets(m_fields["config"], previous, maskedSecret().toStdString()));
        const LdapConfig next = TRY(result().and_then(parseLdapConfig));
        QStringList allowed{QString()};
        const LdapConfig configured = parseLdapConfig(m_configured).value_or(LdapConfig());
        for (const LdapServer &server : configured.servers)
            allowed << server.tls.certificateFile << server.tls.keyFile;
        for (const LdapServer &server : next.servers) {
            if (!allowed.contains(server.tls.certificateFile) || !allowed.contains(server.tls.keyFile))
                return refuseFileFromApi(u"client_cert, client_key"_s);
        }
        return {};
    }

    const Settings &m_file;
    const JsonValue m_stored;
    const std::vector<SettingKey> m_keys;
    const MethodSettings m_configured, m_current; // without and with m_stored
    SsoFields m_fields;
};

} // namespace

Result<std::string> checkedSsoSettings(const Settings &file, const QString &provider, const JsonValue &requested, const JsonValue &stored)
{
    return SsoSettingsChange(file, provider, stored).check(requested);
}

} // namespace mdash
