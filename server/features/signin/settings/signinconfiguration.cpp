#include "features/signin/settings/signinconfiguration.h"

#include "base/utf8.h"
#include "features/signin/settings/ldapconfig.h"
#include "features/signin/settings/methodchecks.h"
#include "platform/config/unsupportedsettings.h"
#include <QDir>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

MethodKind kindOfSignInProvider(const QString &provider)
{
    using enum MethodKind;
    static const QMap<QString, MethodKind> kinds{{u"github"_s, GitHub},   {u"gitlab"_s, GitLab}, {u"google"_s, Google},
                                                 {u"azuread"_s, AzureAd}, {u"okta"_s, Okta},     {u"ldap"_s, Ldap},
                                                 {u"proxy"_s, Proxy},     {u"jwt"_s, Jwt}};
    return kinds.value(provider, GenericOAuth);
}

/// An empty stored URL means the file's, as in Grafana. Any other empty value means the default.
void takeSignInValue(MethodSettings &method, const Settings &file, const SettingKey &key, const JsonValue &stored)
{
    QString value = settingTextOf(stored);
    if (stored.isNull() || (value.isEmpty() && key.type == SettingKey::Type::Url)) {
        const auto setting = std::ranges::find(file.all(), file.keys().find(key.section, key.key), &Setting::key);
        value = setting == file.all().end() ? key.defaultValue : setting->value;
        if (setting != file.all().end() && !setting->problem.isEmpty()) {
            method.problem = setting->problem;
            if (key.key == "enabled"_L1)
                value = u"true"_s; // so that the problem is reported
        }
    } else if (value.isEmpty()) {
        value = key.defaultValue;
    }
    if (key.type == SettingKey::Type::Path && !value.isEmpty())
        value = QDir::cleanPath(QDir(file.homePath()).absoluteFilePath(value));
    method.values.insert(key.key, canonicalChoice(key, value));
}

/// The URLs of a public service, such as gitlab.com, do not apply to another installation of it.
void dropPublicServiceUrls(MethodSettings &method, const std::vector<SettingKey> &keys)
{
    const auto isDefault = [&](const QString &name) {
        return std::ranges::any_of(keys,
                                   [&](const SettingKey &key) { return key.key == name && key.defaultValue == method.values.value(name); });
    };
    QStringList names;
    if (!method.text("issuer_url").isEmpty())
        names = {u"auth_url"_s, u"token_url"_s, u"api_url"_s, u"jwk_set_url"_s};
    else if (!isDefault(u"token_url"_s))
        names = {u"jwk_set_url"_s};
    for (const QString &name : names) {
        if (isDefault(name))
            method.values[name].clear();
    }
}

UserText problemOfSignInMethod(const Settings &file, const MethodSettings &method, const std::vector<SettingKey> &keys)
{
    for (const IgnoredSetting &ignored : file.ignored()) {
        if (ignored.section == u"auth."_s + method.provider && resemblesRestriction(ignored))
            return userText("signInSettings.unknownRestriction", u"a restriction would not be enforced (%1)"_s, ignored.warning);
    }
    const auto checked = checkSignInMethod(method, keys);
    return checked ? UserText() : checked.error().detail;
}

/// The file's settings must not take over, because they may admit more users.
void markUndecryptable(MethodSettings &method)
{
    method.isStored = true;
    method.values.insert(u"enabled"_s, u"true"_s);
    method.problem =
        userText("signInSettings.undecryptable", u"the stored settings cannot be decrypted; save them again, or delete them"_s);
}

SignInPolicy::Method policyOfSignInMethod(const MethodSettings &method)
{
    if (method.kind == MethodKind::Ldap) {
        const bool syncs = parseLdapConfig(method).map(&LdapConfig::syncsRoles).value_or(false);
        return {syncs, syncs};
    }
    if (method.kind == MethodKind::Proxy)
        return {}; // the header for the role is optional, and covers only one organisation
    const bool syncs = !method.boolean("skip_org_role_sync");
    return {syncs, syncs && method.boolean("allow_assign_grafana_admin")};
}

} // namespace

std::vector<SettingKey> signInKeysOf(const Settings &file, const QString &provider)
{
    std::vector<SettingKey> keys = file.keys().ofSection(u"auth."_s + provider);
    return std::ranges::all_of(keys, &SettingKey::isLenient) ? keys : std::vector<SettingKey>();
}

QString settingTextOf(const JsonValue &value)
{
    return value.isString() || value.isNull() ? value.text() : fromUtf8(value.json());
}

MethodSettings methodSettingsOf(const Settings &file, const QString &provider, const JsonValue &stored)
{
    const std::vector<SettingKey> keys = signInKeysOf(file, provider);
    MethodSettings method{.kind = kindOfSignInProvider(provider), .provider = provider, .isStored = stored.exists()};
    for (const SettingKey &key : keys)
        takeSignInValue(method, file, key, stored[key.key.toStdString()]);
    if (method.isOAuth())
        dropPublicServiceUrls(method, keys);
    if (stored["config"].exists())
        method.values.insert(u"config"_s, settingTextOf(stored["config"]));
    if (method.kind == MethodKind::Ldap) {
        if (const auto servers = ldapConfigJson(method))
            method.values.insert(u"config"_s, fromUtf8(*servers));
    }
    if (method.problem.isEmpty())
        method.problem = problemOfSignInMethod(file, method, keys);
    return method;
}

QStringList signInProvidersOf(const Settings &file, const StoredMethods &stored)
{
    QStringList providers;
    for (const SettingKey &key : file.keys().all()) {
        if (key.key == "enabled"_L1 && isSignInMethodSection(file.keys(), key.section))
            providers.append(key.section.section(u'.', 1));
    }
    for (const auto &[provider, row] : stored) {
        if (!providers.contains(provider) && !signInKeysOf(file, provider).empty())
            providers.append(provider);
    }
    return providers;
}

JsonValue storedFieldsOf(const StoredMethods &stored, const QString &provider)
{
    const auto row = stored.find(provider);
    return row != stored.end() && row->second.settings ? row->second.settings->root() : JsonValue();
}

SignInSettings signInSettingsOf(const Settings &file, const StoredMethods &stored)
{
    SignInSettings settings;
    for (const QString &provider : signInProvidersOf(file, stored)) {
        const JsonValue fields = storedFieldsOf(stored, provider);
        settings.methods.push_back(methodSettingsOf(file, provider, fields));
        if (stored.contains(provider) && !fields.exists())
            markUndecryptable(settings.methods.back());
    }
    return settings;
}

SignInPolicy signInPolicyOf(const Settings &file, const SignInSettings &settings)
{
    SignInPolicy policy;
    policy.administratorLogin = file.text(u"security"_s, u"admin_user"_s);
    for (const MethodSettings &method : settings.methods) {
        if (method.boolean("enabled"))
            policy.methods[method.method()] = policyOfSignInMethod(method);
    }
    // LDAP users sign in with the form, so LDAP cannot replace it.
    const auto replacesForm = [](const MethodSettings &method) { return method.isUsable() && method.kind != MethodKind::Ldap; };
    policy.allowsForm = !file.boolean(u"auth"_s, u"disable_login_form"_s) || std::ranges::none_of(settings.methods, replacesForm);
    policy.allowsLocalPasswords =
        !file.boolean(u"auth"_s, u"disable_login"_s) || std::ranges::none_of(settings.methods, &MethodSettings::isUsable);
    return policy;
}

} // namespace mdash
