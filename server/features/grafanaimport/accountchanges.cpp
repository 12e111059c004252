#include "features/grafanaimport/accountchanges.h"

#include "base/try.h"
#include "features/identity/people/membersstore.h"
#include "features/identity/serviceaccounts/apitokensstore.h"
#include "features/identity/serviceaccounts/importedtoken.h"
#include "platform/crypto/grafanacrypto.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString accountStatusKind = u"status"_s, accountRoleKind = u"role"_s, accountTokenKind = u"token"_s;

/// For the results of UsersStore and MembersStore.
template<class Change>
Result<void> keepingAnAdministrator(const Result<Change> &change)
{
    if (change == Change::LastAdministrator)
        return skippedBecause(u"the last administrator is kept"_s);
    return change.map([](Change) {});
}

/// A comparison of the part of a user that @p describe gives.
ImportComparison userComparison(Database &database, ImportRecordId id, const User &theirs, QString (*describe)(const User &))
{
    const auto ours = [&database, describe, userId = theirs.id]() -> Result<ComparedValue> {
        const std::optional<User> user = TRY(UsersStore(database).find(userId));
        return user ? ComparedValue(describe(*user)) : std::nullopt;
    };
    return {.id = std::move(id), .localKey = QString::number(theirs.id.value), .theirs = describe(theirs), .ours = ours};
}

ImportComparison profileComparison(Database &database, const QString &key, const User &theirs)
{
    ImportComparison comparison = userComparison(database, accountRecordId(key), theirs,
                                                 [](const User &user) { return comparedFields({user.login, user.email, user.name}); });
    comparison.update = [&database, theirs]() -> Result<void> {
        const auto stored = TRY(UsersStore(database).find(theirs.id));
        const QString theme = stored.value_or(User()).theme;
        return UsersStore(database).setProfile(theirs.id, {theirs.login, theirs.email, theirs.name, theme}).map([](bool) {});
    };
    return comparison;
}

ImportComparison statusComparison(Database &database, const QString &key, const User &theirs)
{
    ImportComparison comparison = userComparison(database, {{}, accountStatusKind, key}, theirs,
                                                 [](const User &user) { return user.isDisabled ? u"disabled"_s : u"enabled"_s; });
    comparison.update = [&database, theirs] {
        return keepingAnAdministrator(UsersStore(database).setDisabled(theirs.id, theirs.isDisabled));
    };
    comparison.givesAccess = true;
    comparison.revokesAccess = theirs.isDisabled;
    return comparison;
}

ImportComparison administratorComparison(Database &database, const QString &key, const User &theirs)
{
    ImportComparison comparison = userComparison(database, {{}, u"server administrator"_s, key}, theirs,
                                                 [](const User &user) { return QString::number(user.isAdmin); });
    comparison.update = [&database, theirs] { return keepingAnAdministrator(UsersStore(database).setAdmin(theirs.id, theirs.isAdmin)); };
    comparison.givesAccess = true;
    comparison.revokesAccess = !theirs.isAdmin;
    return comparison;
}

/// The first sign-in replaces Grafana's hash, which then counts as a change here.
ImportComparison passwordComparison(Database &database, const SourceAccount &account)
{
    const UserId id = account.user.id;
    return {
        .id = {{}, u"password"_s, account.key},
        .theirs = account.passwordHash,
        .ours = [&database, id] { return UsersStore(database).passwordHashOf(id); },
        .update = [&database, id, hash = account.passwordHash] { return UsersStore(database).setPassword(id, hash, {}).map([](bool) {}); },
        .isComparable = false};
}

ImportComparison roleComparison(Database &database, const ImportRecordId &id, UserId user, std::optional<OrgRole> theirs)
{
    const auto describe = [](std::optional<OrgRole> role) { return role ? ComparedValue(roleName(*role)) : std::nullopt; };
    const auto update = [&database, orgId = id.orgId, user, theirs]() -> Result<void> {
        MembersStore members(database);
        const std::optional<OrgRole> role = TRY(members.roleOf(orgId, user));
        if (!role)
            return theirs ? members.add(orgId, user, *theirs) : Result<void>();
        return keepingAnAdministrator(theirs ? members.setRole(orgId, user, *theirs) : members.remove(orgId, user));
    };
    return {.id = id,
            .presence = Presence::Link,
            .localKey = QString::number(user.value),
            .theirs = describe(theirs),
            .ours = [&database, orgId = id.orgId, user, describe] { return MembersStore(database).roleOf(orgId, user).map(describe); },
            .update = update,
            .givesAccess = true};
}

/// @p theirs is null if the token is no longer valid in Grafana. The token's id tells it from a later one of the same name.
ImportComparison tokenComparison(Database &database, const ImportRecordId &id, UserId owner, const QString &name, const ForeignRow *theirs)
{
    const auto ours = [&database, orgId = id.orgId, owner, name]() -> Result<ComparedValue> {
        const std::vector<ApiToken> tokens = TRY(ApiTokensStore(database).list(orgId, owner, false));
        const auto found = std::ranges::find(tokens, name, &ApiToken::name);
        return found == tokens.end() ? std::nullopt : ComparedValue(QString::number(found->id.value));
    };
    const auto update = [&database, orgId = id.orgId, owner, theirs, ours]() -> Result<void> {
        if (theirs)
            return insertImportedToken(database, *theirs, orgId, owner);
        const ComparedValue stored = TRY(ours());
        const TokenId token{stored.value_or(QString()).toLongLong()};
        return ApiTokensStore(database).remove(orgId, owner, token).map([](bool) {});
    };
    return {.id = id,
            .presence = Presence::Link,
            .localKey = QString::number(owner.value),
            .theirs = theirs ? ComparedValue(u"valid"_s) : std::nullopt,
            .ours = ours,
            .update = update,
            .isComparable = false,
            .givesAccess = true};
}

