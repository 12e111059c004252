#include "features/identity/people/usersstore.h"

#include "base/try.h"
#include "features/identity/people/openlinksstore.h"
#include "platform/crypto/random.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables userTables{
    {.name = u"user_account"_s,
     .copied = Copied::AfterEvents,
     .audited = {{"service-account"_L1, "id"_L1, "name"_L1}, {"user"_L1, "id"_L1, "login"_L1}},
     .unhashed = {u"last_seen_at"_s},
     .omittedColumns = {u"password_hash"_s}},
    {u"user_identifier"_s, Copied::AfterEvents},
};

namespace {

const QString userColumns = u"SELECT u.id, u.uid, u.login, u.email, u.name, u.theme, u.org_id, u.is_admin, u.is_disabled,"
                            " u.is_service_account, u.help_flags, u.created_at, u.updated_at, u.last_seen_at"_s;

User readUser(const Row &row)
{
    User user{row.id<UserId>(0), row.text(1), row.text(2), row.text(3), row.text(4), row.text(5), row.id<OrgId>(6)};
    user.isAdmin = row.truth(7);
    user.isDisabled = row.truth(8);
    user.isServiceAccount = row.truth(9);
    user.helpFlags = row.integer(10);
    user.createdAt = row.integer(11);
    user.updatedAt = row.integer(12);
    user.lastSeenAt = row.optionalInteger(13);
    return user;
}

/// Ends all sessions of a user but one.
const QString endSessions =
    u"UPDATE user_session SET revoked_at = DBNOW, revoked_why = ? WHERE user_id = ? AND id <> ? AND revoked_at IS NULL"_s;

} // namespace

const QString &UsersStore::selectUsers() const
{
    static const QString plain = userColumns + u" FROM user_account u"_s;
    static const QString withLinks = u"%1, %2 FROM user_account u"_s.arg(userColumns, linkedMethodsSql);
    return m_policy ? withLinks : plain;
}

User UsersStore::userOf(const Row &row) const
{
    User user = readUser(row);
    if (m_policy && !row.isNull(14))
        user.external = externalAccountOf(*m_policy->get(), splitLinkedMethods(row.text(14)), user.login, user.isAdmin);
    return user;
}

Result<std::optional<User>> UsersStore::find(UserId id)
{
    const QString sql = selectUsers() + u" WHERE u.id = ?"_s;
    return m_database.selectOne(sql, {id}, [this](const Row &row) { return userOf(row); });
}

Result<std::optional<User>> UsersStore::findByIdentifier(const QString &loginOrEmail)
{
    return m_database.selectOne(selectUsers() +
                                    u" JOIN user_identifier i ON i.user_id = u.id WHERE i.name = ? AND u.is_service_account = 0"_s,
                                {loginOrEmail.trimmed().toLower()}, [this](const Row &row) { return userOf(row); });
}

Result<std::optional<User>> UsersStore::findByConfirmedName(const QString &loginOrEmail)
{
    return m_database.selectOne(selectUsers() + u" JOIN user_identifier i ON i.user_id = u.id"
                                                " WHERE i.name = ? AND i.replaced_name IS NULL AND u.is_service_account = 0"_s,
                                {loginOrEmail.trimmed().toLower()}, [this](const Row &row) { return userOf(row); });
}

Result<std::vector<UserId>> UsersStore::idsOfConfirmedNames(QStringList names)
{
    for (QString &name : names)
        name = name.trimmed().toLower();
    QHash<QString, UserId> known;
    TRY(selectByKeys(m_database,
                     u"SELECT i.name, u.id FROM user_account u JOIN user_identifier i ON i.user_id = u.id"
                     " WHERE i.replaced_name IS NULL AND u.is_service_account = 0 AND i.name IN %1"_s,
                     {}, keysOf(names), [&](const Row &row) { known.insert(row.text(0), row.id<UserId>(1)); }));
    std::vector<UserId> ids;
    for (const QString &name : names)
        ids.push_back(known.value(name));
    return ids;
}

Result<ListPage<User>> UsersStore::list(const ListFilter &filter)
{
    const NamedList people{.key = u"users"_s,
                           .namesSql = u"SELECT id, login, email, name FROM user_account WHERE is_service_account = 0 ORDER BY login"_s,
                           .namesValues = {},
                           .nameColumns = 3,
                           .rowsSql = selectUsers() + u" WHERE u.id"_s};
    return m_names.page<User>(people, filter, [this](const Row &row) { return userOf(row); });
}

Result<UserId> UsersStore::idOf(const QString &idOrUid)
{
    if (const qint64 number = idOrUid.toLongLong(); number > 0)
        return UserId{number};
    const auto found =
        m_database.selectOne(u"SELECT id FROM user_account WHERE uid = ?"_s, {idOrUid}, [](const Row &row) { return row.id<UserId>(0); });
    if (!found)
        return tl::unexpected(found.error());
    if (!*found)
        return fail(ErrorCode::InvalidInput, userText("validation.invalidId", u"id is invalid"_s));
    return **found;
}

Result<UserId> UsersStore::insert(const NewUser &user)
{
    return m_database.transact([&](Transaction &) { return insertRows(user); });
}

