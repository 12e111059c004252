#include "features/grafanaimport/linksimport.h"

#include "base/try.h"
#include "features/identity/people/usersstore.h"
#include "platform/crypto/grafanacrypto.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Empty if this server does not have the method.
QString sectionOfImportedMethod(const QString &method)
{
    static const QRegularExpression supported(u"^(?|oauth_(generic_oauth|github|gitlab|google|azuread|okta)|auth(proxy)|(ldap|jwt))$"_s);
    const QRegularExpressionMatch match = supported.match(method);
    return match.hasMatch() ? u"[auth.%1]"_s.arg(match.captured(1)) : QString();
}

} // namespace

Result<void> LinksImporter::read()
{
    std::map<Link, qint64> latestTime;
    TRY(m_run.source.forEach({"user_auth"}, [&](const ForeignRow &row) {
        const QString method = row.text("auth_module");
        const Link link{method.isEmpty() ? u"ldap"_s : method, row.text("auth_id")}; // Grafana shows a row without a module as LDAP
        m_links[row.integer("user_id")].insert(link);
        const qint64 time = row.time("created").value_or(std::nullopt).value_or(0);
        if (qint64 &latest = latestTime.try_emplace(link, time).first->second; time >= latest) {
            latest = time;
            m_latestUser[link] = row.integer("user_id");
        }
        return Result<void>();
    }));
    // A link without a subject can be claimed by e-mail address, so drop it if the user's subject is known.
    for (const auto &[link, user] : m_latestUser) {
        if (!link.second.isEmpty())
            m_links[user].erase({link.first, QString()});
    }
    return {};
}

Result<ImportOutcome> LinksImporter::importLink(const ForeignRow &row, const User &user, const Link &link, const ImportRecordId &id)
{
    static const QRegularExpression validMethod(uR"(\A[\w.-]{1,100}\z)"_s);
    // Grafana disables LDAP users only when the directory no longer has them, and enables them at their next sign-in.
    const LinkedIdentity wanted{link.first, link.second.isEmpty() ? u""_s : link.second, user.id,
                                link.first == "ldap"_L1 && row.boolean("is_disabled") && user.isDisabled};
    if (!validMethod.match(wanted.method).hasMatch())
        return skippedBecause(u"auth_module: expected the name of a sign-in method, got \"%1\""_s.arg(wanted.method.left(100)));
    const auto present = TRY(m_store.ofUser(user.id));
    if (std::ranges::any_of(present, [&](const LinkedIdentity &each) {
            return each.method == wanted.method && (wanted.subject.isEmpty() || each.subject == wanted.subject);
        }))
        return ImportOutcome::Present;
    if (user.isAdmin && !row.boolean("is_admin") && user.uid != m_run.stableUidOf(row, u"user"_s))
        return skippedBecause(u"the existing user of this name is a server administrator, and Grafana's user is not"_s);
    TRY(m_run.history.checkMayAdd(id, {{}, id.kind, user.login}));
    const auto other = TRY(m_store.find(wanted.method, wanted.subject));
    if (other || (!wanted.subject.isEmpty() && m_latestUser[link] != row.integer("id")))
        return skippedBecause(u"its %1 subject belongs to another user"_s.arg(wanted.method));
    TRY(m_run.write([&] { return m_store.link(wanted).map([](bool) {}); }));
    return ImportOutcome::Added;
}

Result<void> LinksImporter::reportPassword(const ForeignRow &row, const User &user, const QStringList &methods)
{
    const auto hash = TRY(UsersStore(m_run.deps.database).passwordHashOf(user.id));
    if (user.id.value < 0 ? !isGrafanaHash(row.bytes("password")) : !hash)
        return {};
    SignInPolicy whenEnabled = *m_run.deps.signInPolicy;
    QStringList sections;
    for (const QString &method : methods) {
        if (const QString section = sectionOfImportedMethod(method); !section.isEmpty()) {
            whenEnabled.methods.try_emplace(method);
            sections.append(section);
        }
    }
    const bool losesPassword = externalAccountOf(whenEnabled, methods, user.login, user.isAdmin).isExternal;
    m_run.report.notes.push_back(
        {{},
         u"user"_s,
         user.login,
         false,
         losesPassword ? u"has a local password, which stops working while %1 is enabled"_s.arg(sections.join(u" or "_s))
                       : u"is linked to %1, and can still sign in with a local password"_s.arg(authLabelsOf(methods).join(u", "_s))});
    return {};
}

Result<void> LinksImporter::importFor(const ForeignRow &row)
{
    const auto imported = m_run.users.find(row.integer("id"));
    if (imported == m_run.users.end() || !hasLinks(row) || row.boolean("is_service_account"))
        return {};
    const auto stored = TRY(UsersStore(m_run.deps.database).find(imported->second)); // a dry run has not stored new users
    const User user = stored.value_or(User{.id = imported->second, .login = row.text("login"), .isAdmin = row.boolean("is_admin")});
    QStringList added;
    for (const Link &link : m_links[row.integer("id")]) {
        const ImportRecordId id{{}, u"sign-in link"_s, keyOfSourceRow("user", row) + u'/' + link.first.left(100)};
        const auto outcome = importLink(row, user, link, id);
        if (outcome)
            TRY(m_run.history.remember(id, user.login));
        TRY(m_run.recordOutcome({{}, u"sign-in link"_s, user.login}, outcome));
        if (outcome == ImportOutcome::Added && !added.contains(link.first))
            added.append(link.first);
    }
    m_addedMethods.insert(added.begin(), added.end());
    return added.isEmpty() ? Result<void>() : reportPassword(row, user, added);
}

void LinksImporter::reportMethods()
{
    for (const QString &method : m_addedMethods) {
        const QString section = sectionOfImportedMethod(method);
        m_run.report.notes.push_back({{},
                                      u"sign-in method"_s,
                                      method,
                                      false,
                                      section.isEmpty()
                                          ? u"is not supported: its users need another method, or a password that an administrator sets"_s
                                          : u"its users sign in through %1, and get no password reset e-mails"_s.arg(section)});
    }
}

} // namespace mdash
