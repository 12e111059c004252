// Imports organisations, users and service accounts.
#include "base/try.h"
#include "features/grafanaimport/accountchanges.h"
#include "features/grafanaimport/grafanaimportstore.h"
#include "features/grafanaimport/importsteps.h"
#include "features/grafanaimport/linksimport.h"
#include "features/identity/people/membersstore.h"
#include "features/identity/users/firststart.h"
#include "features/identity/users/usersservice.h"
#include "platform/crypto/grafanacrypto.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Returns the local organisation with the same name. Grafana's first organisation falls back to the local main organisation, if that has
/// its default name and at most one member. Unset if there is no match.
Result<OrgId> organisationToFill(GrafanaImportRun &run, const ImportedOrganisation &org)
{
    OrganisationsStore store(run.deps.database);
    const auto named = store.findByName(org.name);
    if (!named || *named || org.sourceId != 1)
        return named.map([](const auto &found) { return found ? found->id : OrgId(); });
    const auto first = store.findByName(mainOrganisationName());
    if (!first || !*first)
        return first.map([](const auto &) { return OrgId(); });
    const OrgId id = (*first)->id;
    return MembersStore(run.deps.database).list(id, {.limit = 1}).map([&](const auto &page) { return page.total <= 1 ? id : OrgId(); });
}

/// A previous import may have derived its uids from empty timestamps, which some versions of libmariadb returned.
Result<void> recogniseUidsWithoutTime(GrafanaImportRun &run)
{
    if (run.source.kind() != DatabaseKind::Mysql)
        return {};
    const auto isImported = [&](const ForeignRow &org, bool withoutTime) {
        run.derivesUidsWithoutTime = withoutTime;
        return GrafanaImportStore(run.deps.database).organisationOf(run.stableUidOf(org, u"org"_s)).map([](OrgId id) {
            return id.isSet();
        });
    };
    const std::vector<ForeignRow> organisations = TRY(run.source.all({"org"}));
    if (organisations.empty())
        return {};
    return isImported(organisations.front(), false)
        .and_then([&](bool hasTime) { return hasTime ? Result<bool>(false) : isImported(organisations.front(), true); })
        .map([&](bool withoutTime) { run.derivesUidsWithoutTime = withoutTime; });
}

/// Chooses the ids of new organisations. Settings and links refer to Grafana's ids, so these are kept where possible.
struct NewOrganisationIds
{
    std::set<OrgId> used;
    qint64 highest = 0; // here or in Grafana, so that a renumbered organisation does not take the id of another

    OrgId take(qint64 sourceId) { return OrgId{sourceId > 0 && !used.contains(OrgId{sourceId}) ? sourceId : ++highest}; }
};

Result<ImportOutcome> importOrganisation(GrafanaImportRun &run, const ForeignRow &row, NewOrganisationIds &ids,
                                         GrafanaImportSubject &subject)
{
    GrafanaImportStore store(run.deps.database);
    const QString origin = run.stableUidOf(row, u"org"_s);
    ImportedOrganisation org{row.integer("id"), subject.name};
    OrgId id = TRY(store.organisationOf(origin));
    org.isFirstImport = !id.isSet();
    if (org.isFirstImport) {
        TRY(run.history.checkMayAdd({{}, subject.kind, origin}, subject));
        id = TRY(organisationToFill(run, org));
    }
    // A dry run still finds the first organisation by its old name.
    const bool isNew = !id.isSet() || std::ranges::any_of(run.organisations, [&](const auto &each) { return each.second.id == id; });
    if (isNew)
        id = ids.take(org.sourceId);
    else
        subject.changes.append(u"is imported into the organisation %1"_s.arg(id.value));
    if (org.isFirstImport && run.options.applies)
        TRY(store.adoptOrganisation(id, isNew, org.name, origin));
    if (id.value != org.sourceId) {
        const QString advice = u"has another id here, %1 → %2: update auto_assign_org_id, org_mapping, ldap.toml, provisioning and links"_s;
        run.report.notes.push_back({{}, subject.kind, subject.name, false, advice.arg(org.sourceId).arg(id.value)});
    }
    org.id = isNew && !(org.isFirstImport && run.options.applies) ? OrgId{-org.sourceId} : id;
    run.organisations.emplace(org.sourceId, org);
    const ImportOutcome outcome = org.isFirstImport ? ImportOutcome::Added : ImportOutcome::Present;
    const auto ownName = [&]() -> Result<ComparedValue> {
        const auto stored = TRY(OrganisationsStore(run.deps.database).find(org.id));
        return stored.value_or(Organisation()).name;
    };
    TRY(run.history.begin(org.id, org.isFirstImport));
    TRY(run.history.compare(subject, {.id = {{}, subject.kind, origin},
                                      .presence = org.isFirstImport ? Presence::Added : Presence::Link,
                                      .theirs = org.name,
                                      .ours = ownName}));
    return outcome;
}

