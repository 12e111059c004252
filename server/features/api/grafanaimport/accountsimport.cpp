// Organisations, people and service accounts.
#include "features/people/membersstore.h"
#include "features/serviceaccounts/apitokensstore.h"
#include "features/serviceaccounts/importedtoken.h"
#include "features/takeover/takeoversteps.h"
#include "features/takeover/takeoverstore.h"
#include "features/users/firststart.h"
#include "features/users/usersservice.h"
#include "platform/crypto/grafanacrypto.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The one of that name; for Grafana's first, else ours while nobody has made it his own. Unset if there is none.
Result<OrgId> organisationToFill(TakeoverRun &run, const TakenOrganisation &org)
{
    OrganisationsStore store(run.means.database);
    const auto named = store.findByName(org.name);
    if (!named || *named || org.theirId != 1)
        return named.map([](const auto &found) { return found ? found->id : OrgId(); });
    const auto first = store.findByName(mainOrganisationName());
    if (!first || !*first)
        return first.map([](const auto &) { return OrgId(); });
    const OrgId id = (*first)->id;
    return MembersStore(run.means.database).list(id, {.limit = 1}).map([&](const auto &page) { return page.total <= 1 ? id : OrgId(); });
}

/// With some versions of libmariadb, the previous release read the times of a MySQL source as empty, and derived its uids from that.
Result<void> recogniseUidsWithoutTime(TakeoverRun &run)
{
    if (run.source.kind() != DatabaseKind::Mysql)
        return {};
    const auto isImported = [&](const ForeignRow &org, bool withoutTime) {
        run.derivesUidsWithoutTime = withoutTime;
        return TakeoverStore(run.means.database).organisationOf(run.lastingUidOf(org, u"org"_s)).map([](OrgId id) { return id.isSet(); });
    };
    return run.source.all({"org"}).and_then([&](const std::vector<ForeignRow> &organisations) -> Result<void> {
        if (organisations.empty())
            return {};
        return isImported(organisations.front(), false)
            .and_then([&](bool hasTime) { return hasTime ? Result<bool>(false) : isImported(organisations.front(), true); })
            .map([&](bool withoutTime) { run.derivesUidsWithoutTime = withoutTime; });
    });
}

Result<Taken> takeOrganisation(TakeoverRun &run, const ForeignRow &row, TakeoverSubject &subject)
{
    TakeoverStore store(run.means.database);
    const QString origin = run.lastingUidOf(row, u"org"_s);
    TakenOrganisation org{row.integer("id"), subject.name};
    auto id = store.organisationOf(origin);
    org.isFirstImport = id && !id->isSet();
    if (org.isFirstImport)
        id = organisationToFill(run, org);
    if (id && std::ranges::any_of(run.organisations, [&](const auto &each) { return each.second.id == *id; }))
        id = OrgId(); // a dry run finds the first by the name that it would no longer have
    if (id && id->isSet())
        subject.changes.append(u"goes into the organisation %1 here"_s.arg(id->value));
    if (id && org.isFirstImport && run.options.applies)
        id = store.adoptOrganisation(*id, org.name, origin);
    return id.map([&](OrgId ours) {
        org.id = ours.isSet() ? ours : OrgId{-org.theirId};
        run.organisations.emplace(org.theirId, org);
        return org.isFirstImport ? Taken::Added : Taken::Present;
    });
}

class AccountsTakeover
{
public:
    explicit AccountsTakeover(TakeoverRun &run) : m_run(run) {}
    Result<void> takeAll();

private:
    using Roles = std::map<OrgId, OrgRole>;
    Result<void> noteToken(const ForeignRow &row);
    Result<Taken> take(const ForeignRow &row, TakeoverSubject &subject);
    Result<QString> emailOf(const ForeignRow &row, TakeoverSubject &subject);
    Result<UserId> namesakeOf(const User &user);
    Result<void> join(UserId id, const Roles &roles, bool isNamesake);
    Result<UserId> add(const ForeignRow &row, User user, TakeoverSubject &subject);
    Result<Taken> judgeToken(const ForeignRow &token, OrgId orgId);
    Result<void> insertToken(const ForeignRow &token, OrgId orgId, UserId owner);

    TakeoverRun &m_run;
    TakeoverStore m_store{m_run.means.database};
    const qint64 m_now = QDateTime::currentSecsSinceEpoch();
    std::map<qint64, Roles> m_roles; // by their user, as the next
    std::map<qint64, std::vector<ForeignRow>> m_tokens;
    std::set<QString> m_identifiers; // of those that were added
};