Result<UserId> UsersStore::insertRows(const NewUser &user)
{
    if (user.beforeInsert)
        TRY(user.beforeInsert());
    const auto id = m_database.insert(
        u"INSERT INTO user_account (uid, login, email, name, password_hash, org_id, is_admin, is_disabled,"
        " is_service_account, theme, help_flags, created_at, updated_at) VALUES (?, ?, ?, ?, ?, ?, ?, 0, 0, ?, 0, DBNOW, DBNOW)"_s,
        {randomUid(), user.profile.login, user.profile.email, user.profile.name,
         user.passwordHash.isEmpty() ? std::nullopt : std::optional(user.passwordHash), user.orgId, user.isAdmin, user.profile.theme});
    if (!id)
        return tl::unexpected(id.error());
    const User given{
        .id = UserId{*id}, .login = user.hasChosenLogin ? user.profile.email : user.profile.login, .email = user.profile.email};
    IdentifiersStore identifiers(m_database);
    TRY(identifiers.replace(given, {given.login, given.email}, NameAuthor::Administrator));
    if (user.hasChosenLogin)
        TRY(identifiers.replace(given, user.profile, NameAuthor::Self));
    if (user.orgId.isSet()) {
        const auto member =
            m_database.execute(u"INSERT INTO org_user (org_id, user_id, role, created_at, updated_at) VALUES (?, ?, ?, DBNOW, DBNOW)"_s,
                               {user.orgId, *id, roleName(user.role)});
        if (!member)
            return tl::unexpected(member.error());
    }
    return m_names.recordChange().map([&] { return UserId{*id}; });
}

Result<bool> UsersStore::setProfile(UserId id, const UserProfile &profile, NameAuthor author)
{
    return m_database.transact([&](Transaction &transaction) { return setProfile(transaction, id, profile, author); });
}

Result<bool> UsersStore::setProfile(Transaction &, UserId id, const UserProfile &profile, NameAuthor author)
{
    const auto before = TRY(m_database.selectOne(
        userColumns + u" FROM user_account u WHERE u.id = ? AND u.is_service_account = 0 {forupdate}"_s, {id}, readUser));
    if (!before)
        return false;
    if (before->email.toLower() != profile.email.toLower()) { // the previous mailbox may be lost, or someone else's
        TRY(m_database.execute(u"DELETE FROM password_reset WHERE user_id = ?"_s, {id}));
        TRY(OpenLinksStore(m_database).endInvitationsTo(id));
    }
    TRY(m_database.execute(u"UPDATE user_account SET login = ?, email = ?, name = ?, theme = ?, updated_at = DBNOW WHERE id = ?"_s,
                           {profile.login, profile.email, profile.name, profile.theme, id}));
    TRY(IdentifiersStore(m_database).replace(*before, profile, author));
    return m_names.recordChange().map([] { return true; });
}

Result<bool> UsersStore::setActiveOrg(UserId id, OrgId orgId)
{
    return m_database.execute(u"UPDATE user_account SET org_id = ?, updated_at = DBNOW WHERE id = ?"_s, {orgId, id}).map(anyRow);
}

Result<bool> UsersStore::setHelpFlags(UserId id, qint64 flags)
{
    return m_database.execute(u"UPDATE user_account SET help_flags = ? WHERE id = ?"_s, {flags, id}).map(anyRow);
}

Result<bool> UsersStore::setPassword(UserId id, const QString &hash, SessionId kept)
{
    return m_database.transact([&](Transaction &transaction) { return setPassword(transaction, id, hash, kept); });
}

Result<bool> UsersStore::setPassword(Transaction &transaction, UserId id, const QString &hash, SessionId kept)
{
    const auto changed = m_database.execute(u"UPDATE user_account SET password_hash = ?, updated_at = DBNOW"
                                            " WHERE id = ? AND is_service_account = 0"_s,
                                            {hash, id});
    if (!changed)
        return tl::unexpected(changed.error());
    if (*changed == 0)
        return false;
    return signOut(transaction, id, u"password"_s, kept).map([] { return true; });
}

Result<void> UsersStore::signOut(Transaction &transaction, UserId id, const QString &reason, SessionId kept)
{
    if (const auto ended = m_database.execute(endSessions, {reason, id, kept}); !ended)
        return tl::unexpected(ended.error());
    for (const QString &sql : {u"DELETE FROM password_reset WHERE user_id = ?"_s, u"DELETE FROM sign_in_code WHERE user_id = ?"_s}) {
        if (const auto gone = m_database.execute(sql, {id}); !gone)
            return tl::unexpected(gone.error());
    }
    transaction.publish(u"session"_s, u"user %1"_s.arg(id.value));
    return {};
}

Result<void> UsersStore::replacePasswordHash(UserId id, const QString &old, const QString &hash)
{
    return m_database.execute(u"UPDATE user_account SET password_hash = ? WHERE id = ? AND password_hash = ?"_s, {hash, id, old})
        .map([](qint64) {});
}

