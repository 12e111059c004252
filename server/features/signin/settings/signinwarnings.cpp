#include "features/signin/settings/signinwarnings.h"

#include "base/try.h"
#include "features/identity/people/authproxyheaders.h"
#include "features/identity/people/organisationsstore.h"
#include "features/identity/people/usersstore.h"
#include "features/identity/sessions/administratorsstore.h"
#include "features/signin/settings/signinconfiguration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Finding unusableMethodFinding(const MethodSettings &method)
{
    constexpr qsizetype maxLength = 600; // sent in every heartbeat
    const UserText problem = method.problem.size() > maxLength ? UserText(method.problem.left(maxLength)) : method.problem;
    return {u"sign-in-unusable"_s,
            FindingLevel::Yellow,
            u"auth."_s + method.provider,
            {},
            userText("signInSettings.unusable", u"No one can sign in with [auth.%1] (%2)."_s, method.provider, problem),
            userText("signInSettings.unusableAdvice", u"Correct its settings, or disable it."_s)};
}

Finding passwordsStayOnFinding(const QString &key)
{
    return {u"passwords-stay-on"_s,
            FindingLevel::Yellow,
            key,
            {},
            userText("signInSettings.passwordsStayOn",
                     u"Passwords still work despite [auth] %1, because no other way to sign in is usable."_s, key),
            userText("signInSettings.passwordsStayOnAdvice", u"Configure another sign-in method completely, or remove this setting."_s)};
}

Finding noAdministratorFinding(bool canAnyoneSignIn)
{
    return {
        u"no-administrator"_s,
        FindingLevel::Yellow,
        {},
        {},
        canAnyoneSignIn
            ? userText("signInSettings.noAdministrator", u"No server administrator is created at the first start."_s)
            : userText(
                  "signInSettings.noUsers",
                  u"No one can sign in while the database has no users, because neither the first start nor a sign-in method creates any."_s),
        userText("signInSettings.noAdministratorAdvice",
                 u"To create an administrator, run metrics-dashboard-server admin sign-in-code."_s)};
}

Finding anonymousOrgFinding(const QString &name)
{
    return {u"anonymous-org-missing"_s,
            FindingLevel::Yellow,
            u"org_name"_s,
            {},
            userText("signInSettings.anonymousOrgMissing",
                     u"Anonymous visitors must sign in, because the organisation \"%1\" does not exist."_s, name),
            userText("signInSettings.anonymousOrgAdvice", u"Create it, or correct [auth.anonymous] org_name."_s)};
}

Finding linkedAdministratorFinding(const QString &login, const QString &provider)
{
    return {
        u"admin-user-linked"_s,
        FindingLevel::Yellow,
        u"auth."_s + provider,
        {},
        userText("signInSettings.adminUserLinked", u"A user of [auth.%2] can sign in as the local administrator %1."_s, login, provider),
        userText(
            "signInSettings.adminUserLinkedAdvice",
            u"Create another local server administrator, name it in [security] admin_user, and review the old account's permissions."_s)};
}

Finding ignoredProxyHeaderFinding(const QString &entry)
{
    return {u"proxy-header-ignored"_s,
            FindingLevel::Yellow,
            entry.left(100),
            {},
            userText("signInSettings.proxyHeaderIgnored", u"%1 is ignored in [auth.proxy] headers."_s, entry.left(100)),
            userText("signInSettings.proxyHeaderIgnoredAdvice", u"Remove it, or use one of these fields: %1"_s,
                     authProxyFields().join(u", "_s))};
}

} // namespace

SignInAccounts SignInAccounts::assumed(const Settings &file)
{
    const bool isCreated = !file.boolean(u"security"_s, u"disable_initial_admin_creation"_s);
    return {.hasUsers = isCreated, .hasAdministrator = isCreated};
}

Result<SignInAccounts> SignInAccounts::read(const Settings &file, Database &database)
{
    SignInAccounts accounts = assumed(file); // the last administrator cannot be removed
    if (!accounts.hasAdministrator) {
        AdministratorsStore administrators(database);
        accounts.hasUsers = TRY(administrators.hasAnyUser());
        const UserId first = TRY(administrators.first());
        accounts.hasAdministrator = first.isSet();
    }
    if (file.boolean(u"auth.anonymous"_s, u"enabled"_s)) {
        const auto organisation = TRY(OrganisationsStore(database).findByName(file.text(u"auth.anonymous"_s, u"org_name"_s)));
        accounts.hasAnonymousOrg = organisation.has_value();
    }
    const CurrentSignInPolicy policy; // makes the store read the links, with the columns that check-config finds before an upgrade
    const auto administrator = TRY(UsersStore(database, nullptr, &policy).findByIdentifier(file.text(u"security"_s, u"admin_user"_s)));
    if (administrator)
        accounts.administratorMethods = administrator->external.methods;
    return accounts;
}

std::vector<SignInWarning> signInWarningsOf(const Settings &file, const SignInSettings &settings, const SignInAccounts &accounts)
{
    using Level = ConfigNotice::Level;
    std::vector<SignInWarning> warnings;
    bool canAnyoneSignIn = accounts.hasUsers;
    for (const MethodSettings &method : settings.methods) {
        if (method.boolean("enabled") && !method.problem.isEmpty())
            warnings.push_back({Level::Error, unusableMethodFinding(method)});
        if (method.isUsable() && accounts.administratorMethods.contains(method.method()))
            warnings.push_back(
                {Level::LostFunction, linkedAdministratorFinding(file.text(u"security"_s, u"admin_user"_s), method.provider)});
        canAnyoneSignIn |= method.isUsable() && (method.boolean("allow_sign_up") || method.boolean("auto_sign_up"));
    }
    if (const MethodSettings *proxy = settings.usable(u"proxy"_s)) {
        for (const QString &entry : proxy->list("headers")) {
            if (!authProxyFields().contains(entry.section(u':', 0, 0)))
                warnings.push_back({Level::LostFunction, ignoredProxyHeaderFinding(entry)});
        }
    }
    const SignInPolicy policy = signInPolicyOf(file, settings);
    const bool isAnonymousByDesign = file.boolean(u"auth.anonymous"_s, u"enabled"_s) && policy.methods.empty();
    const Level lockOut = isAnonymousByDesign ? Level::Note : Level::Error;
    if (policy.allowsForm && file.boolean(u"auth"_s, u"disable_login_form"_s))
        warnings.push_back({lockOut, passwordsStayOnFinding(u"disable_login_form"_s)});
    if (policy.allowsLocalPasswords && file.boolean(u"auth"_s, u"disable_login"_s))
        warnings.push_back({lockOut, passwordsStayOnFinding(u"disable_login"_s)});
    if (!accounts.hasAdministrator)
        warnings.push_back({canAnyoneSignIn ? Level::Note : lockOut, noAdministratorFinding(canAnyoneSignIn)});
    if (!accounts.hasAnonymousOrg)
        warnings.push_back({Level::LostFunction, anonymousOrgFinding(file.text(u"auth.anonymous"_s, u"org_name"_s))});
    return warnings;
}

} // namespace mdash
