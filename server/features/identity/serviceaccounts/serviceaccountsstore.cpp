#include "features/identity/serviceaccounts/serviceaccountsstore.h"

#include "base/try.h"
#include "features/identity/people/identifiersstore.h"
#include "features/identity/people/openlinksstore.h"
#include "platform/crypto/random.h"
#include "platform/storage/affectedobjects.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString accountColumns = u"SELECT u.id, m.org_id, u.uid, u.name, u.login, m.role, u.is_disabled, u.created_at, u.updated_at,"
                               " (SELECT COUNT(*) FROM api_token t WHERE t.service_account_id = u.id),"
                               " (SELECT MIN(t.expires_at) FROM api_token t WHERE t.service_account_id = u.id)"_s;
const QString accounts = u" FROM org_user m JOIN user_account u ON u.id = m.user_id WHERE m.org_id = ? AND u.is_service_account = 1"_s;

ServiceAccount readAccount(const Row &row)
{
    ServiceAccount account{row.id<UserId>(0), row.id<OrgId>(1), row.text(2), row.text(3), row.text(4)};
    account.role = parseRole(row.text(5)).value_or(OrgRole::None);
    account.isDisabled = row.truth(6);
    account.createdAt = row.integer(7);
    account.updatedAt = row.integer(8);
    account.tokens = row.integer(9);
    account.firstExpiry = row.optionalInteger(10);
    return account;
}

/// Conditions on `user_account u`; appends their values.
QString matchingAccounts(const ServiceAccountsStore::Filter &filter, SqlValues &values)
{
    QString sql;
    if (filter.disabledOnly)
        sql += u" AND u.is_disabled = 1"_s;
    if (filter.withExpiredTokensOnly)
        sql += u" AND EXISTS (SELECT 1 FROM api_token e WHERE e.service_account_id = u.id AND e.expires_at < DBNOW)"_s;
    if (filter.givenTo.isSet()) {
        sql += u" AND EXISTS (SELECT 1 FROM object_grant g LEFT JOIN team_member t ON t.team_id = g.team_id AND t.user_id = ?"
               " WHERE g.org_id = u.org_id AND g.kind = 'account' AND g.object_id = u.id AND (g.user_id = ? OR t.user_id IS NOT NULL))"_s;
        values.emplace_back(filter.givenTo);
        values.emplace_back(filter.givenTo);
    }
    return sql;
}

} // namespace

Result<std::optional<ServiceAccount>> ServiceAccountsStore::find(OrgId orgId, UserId id)
{
    return m_database.selectOne(accountColumns + accounts + u" AND u.id = ?"_s, {orgId, id}, readAccount);
}

Result<ListPage<ServiceAccount>> ServiceAccountsStore::list(OrgId orgId, const Filter &filter)
{
    SqlValues values{orgId};
    const QString where = matchingAccounts(filter, values);
    const NamedList matching{
        .key = where.isEmpty() ? u"accounts %1"_s.arg(orgId.value) : QString(),
        .namesSql = u"SELECT u.id, u.name, u.login FROM user_account u WHERE u.org_id = ? AND u.is_service_account = 1%1"
                    " ORDER BY u.name, u.id"_s.arg(where),
        .namesValues = values,
        .nameColumns = 2,
        .rowsSql = accountColumns + u" FROM org_user m JOIN user_account u ON u.id = m.user_id WHERE m.org_id = ? AND m.user_id"_s,
        .rowsValues = {orgId}};
    return m_names.page<ServiceAccount>(matching, {filter.query, filter.offset, filter.limit}, readAccount);
}

Result<UserId> ServiceAccountsStore::idOf(OrgId orgId, const QString &idOrUid)
{
    if (const qint64 number = idOrUid.toLongLong(); number > 0)
        return UserId{number};
    return m_database.selectOne(accountColumns + accounts + u" AND u.uid = ?"_s, {orgId, idOrUid}, readAccount)
        .and_then([](const std::optional<ServiceAccount> &account) -> Result<UserId> {
            if (!account)
                return fail(ErrorCode::InvalidInput, userText("validation.invalidId", u"id is invalid"_s));
            return account->id;
        });
}