/// Both programs give their first administrator the same placeholder address, which identifies nobody.
Result<QString> AccountsTakeover::emailOf(const ForeignRow &row, TakeoverSubject &subject)
{
    const QString email = row.truth("is_service_account") ? QString() : row.text("email");
    if (email.compare("admin@localhost"_L1, Qt::CaseInsensitive) != 0)
        return email;
    return m_store.userCalled(email).and_then([&](UserId owner) {
        return m_store.userCalled(row.text("login")).map([&](UserId namesake) {
            if (!owner.isSet() || owner == namesake)
                return email;
            subject.changes.append(u"has no e-mail address here, since another user has %1"_s.arg(email));
            return QString();
        });
    });
}

/// Who is here under the login of @p user and is taken for him. Fails if his login or address is another's.
Result<UserId> AccountsTakeover::namesakeOf(const User &user)
{
    for (const QString &name : {user.login, user.email}) {
        const auto id = m_store.userCalled(name);
        const auto other = id.and_then([&](UserId owner) { return UsersStore(m_run.means.database).find(owner); });
        if (!other)
            return tl::unexpected(other.error());
        const User ours = other->value_or(User());
        const auto isSame = [](const QString &a, const QString &b) { return a.compare(b, Qt::CaseInsensitive) == 0; };
        const bool isHim = !user.isServiceAccount && !ours.isServiceAccount && isSame(ours.login, user.login) &&
                           (isSame(ours.email, user.email) || (ours.isAdmin && user.isAdmin));
        if (m_identifiers.contains(name.toLower()) || (id->isSet() && !isHim))
            return leftOutBecause(u"%1 is the login or e-mail address of another user here"_s.arg(name));
        if (id->isSet())
            return id;
    }
    return UserId();
}

/// Who came by an earlier import gets no membership again: it may have been ended here.
Result<void> AccountsTakeover::join(UserId id, const Roles &roles, bool isNamesake)
{
    MembersStore members(m_run.means.database);
    for (const auto &each : m_run.organisations) {
        const TakenOrganisation &org = each.second;
        const auto wanted = roles.find(org.id);
        if (wanted == roles.end())
            continue;
        const auto present = members.roleOf(org.id, id);
        if (!present)
            return tl::unexpected(present.error());
        if (!*present && !isNamesake && !org.isFirstImport)
            continue;
        if (auto added = *present ? Result<void>() : m_run.write([&] { return members.add(org.id, id, wanted->second); }); !added)
            return added;
        m_run.members.emplace(org.id, id);
    }
    return {};
}

Result<Taken> AccountsTakeover::judgeToken(const ForeignRow &token, OrgId orgId)
{
    if (token.truth("is_revoked") || (!token.isNull("expires") && token.integer("expires") <= m_now))
        return leftOutBecause(u"it is revoked or has expired"_s);
    if (!isGrafanaHash(token.bytes("key")))
        return leftOutBecause(u"its hash has an unknown form"_s);
    return m_store.hasTokenCalled(orgId, token.text("name")).and_then([](bool isTaken) -> Result<Taken> {
        if (isTaken)
            return leftOutBecause(u"another token here has its name"_s);
        return Taken::Added;
    });
}

Result<void> AccountsTakeover::insertToken(const ForeignRow &token, OrgId orgId, UserId owner)
{
    const qint64 life = token.isNull("expires") ? 0 : std::max<qint64>(1, token.integer("expires") - QDateTime::currentSecsSinceEpoch());
    return ApiTokensStore(m_run.means.database)
        .insert(orgId, owner, token.text("name"), OrgRole::None, importedTokenHash(token.bytes("key")), life)
        .map([](TokenId) {});
}

Result<UserId> AccountsTakeover::add(const ForeignRow &row, User user, TakeoverSubject &subject)
{
    const Roles &roles = m_roles[row.integer("id")];
    const TakenOrganisation *active = m_run.organisation(row.integer("org_id"));
    user.orgId = active && roles.contains(active->id) ? active->id : roles.empty() ? OrgId() : roles.begin()->first;
    if (user.isServiceAccount && roles.size() != 1)
        return leftOutBecause(u"expected it in one organisation, got %1"_s.arg(roles.size()));
    const bool hasPassword = !user.isServiceAccount && isGrafanaHash(row.bytes("password"));
    if (!hasPassword && !user.isServiceAccount)
        subject.changes.append(u"has no password there, as users of LDAP and OAuth: set one, or have it reset by e-mail"_s);
    std::vector<ForeignRow> tokens;
    for (const ForeignRow &token : user.isServiceAccount ? m_tokens[row.integer("id")] : std::vector<ForeignRow>()) {
        const auto verdict = judgeToken(token, user.orgId);
        if (const auto settled = m_run.settle({subject.organisation, u"token"_s, token.text("name")}, verdict); !settled)
            return tl::unexpected(settled.error());
        if (verdict)
            tokens.push_back(token);
    }
    if (!m_run.options.applies)
        return UserId{-row.integer("id")};
    return m_run.means.database.transact([&](Transaction &) {
        auto id =
            m_store.insertAccount(user, hasPassword ? importedPasswordHash(row.bytes("password"), row.bytes("salt")) : QString(), roles);
        for (const ForeignRow &token : tokens)
            id = id.and_then([&](UserId owner) { return insertToken(token, user.orgId, owner).map([&] { return owner; }); });
        return id;
    });
}

