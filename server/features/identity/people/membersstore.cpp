#include "features/identity/people/membersstore.h"

#include "base/try.h"
#include "features/identity/people/openlinksstore.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables memberTables{{u"org_user"_s, Copied::AfterEvents}};

Result<ListPage<OrgMember>> MembersStore::list(OrgId orgId, const ListFilter &filter)
{
    const NamedList people{
        .key = u"members %1"_s.arg(orgId.value),
        .namesSql = u"SELECT u.id, u.login, u.email, u.name FROM org_user m JOIN user_account u ON u.id = m.user_id"
                    " WHERE m.org_id = ? AND u.is_service_account = 0 ORDER BY u.login"_s,
        .namesValues = {orgId},
        .nameColumns = 3,
        // For a join PostgreSQL reads all users.
        .rowsSql = u"SELECT u.id, u.uid, u.login, u.email, u.name, (SELECT m.role FROM org_user m WHERE m.org_id = ? AND m.user_id = u.id),"
                   " u.is_disabled, u.last_seen_at, u.is_admin, %1 FROM user_account u WHERE u.id"_s.arg(linkedMethodsSql),
        .rowsValues = {orgId}};
    const auto policy = m_policy ? m_policy->get() : nullptr;
    return m_names.page<OrgMember>(people, filter, [&](const Row &row) {
        return OrgMember{orgId,
                         row.id<UserId>(0),
                         row.text(1),
                         row.text(2),
                         row.text(3),
                         row.text(4),
                         parseRole(row.text(5)).value_or(OrgRole::None),
                         row.truth(6),
                         row.optionalInteger(7),
                         policy ? externalAccountOf(*policy, splitLinkedMethods(row.text(9)), row.text(2), row.truth(8))
                                : ExternalAccount()};
    });
}

Result<std::optional<OrgRole>> MembersStore::roleOf(OrgId orgId, UserId userId)
{
    return m_database.selectOne(u"SELECT role FROM org_user WHERE user_id = ? AND org_id = ?"_s, {userId, orgId},
                                [](const Row &row) { return parseRole(row.text(0)).value_or(OrgRole::None); });
}

Result<std::vector<Membership>> MembersStore::membershipsOf(UserId userId)
{
    return m_database.select(
        u"SELECT o.id, o.name, m.role FROM org_user m JOIN org o ON o.id = m.org_id WHERE m.user_id = ? ORDER BY o.name"_s, {userId},
        [](const Row &row) { return Membership{row.id<OrgId>(0), row.text(1), parseRole(row.text(2)).value_or(OrgRole::None)}; });
}

Result<void> MembersStore::add(OrgId orgId, UserId userId, OrgRole role)
{
    return m_database.transact([&](Transaction &transaction) { return add(transaction, orgId, userId, role); });
}

Result<void> MembersStore::add(Transaction &transaction, OrgId orgId, UserId userId, OrgRole role)
{
    const auto inserted =
        m_database.execute(u"INSERT INTO org_user (org_id, user_id, role, created_at, updated_at) VALUES (?, ?, ?, DBNOW, DBNOW)"_s,
                           {orgId, userId, roleName(role)});
    if (!inserted)
        return tl::unexpected(inserted.error());
    const auto activated = m_database.execute(
        u"UPDATE user_account SET org_id = ? WHERE id = ?"
        " AND NOT EXISTS (SELECT 1 FROM org_user m WHERE m.user_id = user_account.id AND m.org_id = user_account.org_id)"_s,
        {orgId, userId});
    if (!activated)
        return tl::unexpected(activated.error());
    TRY(OpenLinksStore(m_database).endInvitationsTo(userId, orgId));
    transaction.publish(u"permission"_s, u"user %1"_s.arg(userId.value));
    return m_names.recordChange();
}

