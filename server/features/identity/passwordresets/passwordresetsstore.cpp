#include "features/identity/passwordresets/passwordresetsstore.h"

#include "base/try.h"
#include "features/identity/people/openlinksstore.h"
#include "features/identity/people/usersstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 lifetime = 20 * 60'000; // ms

const QString validResetCodes = u"password_reset r JOIN user_account u ON u.id = r.user_id WHERE r.created_at > DBNOW - ?"
                                " AND u.is_disabled = 0 AND NOT EXISTS (SELECT 1 FROM user_identity i WHERE i.user_id = u.id)"
                                " AND (r.invited_email IS NULL OR (r.invited_email = u.email AND u.last_seen_at IS NULL)) AND "_s +
                                passwordLinkHasAuthor(u"r"_s);

} // namespace

Result<void> PasswordResetsStore::insert(UserId userId, const QString &codeHash)
{
    return m_database.execute(u"DELETE FROM password_reset WHERE created_at <= DBNOW - ? OR user_id = ?"_s, {lifetime, userId})
        .and_then([&](qint64) {
            return m_database.execute(u"INSERT INTO password_reset (code_hash, user_id, created_at) VALUES (?, ?, DBNOW)"_s, {codeHash, userId});
        })
        .map([](qint64) {});
}

Result<std::optional<UserId>> PasswordResetsStore::find(const QString &codeHash)
{
    return m_database.selectOne(u"SELECT u.id FROM %1 AND r.code_hash = ?"_s.arg(validResetCodes), {lifetime, codeHash},
                                [](const Row &row) { return row.id<UserId>(0); });
}

Result<void> PasswordResetsStore::markAsInvitation(const QString &codeHash, const QString &email, UserId author,
                                                   std::chrono::milliseconds validity)
{
    const qint64 extension = validity.count() - lifetime;
    return m_database
        .execute(u"UPDATE password_reset SET invited_email = ?, invited_by = ?, created_at = DBNOW + ? WHERE code_hash = ?"_s,
                 {email, author, extension, codeHash})
        .map([](qint64) {});
}

Result<bool> PasswordResetsStore::isInvited(UserId userId)
{
    return m_database
        .selectOne(u"SELECT 1 FROM %1 AND r.invited_email IS NOT NULL AND u.id = ? LIMIT 1"_s.arg(validResetCodes), {lifetime, userId},
                   [](const Row &) { return true; })
        .map([](const std::optional<bool> &found) { return found.has_value(); });
}

Result<std::vector<QString>> PasswordResetsStore::invitedAddresses(OrgId orgId)
{
    return m_database.select(u"SELECT u.email FROM %1 AND r.invited_email IS NOT NULL"
                             " AND u.id IN (SELECT user_id FROM org_user WHERE org_id = ?)"_s.arg(validResetCodes),
                             {lifetime, orgId}, [](const Row &row) { return row.text(0); });
}

Result<bool> PasswordResetsStore::use(const QString &codeHash, const QString &passwordHash)
{
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        const auto userId = find(codeHash);
        if (!userId)
            return tl::unexpected(userId.error());
        const auto taken = m_database.execute(u"DELETE FROM password_reset WHERE code_hash = ?"_s, {codeHash});
        if (!taken)
            return tl::unexpected(taken.error());
        if (!*userId || *taken == 0) // of several who try at once, one deletes the row
            return false;
        const auto user = TRY(UsersStore(m_database).find(**userId));
        if (user) // the code came from that mailbox
            TRY(IdentifiersStore(m_database).confirmAddress(*user));
        return UsersStore(m_database).setPassword(transaction, **userId, passwordHash, SessionId{});
    });
}

} // namespace mdash