/// @p presence is that of the account.
Result<void> compareMemberships(GrafanaImportRun &run, const GrafanaImportSubject &subject, const SourceAccount &account, Presence presence)
{
    Database &database = run.deps.database;
    for (const auto &[sourceId, org] : run.organisations) {
        const auto role = account.roles.find(org.id);
        if (role == account.roles.end())
            continue;
        ImportComparison comparison = roleComparison(database, {org.id, accountRoleKind, account.key}, account.user.id, role->second);
        comparison.presence = presence == Presence::Existing ? Presence::Link : presence;
        TRY(run.history.compare({org.name, subject.kind, subject.name}, comparison));
        const ComparedValue stored = TRY(comparison.ours());
        if (stored)
            run.members.emplace(org.id, account.user.id);
    }
    return {};
}

Result<void> compareTokens(GrafanaImportRun &run, const SourceAccount &account, Presence presence)
{
    for (const ForeignRow &token : account.tokens) {
        const ImportedOrganisation *org = run.organisation(token.integer("org_id"));
        const QString key = account.key + u'/' + keyOfSourceRow("api_key", token);
        if (!org || !isGrafanaHash(token.bytes("key"))) {
            run.history.markUnreadable(keyOfSourceRow("api_key", token));
            continue;
        }
        ImportComparison comparison = tokenComparison(run.deps.database, {org->id, accountTokenKind, key}, account.user.id,
                                                      token.text("name"), isSourceTokenValid(token) ? &token : nullptr);
        comparison.presence = presence == Presence::Existing ? Presence::Link : presence;
        comparison.revokesAccess = !comparison.theirs && !run.history.find(comparison.id);
        TRY(run.history.compare({org->name, accountTokenKind, token.text("name")}, comparison));
    }
    return {};
}

} // namespace

bool isSourceTokenValid(const ForeignRow &token)
{
    return !token.boolean("is_revoked") && (token.isNull("expires") || token.integer("expires") > QDateTime::currentSecsSinceEpoch());
}

Result<void> insertImportedToken(Database &database, const ForeignRow &token, OrgId orgId, UserId owner)
{
    const qint64 lifetime =
        token.isNull("expires") ? 0 : std::max<qint64>(1, token.integer("expires") - QDateTime::currentSecsSinceEpoch());
    return ApiTokensStore(database)
        .insert(orgId, owner, token.text("name"), OrgRole::None, importedTokenHash(token.bytes("key")), lifetime)
        .map([](TokenId) {});
}

ImportRecordId accountRecordId(const QString &key)
{
    return {{}, u"profile"_s, key};
}

Result<void> compareAccount(GrafanaImportRun &run, const GrafanaImportSubject &subject, const SourceAccount &account, Presence presence)
{
    Database &database = run.deps.database;
    std::vector comparisons{profileComparison(database, account.key, account.user), statusComparison(database, account.key, account.user),
                            administratorComparison(database, account.key, account.user)};
    if (!account.passwordHash.isEmpty())
        comparisons.push_back(passwordComparison(database, account));
    for (ImportComparison &comparison : comparisons) {
        comparison.presence = presence;
        TRY(run.history.compare(subject, comparison));
        if (run.history.isForeign(accountRecordId(account.key)))
            presence = Presence::Foreign;
    }
    TRY(compareMemberships(run, subject, account, presence));
    return compareTokens(run, account, presence);
}

Result<void> compareDeletedAccounts(GrafanaImportRun &run)
{
    Database &database = run.deps.database;
    const auto userOf = [](const ImportRecord &record) { return UserId{record.localKey.toLongLong()}; };
    TRY(run.forEachDeleted("api_key", accountTokenKind, [&](const ImportedOrganisation &org, const ImportRecord &record) {
        return run.history.compare({org.name, accountTokenKind, record.name},
                                   tokenComparison(database, record.id, userOf(record), record.name, nullptr));
    }));
    for (const ImportRecord &record : run.history.deletedInGrafana({}, accountStatusKind)) {
        run.history.markUnreadable(record.id.key); // a disabled user keeps the memberships
        const auto stored = TRY(UsersStore(database).find(userOf(record)));
        if (stored)
            TRY(run.history.compare({{}, u"deleted user"_s, record.name},
                                    statusComparison(database, record.id.key, {.id = userOf(record), .isDisabled = true})));
    }
    return run.forEachDeleted("org_user", accountRoleKind, [&](const ImportedOrganisation &org, const ImportRecord &record) {
        return run.history.compare({org.name, u"user"_s, record.name}, roleComparison(database, record.id, userOf(record), std::nullopt));
    });
}

} // namespace mdash
