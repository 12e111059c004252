#include "features/identity/invitations/invitationsstore.h"

#include "base/try.h"
#include "features/identity/people/membersstore.h"
#include "features/identity/people/namesstore.h"
#include "features/identity/people/openlinksstore.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables invitationTables{{.name = u"invitation"_s, .audited = {{"invitation"_L1, "code"_L1, "email"_L1}}}};

namespace {

const QString invitationColumns =
    u"SELECT i.id, i.code, i.org_id, i.email, i.name, i.role, i.invited_by, u.login, u.email, u.name, i.created_at, i.mailed_at"
    " FROM invitation i LEFT JOIN user_account u ON u.id = i.invited_by WHERE i.created_at > DBNOW - ? AND "_s +
    invitationHasAuthor(u"i"_s);
const QString openInvitations = u"FROM invitation i WHERE org_id = ? AND created_at > SCANNOW - ? AND "_s + invitationHasAuthor(u"i"_s);

Invitation readInvitation(const Row &row)
{
    const NewInvitation offer{row.id<OrgId>(2), row.text(3), row.text(4), parseRole(row.text(5)).value_or(OrgRole::None), row.id<UserId>(6)};
    return {row.integer(0), row.text(1), offer, row.text(7), row.text(8), row.text(9), row.integer(10), row.optionalInteger(11)};
}

} // namespace

tl::unexpected<Error> noSuchInvitation()
{
    return fail(ErrorCode::NotFound, userText("invitations.notFound", u"Invite not found"_s));
}

Result<void> InvitationsStore::insert(const NewInvitation &offer, const QString &code)
{
    TRY(m_database.execute(u"DELETE FROM invitation WHERE created_at <= SCANNOW - ?"_s, {m_lifetime}));
    return m_database.transact([&](Transaction &) -> Result<void> {
        TRY(m_database.forEach(u"SELECT id FROM org WHERE id = ? {forupdate}"_s, {offer.orgId}, [](const Row &) {})); // a double click
        TRY(removeAllTo(offer));
        TRY(m_database.execute(u"INSERT INTO invitation (org_id, code, email, name, role, invited_by, api_key_id, created_at)"
                               " VALUES (?, ?, ?, ?, ?, ?, ?, DBNOW)"_s,
                               {offer.orgId, code, offer.email, offer.name, roleName(offer.role), offer.invitedBy, offer.apiKey}));
        return {};
    });
}

Result<qint64> InvitationsStore::removeAllTo(const NewInvitation &offer)
{
    return m_database.execute(u"DELETE FROM invitation WHERE org_id = ? AND LOWER(email) = LOWER(?)"_s, {offer.orgId, offer.email});
}

Result<void> InvitationsStore::take(const Invitation &invitation)
{
    const bool wasOpen = TRY(remove(invitation.offer.orgId, invitation.code));
    if (!wasOpen)
        return noSuchInvitation();
    TRY(removeAllTo(invitation.offer));
    return {};
}

Result<void> InvitationsStore::redeem(const Invitation &invitation, UserId userId)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        TRY(take(invitation));
        MembersStore members(m_database);
        const auto role = TRY(members.roleOf(invitation.offer.orgId, userId));
        return role ? Result<void>() : members.add(transaction, invitation.offer.orgId, userId, invitation.offer.role);
    });
}

Result<ListPage<Invitation>> InvitationsStore::list(OrgId orgId, const ListFilter &filter)
{
    const NamedList waiting{.key = {},
                            .namesSql = u"SELECT id, email, name %1 ORDER BY id"_s.arg(openInvitations),
                            .namesValues = {orgId, m_lifetime},
                            .nameColumns = 2,
                            .rowsSql = invitationColumns + u" AND i.id"_s,
                            .rowsValues = {m_lifetime}};
    return NamesStore(m_database, nullptr).page<Invitation>(waiting, filter, readInvitation);
}

Result<std::optional<Invitation>> InvitationsStore::find(const QString &code)
{
    return m_database.selectOne(invitationColumns + u" AND i.code = ?"_s, {m_lifetime, code}, readInvitation);
}

Result<std::vector<QString>> InvitationsStore::addresses(OrgId orgId, bool onlyMailed)
{
    const QString mailed = onlyMailed ? u" AND mailed_at IS NOT NULL"_s : QString();
    return m_database.select(u"SELECT email %1%2"_s.arg(openInvitations, mailed), {orgId, m_lifetime},
                             [](const Row &row) { return row.text(0); });
}

Result<void> InvitationsStore::noteMailed(const QString &code)
{
    return m_database.execute(u"UPDATE invitation SET mailed_at = DBNOW WHERE code = ?"_s, {code}).map([](qint64) {});
}

Result<bool> InvitationsStore::remove(OrgId orgId, const QString &code)
{
    return m_database
        .execute(u"DELETE FROM invitation WHERE org_id = ? AND code = ? AND created_at > DBNOW - ?"_s, {orgId, code, m_lifetime})
        .map([](qint64 rows) { return rows > 0; });
}

} // namespace mdash
