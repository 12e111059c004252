#include "features/api/transfer/granteenamesstore.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

ExportedGrant GranteeNamesStore::exported(const ObjectGrant &grant)
{
    const auto named = [&](const QString &kind, const QString &name, const QString &email = {}) {
        return ExportedGrant{kind, name, email, rightName(grant.right), grant.isInherited || grant.id == 0};
    };
    if (grant.grantee.role != OrgRole::None)
        return named(u"role"_s, roleName(grant.grantee.role));
    if (grant.grantee.teamId.isSet())
        return named(u"team"_s, grant.teamName);
    if (!grant.isServiceAccount)
        return named(u"user"_s, grant.userLogin, grant.userEmail);
    return named(u"serviceAccount"_s, grant.userName); // its login contains the id of its organisation
}

Result<std::optional<Grantee>> GranteeNamesStore::find(OrgId orgId, const ExportedGrant &grant)
{
    if (grant.kind == "role"_L1) {
        const OrgRole role = parseRole(grant.name).value_or(OrgRole::None);
        return role == OrgRole::None ? std::nullopt : std::optional(Grantee{{}, {}, role});
    }
    QString sql = u"SELECT u.id, 0 FROM user_account u JOIN org_user m ON m.user_id = u.id WHERE m.org_id = ? AND "_s;
    SqlValues values{orgId, grant.name};
    if (grant.kind == "team"_L1) {
        sql = u"SELECT 0, id FROM team WHERE org_id = ? AND name = ?"_s;
    } else if (grant.kind == "serviceAccount"_L1) {
        sql += u"u.is_service_account = 1 AND u.name = ?"_s;
    } else {
        sql += u"u.is_service_account = 0 AND u.login = ?"
               " AND NOT EXISTS (SELECT 1 FROM user_identifier i WHERE i.user_id = u.id AND i.replaced_name IS NOT NULL)"_s;
        if (!grant.email.isEmpty()) {
            sql += u" AND u.email = ?"_s;
            values.emplace_back(grant.email);
        }
    }
    const auto found = TRY(m_database.select(sql, values, [](const Row &row) { return Grantee{row.id<UserId>(0), row.id<TeamId>(1)}; }));
    return found.size() == 1 ? std::optional(found.front()) : std::nullopt;
}

} // namespace mdash