/// Empty if the user has no password.
QString passwordHashOfSourceRow(const ForeignRow &row)
{
    const bool hasPassword = !row.boolean("is_service_account") && isGrafanaHash(row.bytes("password"));
    return hasPassword ? importedPasswordHash(row.bytes("password"), row.bytes("salt")) : QString();
}

class AccountsImporter
{
public:
    explicit AccountsImporter(GrafanaImportRun &run) : m_run(run) {}
    Result<void> importAll();

private:
    using Roles = std::map<OrgId, OrgRole>;
    Result<void> recordToken(const ForeignRow &row);
    Result<ImportOutcome> take(const ForeignRow &row, GrafanaImportSubject &subject);
    Result<QString> emailOf(const ForeignRow &row, GrafanaImportSubject &subject);
    Result<UserId> duplicateOf(const User &user);
    Result<void> join(UserId id, const Roles &roles, bool hasSameName);
    Result<UserId> add(const ForeignRow &row, User user, GrafanaImportSubject &subject);
    Result<ImportOutcome> validateToken(const ForeignRow &token, OrgId orgId);
    Result<void> keepExisting(const SourceAccount &account, const GrafanaImportSubject &subject);

    GrafanaImportRun &m_run;
    GrafanaImportStore m_store{m_run.deps.database};
    LinksImporter m_links{m_run};
    std::map<qint64, Roles> m_roles; // this and m_tokens: by Grafana's user id
    std::map<qint64, std::vector<ForeignRow>> m_tokens;
    std::set<qint64> m_withUnknownRole;
    std::set<QString> m_identifiers; // of the accounts added so far
};

/// Grafana and this server give their first administrator the same placeholder e-mail address, so it does not identify a user.
Result<QString> AccountsImporter::emailOf(const ForeignRow &row, GrafanaImportSubject &subject)
{
    const QString email = row.boolean("is_service_account") ? QString() : row.text("email");
    if (email.compare("admin@localhost"_L1, Qt::CaseInsensitive) != 0)
        return email;
    UserId owner = TRY(m_store.userNamed(email));
    return m_store.userNamed(row.text("login")).map([&](UserId duplicate) {
        if (!owner.isSet() || owner == duplicate)
            return email;
        subject.changes.append(u"is imported without an e-mail address, because another user has %1"_s.arg(email));
        return QString();
    });
}

/// Returns the local user who has the login of @p user and counts as the same person. Fails if the login or e-mail address belongs to
/// someone else.
Result<UserId> AccountsImporter::duplicateOf(const User &user)
{
    for (const QString &name : {user.login, user.email}) {
        const auto id = TRY(m_store.userNamed(name));
        const auto other = TRY(UsersStore(m_run.deps.database).find(id));
        const User ours = other.value_or(User());
        const auto isSame = [](const QString &a, const QString &b) { return a.compare(b, Qt::CaseInsensitive) == 0; };
        const bool isSameUser = !user.isServiceAccount && !ours.isServiceAccount && isSame(ours.login, user.login) &&
                                (isSame(ours.email, user.email) || (ours.isAdmin && user.isAdmin));
        if (m_identifiers.contains(name.toLower()) || (id.isSet() && !isSameUser))
            return skippedBecause(u"%1 is already the login or e-mail address of another user"_s.arg(name));
        if (id.isSet())
            return id;
    }
    return UserId();
}

/// Does not restore the memberships of a user from an earlier import, because they may have been removed here on purpose.
Result<void> AccountsImporter::join(UserId id, const Roles &roles, bool hasSameName)
{
    MembersStore members(m_run.deps.database);
    for (const auto &each : m_run.organisations) {
        const ImportedOrganisation &org = each.second;
        const auto wanted = roles.find(org.id);
        if (wanted == roles.end())
            continue;
        const auto present = TRY(members.roleOf(org.id, id));
        if (!present && !org.isFirstImport && (!hasSameName || m_run.options.updates))
            continue;
        TRY(present ? Result<void>() : m_run.write([&] { return members.add(org.id, id, wanted->second); }));
        m_run.members.emplace(org.id, id);
    }
    return {};
}

