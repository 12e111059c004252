#include "features/grafanaimport/contentchanges.h"

#include "base/try.h"
#include "features/identity/permissions/permissionsstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString comparedAccess(const QString &folderUid, const Grants &grants)
{
    QStringList fields{folderUid};
    for (const auto &[grantee, right] : grants)
        fields << u"%1 %2 %3 %4"_s.arg(grantee.userId.value)
                      .arg(grantee.teamId.value)
                      .arg(roleName(grantee.role))
                      .arg(static_cast<int>(right));
    return comparedFields(fields);
}

} // namespace

Result<void> compareAccess(GrafanaImportRun &run, const GrafanaImportSubject &subject, const ImportRecordId &id, Presence presence,
                           const ContentDestination &destination, const AccessChange &change)
{
    PermissionsStore store(run.deps.database);
    const Grants theirs = destination.rows();
    const auto ours = [&]() -> Result<ComparedValue> {
        const std::optional<LocalContent> local = TRY(change.find());
        if (!local)
            return std::nullopt;
        Grants grants;
        const std::vector<ObjectGrant> rows = TRY(store.ownGrants(id.orgId, local->kind, local->id));
        for (const ObjectGrant &row : rows)
            grants.emplace(row.grantee, row.right);
        return comparedAccess(local->folderUid, grants);
    };
    const auto update = [&]() -> Result<void> {
        const std::optional<LocalContent> local = TRY(change.find());
        if (!local)
            return skippedBecause(u"it was deleted during the import"_s);
        if (local->folderUid != destination.folderUid) {
            TRY(change.move([&] {
                return store.removeAll(id.orgId, local->kind, local->id).and_then([&] {
                    return destination.grantOn(run.deps.database, id.orgId, local->kind, local->id);
                });
            }));
        }
        return store.replace(id.orgId, local->kind, local->id, {theirs.begin(), theirs.end()}); // also tells the nodes
    };
    return run.history.compare(subject, {.id = {id.orgId, id.kind + u" access"_s, id.key},
                                         .presence = run.history.isForeign(id) ? Presence::Foreign : presence,
                                         .theirs = comparedAccess(destination.folderUid, theirs),
                                         .ours = ours,
                                         .update = update,
                                         .givesAccess = true});
}

} // namespace mdash