Result<std::optional<QString>> UsersStore::passwordHashOf(UserId id)
{
    return m_database
        .selectOne(u"SELECT password_hash FROM user_account WHERE id = ?"_s, {id}, [](const Row &row) { return row.optionalText(0); })
        .map([](const std::optional<std::optional<QString>> &hash) { return hash.value_or(std::nullopt); });
}

Result<std::optional<UsersStore::Change>> UsersStore::wouldNotLeaveAnAdministrator(UserId id)
{
    const auto rows = m_database.select(
        u"SELECT id, is_admin, is_disabled FROM user_account WHERE is_service_account <> 1 AND (is_admin = 1 OR id = ?) {forupdate}"_s,
        {id}, [](const Row &row) { return std::pair(row.id<UserId>(0), row.truth(1) && !row.truth(2)); });
    if (!rows)
        return tl::unexpected(rows.error());
    if (std::ranges::none_of(*rows, [&](const auto &one) { return one.first == id; }))
        return Change::NoUser;
    const bool isAdministrator = std::ranges::any_of(*rows, [&](const auto &one) { return one.first == id && one.second; });
    const bool another = std::ranges::any_of(*rows, [&](const auto &one) { return one.first != id && one.second; });
    return isAdministrator && !another ? std::optional(Change::LastAdministrator) : std::nullopt;
}

Result<UsersStore::Change> UsersStore::setAdmin(UserId id, bool isAdmin)
{
    return m_database.transact([&](Transaction &transaction) { return setAdmin(transaction, id, isAdmin); });
}

Result<UsersStore::Change> UsersStore::setAdmin(Transaction &transaction, UserId id, bool isAdmin)
{
    const auto refused = wouldNotLeaveAnAdministrator(id);
    if (!refused)
        return tl::unexpected(refused.error());
    if (*refused && !(isAdmin && *refused == Change::LastAdministrator))
        return **refused;
    const auto changed = m_database.execute(u"UPDATE user_account SET is_admin = ?, updated_at = DBNOW WHERE id = ?"_s, {isAdmin, id});
    if (!changed)
        return tl::unexpected(changed.error());
    TRY(OpenLinksStore(m_database).endOfAuthor(id));
    transaction.publish(u"permission"_s, u"user %1"_s.arg(id.value));
    return Change::Done;
}

Result<UsersStore::Change> UsersStore::setDisabled(UserId id, bool isDisabled)
{
    return m_database.transact([&](Transaction &transaction) { return setDisabled(transaction, id, isDisabled); });
}

Result<UsersStore::Change> UsersStore::setDisabled(Transaction &transaction, UserId id, bool isDisabled)
{
    const auto refused = wouldNotLeaveAnAdministrator(id);
    if (!refused)
        return tl::unexpected(refused.error());
    if (*refused && !(!isDisabled && *refused == Change::LastAdministrator))
        return **refused;
    const auto changed =
        m_database.execute(u"UPDATE user_account SET is_disabled = ?, updated_at = DBNOW WHERE id = ?"_s, {isDisabled, id});
    if (!changed)
        return tl::unexpected(changed.error());
    TRY(m_database.execute(u"UPDATE user_identity SET disabled_by_sync = 0 WHERE user_id = ?"_s, {id}));
    if (!isDisabled)
        return Change::Done;
    TRY(OpenLinksStore(m_database).endOfAuthor(id));
    TRY(OpenLinksStore(m_database).endInvitationsTo(id));
    if (const auto ended = m_database.execute(endSessions, {u"disabled"_s, id, 0}); !ended)
        return tl::unexpected(ended.error());
    transaction.publish(u"session"_s, u"user %1"_s.arg(id.value));
    return Change::Done;
}

Result<UsersStore::Change> UsersStore::remove(UserId id)
{
    return m_database.transact([&](Transaction &transaction) -> Result<Change> {
        const auto refused = wouldNotLeaveAnAdministrator(id);
        if (!refused)
            return tl::unexpected(refused.error());
        if (*refused)
            return **refused;
        TRY(noteAffected(m_database, "team", ObjectChange::Changed, u"id IN (SELECT team_id FROM team_member WHERE user_id = ?)"_s, {id}));
        TRY(OpenLinksStore(m_database).endInvitationsTo(id));
        for (const QString &table : {u"user_identifier"_s, u"org_user"_s, u"team_member"_s, u"user_session"_s, u"session_notice"_s,
                                     u"password_reset"_s, u"object_grant"_s, u"star"_s, u"preference"_s, u"quota"_s, u"query_history"_s,
                                     u"user_identity"_s, u"identity_conflict"_s, u"identity_group"_s}) {
            if (const auto gone = m_database.execute(u"DELETE FROM %1 WHERE user_id = ?"_s.arg(table), {id}); !gone)
                return tl::unexpected(gone.error());
        }
        if (const auto gone = m_database.execute(u"DELETE FROM user_account WHERE id = ?"_s, {id}); !gone)
            return tl::unexpected(gone.error());
        TRY(OpenLinksStore(m_database).endOfAuthor(id));
        transaction.publish(u"session"_s, u"user %1"_s.arg(id.value));
        return m_names.recordChange().map([] { return Change::Done; });
    });
}

} // namespace mdash