Result<ImportOutcome> AccountsImporter::validateToken(const ForeignRow &token, OrgId orgId)
{
    if (!isSourceTokenValid(token))
        return skippedBecause(u"it is revoked or has expired"_s);
    if (!isGrafanaHash(token.bytes("key")))
        return skippedBecause(u"its hash has an unknown format"_s);
    const bool isTaken = TRY(m_store.hasTokenNamed(orgId, token.text("name")));
    if (isTaken)
        return skippedBecause(u"another token already has its name"_s);
    return ImportOutcome::Added;
}

Result<UserId> AccountsImporter::add(const ForeignRow &row, User user, GrafanaImportSubject &subject)
{
    const Roles &roles = m_roles[row.integer("id")];
    const ImportedOrganisation *active = m_run.organisation(row.integer("org_id"));
    user.orgId = active && roles.contains(active->id) ? active->id : roles.empty() ? OrgId() : roles.begin()->first;
    if (user.isServiceAccount && roles.size() != 1)
        return skippedBecause(u"expected it to belong to one organisation, got %1"_s.arg(roles.size()));
    const QString passwordHash = passwordHashOfSourceRow(row);
    if (passwordHash.isEmpty() && !user.isServiceAccount && !m_links.hasLinks(row))
        subject.changes.append(u"has no password and no sign-in link in Grafana: set a password, or disable the user"_s);
    std::vector<ForeignRow> tokens;
    for (const ForeignRow &token : user.isServiceAccount ? m_tokens[row.integer("id")] : std::vector<ForeignRow>()) {
        const auto result = validateToken(token, user.orgId);
        TRY(m_run.recordOutcome({subject.organisation, u"token"_s, token.text("name")}, result));
        if (result)
            tokens.push_back(token);
    }
    if (!m_run.options.applies)
        return UserId{-row.integer("id")};
    return m_run.deps.database.transact([&](Transaction &) {
        auto id = m_store.insertAccount(user, passwordHash, roles);
        for (const ForeignRow &token : tokens)
            id = id.and_then([&](UserId owner) {
                return insertImportedToken(m_run.deps.database, token, user.orgId, owner).map([&] { return owner; });
            });
        return id;
    });
}

Result<ImportOutcome> AccountsImporter::take(const ForeignRow &row, GrafanaImportSubject &subject)
{
    constexpr qsizetype maxNameLength = 190;
    const bool isAccount = row.boolean("is_service_account");
    const QString email = TRY(emailOf(row, subject));
    const auto profile = TRY(UsersService::checkedProfile({row.text("login"), email, row.text("name").left(maxNameLength)}));
    const User user{.id = {},
                    .uid = m_run.stableUidOf(row, u"user"_s),
                    .login = profile.login,
                    .email = profile.email,
                    .name = profile.name,
                    .isAdmin = !isAccount && row.boolean("is_admin"),
                    .isDisabled = row.boolean("is_disabled"),
                    .isServiceAccount = isAccount};
    const qint64 sourceId = row.integer("id");
    SourceAccount account{keyOfSourceRow("user", row), user, passwordHashOfSourceRow(row), m_roles[sourceId], m_tokens[sourceId]};
    UserId &id = account.user.id;
    id = TRY(m_store.userWithUid(user.uid));
    const bool isImported = id.isSet();
    if (!isImported)
        id = TRY(duplicateOf(user));
    const ImportOutcome outcome = id.isSet() ? ImportOutcome::Present : ImportOutcome::Added;
    if (id.isSet()) {
        TRY(isImported ? Result<void>() : keepExisting(account, subject));
        TRY(join(id, account.roles, !isImported));
    } else {
        TRY(m_run.history.checkMayAdd(accountRecordId(account.key), subject));
        id = TRY(add(row, user, subject));
        for (const auto &role : account.roles)
            m_run.members.emplace(role.first, id);
        m_identifiers.insert({user.login.toLower(), user.email.toLower()});
        m_identifiers.erase(QString());
    }
    m_run.users[sourceId] = id;
    m_run.userKeys[sourceId] = {account.key, user.login};
    if (m_withUnknownRole.contains(sourceId)) {
        m_run.history.markUnreadable(account.key);
        account.roles.clear();
    }
    const ImportRecord *record = m_run.history.find(accountRecordId(account.key));
    const bool isOtherUser = !isImported && outcome == ImportOutcome::Present && (!record || record->localKey.toLongLong() != id.value);
    TRY(compareAccount(m_run, subject, account, isOtherUser ? Presence::Foreign : presenceOf(outcome)));
    return outcome;
}