Result<Taken> AccountsTakeover::take(const ForeignRow &row, TakeoverSubject &subject)
{
    constexpr qsizetype longestName = 190;
    const bool isAccount = row.truth("is_service_account");
    const auto profile = emailOf(row, subject).and_then([&](const QString &email) {
        return UsersService::checkedProfile({row.text("login"), email, row.text("name").left(longestName)});
    });
    if (!profile)
        return tl::unexpected(profile.error());
    const User user{.id = {},
                    .uid = m_run.lastingUidOf(row, u"user"_s),
                    .login = profile->login,
                    .email = profile->email,
                    .name = profile->name,
                    .isAdmin = !isAccount && row.truth("is_admin"),
                    .isDisabled = row.truth("is_disabled"),
                    .isServiceAccount = isAccount};
    const Roles &roles = m_roles[row.integer("id")];
    auto id = m_store.userWithUid(user.uid);
    const bool isImported = id && id->isSet();
    if (id && !isImported)
        id = namesakeOf(user);
    if (!id)
        return tl::unexpected(id.error());
    if (id->isSet()) {
        if (!isImported)
            m_run.report.notes.push_back({{}, subject.kind, subject.name, false, u"is here already, and keeps password and roles"_s});
        m_run.users[row.integer("id")] = *id;
        return join(*id, roles, !isImported).map([] { return Taken::Present; });
    }
    return add(row, user, subject).map([&](UserId added) {
        m_run.users[row.integer("id")] = added;
        for (const auto &role : roles)
            m_run.members.emplace(role.first, added);
        m_identifiers.insert({user.login.toLower(), user.email.toLower()});
        m_identifiers.erase(QString());
        return Taken::Added;
    });
}

Result<void> AccountsTakeover::noteToken(const ForeignRow &row)
{
    const TakenOrganisation *org = m_run.organisation(row.integer("org_id"));
    if (org && row.integer("service_account_id") <= 0)
        return m_run.settle({org->name, u"token"_s, row.text("name")},
                            leftOutBecause(u"it is an API key without a service account: migrate it to one in Grafana first"_s));
    m_tokens[row.integer("service_account_id")].push_back(row);
    return {};
}

Result<void> AccountsTakeover::takeAll()
{
    const auto noteRole = [&](const ForeignRow &row) {
        if (const TakenOrganisation *org = m_run.organisation(row.integer("org_id")))
            m_roles[row.integer("user_id")][org->id] = parseRole(row.text("role")).value_or(OrgRole::None);
        return Result<void>();
    };
    const auto takeOne = [&](const ForeignRow &row) {
        const bool isAccount = row.truth("is_service_account");
        const TakenOrganisation *org = isAccount ? m_run.organisation(row.integer("org_id")) : nullptr;
        TakeoverSubject subject{org ? org->name : QString(), isAccount ? u"service account"_s : u"user"_s, row.text("login")};
        const auto outcome = take(row, subject);
        return m_run.settle(subject, outcome);
    };
    return m_run.source.forEach({"org_user"}, noteRole)
        .and_then([&] { return m_run.source.forEach({"api_key"}, [&](const ForeignRow &row) { return noteToken(row); }); })
        .and_then([&] { return m_run.source.forEach({"user"}, takeOne); });
}

} // namespace

Result<void> takeOverOrganisations(TakeoverRun &run)
{
    if (auto recognised = recogniseUidsWithoutTime(run); !recognised)
        return recognised;
    return run.source.forEach({"org"}, [&](const ForeignRow &row) {
        TakeoverSubject subject{{}, u"organisation"_s, row.text("name")};
        const auto outcome = takeOrganisation(run, row, subject);
        return run.settle(subject, outcome);
    });
}

Result<void> takeOverAccounts(TakeoverRun &run)
{
    return AccountsTakeover(run).takeAll();
}

} // namespace mdash