Result<QStringList> ServiceAccountsStore::teamsOf(OrgId orgId, UserId id)
{
    return m_database
        .select(u"SELECT t.name FROM team t JOIN team_member m ON m.team_id = t.id WHERE m.org_id = ? AND m.user_id = ? ORDER BY t.name"_s,
                {orgId, id}, [](const Row &row) { return row.text(0); })
        .map([](const std::vector<QString> &names) { return QStringList(names.begin(), names.end()); });
}

Result<UserId> ServiceAccountsStore::insert(OrgId orgId, const QString &name, const QString &login, OrgRole role, bool isDisabled)
{
    return m_database.transact([&](Transaction &) -> Result<UserId> {
        const auto id = m_database.insert(
            u"INSERT INTO user_account (uid, login, email, name, password_hash, org_id, is_admin, is_disabled,"
            " is_service_account, theme, help_flags, created_at, updated_at)"
            " VALUES (?, ?, '', ?, NULL, ?, 0, ?, 1, '', 0, DBNOW, DBNOW)"_s,
            {randomUid(), login, name, orgId, isDisabled});
        if (!id)
            return tl::unexpected(id.error());
        const auto member = m_database.execute(
            u"INSERT INTO org_user (org_id, user_id, role, created_at, updated_at) VALUES (?, ?, ?, DBNOW, DBNOW)"_s,
            {orgId, *id, roleName(role)});
        // The prefix keeps accounts apart from what people type, but one name may be taken only once.
        const auto named = IdentifiersStore(m_database).replace({UserId{*id}}, {.login = login}, NameAuthor::Administrator);
        if (!member || !named)
            return tl::unexpected(!member ? member.error() : named.error());
        return m_names.recordChange().map([&] { return UserId{*id}; });
    });
}

Result<void> ServiceAccountsStore::update(const ServiceAccount &account)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        const auto changed = m_database.execute(
            u"UPDATE user_account SET name = ?, is_disabled = ?, updated_at = DBNOW WHERE id = ? AND is_service_account = 1"_s,
            {account.name, account.isDisabled, account.id});
        const auto promoted = m_database.execute(u"UPDATE org_user SET role = ?, updated_at = DBNOW WHERE user_id = ? AND org_id = ?"_s,
                                                 {roleName(account.role), account.id, account.orgId});
        if (!changed || !promoted)
            return tl::unexpected(!changed ? changed.error() : promoted.error());
        TRY(OpenLinksStore(m_database).endOfAuthor(account.id));
        transaction.publish(u"permission"_s, u"user %1"_s.arg(account.id.value));
        return m_names.recordChange();
    });
}

Result<void> ServiceAccountsStore::remove(OrgId orgId, UserId id)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        TRY(noteAffected(m_database, "api-key", ObjectChange::Deleted, u"service_account_id = ?"_s, {id}));
        TRY(noteAffected(m_database, "team", ObjectChange::Changed, u"id IN (SELECT team_id FROM team_member WHERE user_id = ?)"_s, {id}));
        const auto forgotten = m_database.execute(u"DELETE FROM object_grant WHERE org_id = ? AND kind = 'account' AND object_id = ?"_s, {orgId, id});
        if (!forgotten)
            return tl::unexpected(forgotten.error());
        for (const QString &table : {u"org_user"_s, u"team_member"_s, u"object_grant"_s}) {
            const auto gone = m_database.execute(u"DELETE FROM %1 WHERE org_id = ? AND user_id = ?"_s.arg(table), {orgId, id});
            if (!gone)
                return tl::unexpected(gone.error());
        }
        for (const QString &sql : {u"DELETE FROM api_token WHERE service_account_id = ?"_s, u"DELETE FROM user_identifier WHERE user_id = ?"_s,
                                   u"DELETE FROM user_account WHERE id = ? AND is_service_account = 1"_s}) {
            if (const auto gone = m_database.execute(sql, {id}); !gone)
                return tl::unexpected(gone.error());
        }
        TRY(OpenLinksStore(m_database).endOfAuthor(id));
        transaction.publish(u"permission"_s, u"user %1"_s.arg(id.value));
        return m_names.recordChange();
    });
}

} // namespace mdash