/// The administrator of a database that this import has created has a password that nobody chose.
Result<void> AccountsImporter::keepExisting(const SourceAccount &account, const GrafanaImportSubject &subject)
{
    const bool takesPassword = m_run.options.takesAdminPassword && account.user.isAdmin && !account.passwordHash.isEmpty();
    m_run.report.notes.push_back({{},
                                  subject.kind,
                                  subject.name,
                                  false,
                                  takesPassword ? u"is the first administrator here, and gets the password from Grafana"_s
                                                : u"already exists, and keeps the current password and roles"_s});
    const auto setPassword = [&] {
        return UsersStore(m_run.deps.database).setPassword(account.user.id, account.passwordHash, {}).map([](bool) {});
    };
    return takesPassword ? m_run.write(setPassword).map([this] { m_run.report.tookAdminPassword = true; }) : Result<void>();
}

Result<void> AccountsImporter::recordToken(const ForeignRow &row)
{
    const ImportedOrganisation *org = m_run.organisation(row.integer("org_id"));
    if (org && row.integer("service_account_id") <= 0)
        return m_run.recordOutcome({org->name, u"token"_s, row.text("name")},
                                   skippedBecause(u"it is an API key without a service account: migrate it to one in Grafana first"_s));
    m_tokens[row.integer("service_account_id")].push_back(row);
    return {};
}

Result<void> AccountsImporter::importAll()
{
    const auto noteRole = [&](const ForeignRow &row) {
        if (const ImportedOrganisation *org = m_run.organisation(row.integer("org_id")))
            m_roles[row.integer("user_id")][org->id] = parseRole(row.text("role")).value_or(OrgRole::None);
        if (!parseRole(row.text("role")))
            m_withUnknownRole.insert(row.integer("user_id"));
        return Result<void>();
    };
    const auto importOne = [&](const ForeignRow &row) {
        const bool isAccount = row.boolean("is_service_account");
        const ImportedOrganisation *org = isAccount ? m_run.organisation(row.integer("org_id")) : nullptr;
        GrafanaImportSubject subject{org ? org->name : QString(), isAccount ? u"service account"_s : u"user"_s, row.text("login")};
        const auto outcome = take(row, subject);
        if (!outcome)
            m_run.history.markUnreadable(keyOfSourceRow("user", row));
        return m_run.recordOutcome(subject, outcome).and_then([&] { return m_links.importFor(row); });
    };
    TRY(m_run.source.forEach({"org_user"}, noteRole));
    TRY(m_run.source.forEach({"api_key"}, [&](const ForeignRow &row) { return recordToken(row); }));
    TRY(m_links.read());
    TRY(m_run.source.forEach({"user"}, importOne));
    m_links.reportMethods();
    return compareDeletedAccounts(m_run);
}

} // namespace

Result<void> importOrganisations(GrafanaImportRun &run)
{
    TRY(recogniseUidsWithoutTime(run));
    const std::vector<ForeignRow> rows = TRY(run.source.all({"org"}));
    if (rows.empty())
        return {};
    const QString origin = run.stableUidOf(rows.front(), u"org"_s);
    TRY(run.history.read(origin));
    const OrgId earlierImport = TRY(GrafanaImportStore(run.deps.database).organisationOf(origin));
    TRY(run.history.begin({}, !earlierImport.isSet()));
    NewOrganisationIds ids;
    ids.used = TRY(GrafanaImportStore(run.deps.database).usedOrganisationIds());
    ids.highest = std::max(ids.used.empty() ? 0 : ids.used.rbegin()->value, rows.back().integer("id"));
    for (const ForeignRow &row : rows) {
        GrafanaImportSubject subject{{}, u"organisation"_s, row.text("name")};
        const auto outcome = importOrganisation(run, row, ids, subject);
        TRY(run.recordOutcome(subject, outcome));
    }
    for (const ImportRecord &record : run.history.deletedInGrafana({}, u"organisation"_s))
        run.report.notes.push_back(
            {{}, record.id.kind, record.name, false, u"removed in Grafana; do the same here by hand"_s, u"grafana"_s});
    return {};
}

Result<void> importAccounts(GrafanaImportRun &run)
{
    return AccountsImporter(run).importAll();
}

} // namespace mdash
