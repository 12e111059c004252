#include "features/identity/invitations/invitationsstore.h"

#include "features/identity/people/namesstore.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables invitationTables{{.name = u"invitation"_s, .audited = {{"invitation"_L1, "code"_L1, "email"_L1}}}};

namespace {

const QString invitationColumns = u"SELECT i.id, i.code, i.org_id, i.email, i.name, i.role, i.invited_by, u.login, u.email, u.name, i.created_at, i.mailed_at"
                        " FROM invitation i LEFT JOIN user_account u ON u.id = i.invited_by WHERE i.created_at > DBNOW - ?"_s;

Invitation readInvitation(const Row &row)
{
    const NewInvitation offer{row.id<OrgId>(2), row.text(3), row.text(4), parseRole(row.text(5)).value_or(OrgRole::None), row.id<UserId>(6)};
    return {row.integer(0), row.text(1), offer, row.text(7), row.text(8), row.text(9), row.integer(10), row.optionalInteger(11)};
}

} // namespace

Result<void> InvitationsStore::insert(const NewInvitation &offer, const QString &code)
{
    return m_database.execute(u"DELETE FROM invitation WHERE created_at <= SCANNOW - ?"_s, {m_lifetime})
        .and_then([&](qint64) {
            return m_database.execute(
                u"INSERT INTO invitation (org_id, code, email, name, role, invited_by, created_at) VALUES (?, ?, ?, ?, ?, ?, DBNOW)"_s,
                {offer.orgId, code, offer.email, offer.name, roleName(offer.role), offer.invitedBy});
        })
        .map([](qint64) {});
}

Result<ListPage<Invitation>> InvitationsStore::list(OrgId orgId, const ListFilter &filter)
{
    const NamedList waiting{.key = {},
                            .namesSql =
                                u"SELECT id, email, name FROM invitation WHERE org_id = ? AND created_at > SCANNOW - ? ORDER BY id"_s,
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
    return m_database.select(u"SELECT email FROM invitation WHERE org_id = ? AND created_at > SCANNOW - ?%1"_s.arg(mailed),
                             {orgId, m_lifetime}, [](const Row &row) { return row.text(0); });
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
