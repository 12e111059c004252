#include "features/signin/headers/headerusersstore.h"

#include "base/epochtime.h"
#include "base/try.h"
#include "features/identity/people/identitiesstore.h"
#include "platform/storage/columns.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::optional<HeaderUsersStore::Linked>> HeaderUsersStore::find(const QString &method, const QString &subject, OrgId wantedOrg)
{
    static constexpr Columns columns({"u.id",
                                      "u.login",
                                      "u.name",
                                      "u.email",
                                      "u.is_admin",
                                      "u.is_disabled",
                                      "u.org_id",
                                      "u.last_seen_at",
                                      "m.role",
                                      "i.sync_hash",
                                      "i.synced_at",
                                      {"now", "DBNOW"}});
    static const QString sql =
        columns.select(u"FROM user_identity i JOIN user_account u ON u.id = i.user_id"
                       " LEFT JOIN org_user m ON m.user_id = u.id AND m.org_id = CASE WHEN ? > 0 THEN ? ELSE u.org_id END"
                       " WHERE i.method = ? AND i.subject_hash = ?"_s);
    return m_database.selectShared(sql, {wantedOrg, wantedOrg, method, IdentitiesStore::hashOf(subject)}, [&](const Row &row) {
        const Identity identity{.userId = row.id<UserId>(columns["id"]),
                                .login = row.text(columns["login"]),
                                .name = row.text(columns["name"]),
                                .email = row.text(columns["email"]),
                                .isServerAdmin = row.truth(columns["is_admin"]),
                                .isDisabled = row.truth(columns["is_disabled"]),
                                .orgId = wantedOrg.isSet() ? wantedOrg : row.id<OrgId>(columns["org_id"]),
                                .role = parseRole(row.text(columns["role"])).value_or(OrgRole::None),
                                .lastSeenAt = row.optionalInteger(columns["last_seen_at"]),
                                .isMember = !row.isNull(columns["role"])};
        return Linked{identity, row.text(columns["sync_hash"]), fromEpochMillis(row.integer(columns["synced_at"])),
                      fromEpochMillis(row.integer(columns["now"]))};
    });
}

Result<void> HeaderUsersStore::markSynced(const QString &method, const QString &subject, const QString &syncHash)
{
    TRY(m_database.execute(u"UPDATE user_identity SET sync_hash = ?, synced_at = DBNOW WHERE method = ? AND subject_hash = ?"_s,
                           {syncHash, method, IdentitiesStore::hashOf(subject)}));
    return {};
}

} // namespace mdash
