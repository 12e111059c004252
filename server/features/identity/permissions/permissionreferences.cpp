#include "features/identity/permissions/permissionsfeature.h"
#include "features/identity/references/references.h"

using namespace Qt::StringLiterals;

namespace mdash {

void PermissionsWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"object_grant.user_id", "object_grant.team_id"});
    references.addColumns(References::Handling::Internal, {"object_grant.object_id"});
    const DependantKind folders{u"folderPermissions"_s, userText("references.folderPermissions", u"Permissions on folders"_s)};
    const DependantKind dashboards{u"dashboardPermissions"_s, userText("references.dashboardPermissions", u"Permissions on dashboards"_s)};
    const QString sql =
        u"SELECT g.%1 AS target, o.title FROM object_grant g JOIN %2 o ON o.id = g.object_id WHERE g.kind = '%2' AND g.org_id = ?"_s;
    for (const auto &[type, column] : {std::pair(Referent::User, u"user_id"_s), std::pair(Referent::Team, u"team_id"_s)}) {
        references.addDependants(folders, type, sql.arg(column, u"folder"_s));
        references.addDependants(dashboards, type, sql.arg(column, u"dashboard"_s));
    }
}

} // namespace mdash
