#include "features/dashboards/contentrights/contentpermissionsservice.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::vector<FolderId> folderIdsDownTo(const OrgContent &content, const QString &folderUid)
{
    std::vector<FolderId> ids;
    for (const FolderEntry *folder : content.path(folderUid))
        ids.push_back(folder->id);
    return ids;
}

void addDashboardPermission(const DashboardEntry *entry, const OrgContent &content, const CallerRights &permissions,
                            ContentPermissions &found)
{
    if (!entry)
        return;
    const Right permission = permissions.on(SecuredObject::dashboard(entry->id, folderIdsDownTo(content, entry->folderUid)));
    found[entry->id.value] = {entry->id.value, entry->uid, entry->title, permission};
}

} // namespace

Result<ContentPermissions> ContentPermissionsService::collected(const Principal &caller, const Collect &collect)
{
    const CallerRights permissions = TRY(m_permissions.rightsOf(caller));
    return m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        ContentPermissions found;
        collect(content, permissions, found);
        return found;
    });
}

Result<ContentPermissions> ContentPermissionsService::dashboards(const Principal &caller, const std::set<qint64> &ids)
{
    if (ids.upper_bound(0) == ids.end())
        return ContentPermissions();
    return collected(caller, [&](const OrgContent &content, const CallerRights &permissions, ContentPermissions &found) {
        for (const qint64 id : ids)
            addDashboardPermission(content.dashboard(DashboardId{id}), content, permissions, found);
    });
}

Result<ContentPermission> ContentPermissionsService::dashboard(const Principal &caller, const QString &uid, qint64 id)
{
    const auto collect = [&](const OrgContent &content, const CallerRights &permissions, ContentPermissions &found) {
        addDashboardPermission(uid.isEmpty() ? content.dashboard(DashboardId{id}) : content.dashboard(uid), content, permissions, found);
    };
    return collected(caller, collect).map([](const ContentPermissions &found) {
        return found.empty() ? ContentPermission() : found.begin()->second;
    });
}

Result<ContentPermissions> ContentPermissionsService::folders(const Principal &caller, const std::optional<std::set<qint64>> &ids)
{
    return collected(caller, [&](const OrgContent &content, const CallerRights &permissions, ContentPermissions &found) {
        found[0] = {0, {}, u"General"_s, permissions.on(SecuredObject::folder({}))};
        for (const auto &folder : content.folders()) {
            if (ids && !ids->contains(folder->id.value))
                continue;
            const Right permission = permissions.on(SecuredObject::folder(folder->id, folderIdsDownTo(content, folder->parentUid)));
            found[folder->id.value] = {folder->id.value, folder->uid, folder->title, permission};
        }
    });
}

} // namespace mdash