Result<std::optional<MembersStore::Change>> MembersStore::wouldNotLeaveAnAdministrator(OrgId orgId, UserId userId)
{
    const auto members = m_database.select(
        u"SELECT m.user_id, m.role FROM org_user m JOIN user_account u ON u.id = m.user_id"
        " WHERE u.is_service_account <> 1 AND ((m.org_id = ? AND m.role = ?) OR (m.org_id = ? AND m.user_id = ?)) {forupdate}"_s,
        {orgId, roleName(OrgRole::Admin), orgId, userId}, [](const Row &row) { return std::pair(row.id<UserId>(0), row.text(1)); });
    if (!members)
        return tl::unexpected(members.error());
    const QString admin = roleName(OrgRole::Admin);
    const bool isMember = std::ranges::any_of(*members, [&](const auto &one) { return one.first == userId; });
    if (!isMember)
        return Change::NoMember;
    const bool another = std::ranges::any_of(*members, [&](const auto &one) { return one.first != userId && one.second == admin; });
    const bool isAdministrator = std::ranges::any_of(*members, [&](const auto &one) { return one.first == userId && one.second == admin; });
    return isAdministrator && !another ? std::optional(Change::LastAdministrator) : std::nullopt;
}

Result<MembersStore::Change> MembersStore::setRole(OrgId orgId, UserId userId, OrgRole role)
{
    return m_database.transact([&](Transaction &transaction) { return setRole(transaction, orgId, userId, role); });
}

Result<MembersStore::Change> MembersStore::setRole(Transaction &transaction, OrgId orgId, UserId userId, OrgRole role)
{
    const auto refused = wouldNotLeaveAnAdministrator(orgId, userId);
    if (!refused)
        return tl::unexpected(refused.error());
    const bool keepsAdministrator = role == OrgRole::Admin && *refused == Change::LastAdministrator;
    if (*refused && !keepsAdministrator)
        return **refused;
    const auto changed =
        m_database.execute(u"UPDATE org_user SET role = ?, sync_method = '', updated_at = DBNOW WHERE user_id = ? AND org_id = ?"_s,
                           {roleName(role), userId, orgId});
    if (!changed)
        return tl::unexpected(changed.error());
    TRY(OpenLinksStore(m_database).endOfAuthor(userId));
    transaction.publish(u"permission"_s, u"user %1"_s.arg(userId.value));
    return Change::Done;
}

Result<MembersStore::Change> MembersStore::remove(OrgId orgId, UserId userId)
{
    return m_database.transact([&](Transaction &transaction) { return remove(transaction, orgId, userId); });
}

Result<MembersStore::Change> MembersStore::remove(Transaction &transaction, OrgId orgId, UserId userId)
{
    const auto refused = wouldNotLeaveAnAdministrator(orgId, userId);
    if (!refused)
        return tl::unexpected(refused.error());
    if (*refused)
        return **refused;
    TRY(noteAffected(m_database, "team", ObjectChange::Changed,
                     u"org_id = ? AND id IN (SELECT team_id FROM team_member WHERE user_id = ?)"_s, {orgId, userId}));
    const char16_t *switchOrg = u"UPDATE user_account SET org_id = COALESCE((SELECT MIN(m.org_id) FROM org_user m"
                                " WHERE m.user_id = user_account.id), 0) WHERE org_id = ? AND id = ?";
    for (const char16_t *sql :
         {u"DELETE FROM org_user WHERE org_id = ? AND user_id = ?", u"DELETE FROM team_member WHERE org_id = ? AND user_id = ?",
          u"DELETE FROM object_grant WHERE org_id = ? AND user_id = ?", u"DELETE FROM star WHERE org_id = ? AND user_id = ?",
          u"DELETE FROM preference WHERE org_id = ? AND user_id = ?", switchOrg}) {
        if (const auto done = m_database.execute(QString::fromUtf16(sql), {orgId, userId}); !done)
            return tl::unexpected(done.error());
    }
    TRY(OpenLinksStore(m_database).endOfAuthor(userId));
    TRY(OpenLinksStore(m_database).endInvitationsTo(userId, orgId));
    transaction.publish(u"permission"_s, u"user %1"_s.arg(userId.value));
    return m_names.recordChange().map([] { return Change::Done; });
}

} // namespace mdash
