#include "features/identity/people/externalaccount.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString authLabelOf(const QString &method)
{
    static const std::map<QString, QString> labels{{u"auth.saml"_s, u"SAML"_s},
                                                   {u"authproxy"_s, u"Auth Proxy"_s},
                                                   {u"jwt"_s, u"JWT"_s},
                                                   {u"ldap"_s, u"LDAP"_s},
                                                   {u"oauth_azuread"_s, u"AzureAD"_s},
                                                   {u"oauth_github"_s, u"GitHub"_s},
                                                   {u"oauth_gitlab"_s, u"GitLab"_s},
                                                   {u"oauth_google"_s, u"Google"_s},
                                                   {u"oauth_grafana_com"_s, u"grafana.com"_s},
                                                   {u"oauth_grafananet"_s, u"grafana.com"_s},
                                                   {u"oauth_okta"_s, u"Okta"_s}};
    if (method.startsWith("oauth_generic_oauth"_L1))
        return u"Generic OAuth"_s;
    const auto found = labels.find(method);
    return found == labels.end() ? method : found->second;
}

} // namespace

ExternalAccount externalAccountOf(const SignInPolicy &policy, QStringList methods, const QString &login, bool isServerAdmin)
{
    ExternalAccount account{std::move(methods)};
    const bool keepsPassword = isServerAdmin && policy.isAdministratorLogin(login);
    for (const auto &[name, method] : policy.methods) {
        if (!account.methods.contains(name))
            continue;
        account.isExternal = !keepsPassword;
        account.syncsRoles |= method.syncsRoles;
        account.syncsServerAdmin |= method.syncsServerAdmin;
    }
    return account;
}

QStringList splitLinkedMethods(const QString &column)
{
    if (column.isEmpty())
        return {};
    QStringList methods = column.split(u',');
    methods.sort();
    methods.removeDuplicates();
    return methods;
}

QStringList authLabelsOf(const QStringList &methods)
{
    QStringList labels;
    for (const QString &method : methods) {
        if (const QString label = authLabelOf(method); !labels.contains(label))
            labels.append(label);
    }
    return labels;
}

bool allowsPasswordSignIn(const SignInPolicy &policy)
{
    return policy.allowsForm && policy.allowsLocalPasswords;
}

Result<void> requirePasswordResets(const SignInPolicy &policy, ErrorCode code)
{
    if (allowsPasswordSignIn(policy))
        return {};
    return fail(code,
                userText("passwordReset.disabled", u"Passwords cannot be reset while [auth] %1 is on"_s,
                         policy.allowsForm ? u"disable_login"_s : u"disable_login_form"_s),
                u"password.disabled"_s);
}

UserTextList membershipWarnings(const ExternalAccount &account)
{
    if (!account.syncsRoles)
        return {};
    return {userText(
        "orgs.membershipIsSynced",
        u"A sign-in provider sets this user's organisations. The next sign-in removes this membership unless the provider's mapping grants it."_s)};
}

} // namespace mdash
