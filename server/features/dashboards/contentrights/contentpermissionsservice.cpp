#include "features/contentrights/contentrightsservice.h"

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

void addDashboardRight(const DashboardEntry *entry, const OrgContent &content, const CallerRights &rights, ContentRights &found)
{
    if (!entry)
        return;
    const Right right = rights.on(SecuredObject::dashboard(entry->id, folderIdsDownTo(content, entry->folderUid)));
    found[entry->id.value] = {entry->id.value, entry->uid, entry->title, right};
}

} // namespace

Result<ContentRights> ContentRightsService::gathered(const Principal &caller, const Gather &gather)
{
    return m_permissions.rightsOf(caller).and_then([&](const CallerRights &rights) {
        return m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
            ContentRights found;
            gather(content, rights, found);
            return found;
        });
    });
}

Result<ContentRights> ContentRightsService::dashboards(const Principal &caller, const std::set<qint64> &ids)
{
    if (ids.upper_bound(0) == ids.end())
        return ContentRights();
    return gathered(caller, [&](const OrgContent &content, const CallerRights &rights, ContentRights &found) {
        for (const qint64 id : ids)
            addDashboardRight(content.dashboard(DashboardId{id}), content, rights, found);
    });
}

Result<ContentRight> ContentRightsService::dashboard(const Principal &caller, const QString &uid, qint64 id)
{
    const auto gather = [&](const OrgContent &content, const CallerRights &rights, ContentRights &found) {
        addDashboardRight(uid.isEmpty() ? content.dashboard(DashboardId{id}) : content.dashboard(uid), content, rights, found);
    };
    return gathered(caller, gather).map([](const ContentRights &found) { return found.empty() ? ContentRight() : found.begin()->second; });
}

Result<ContentRights> ContentRightsService::folders(const Principal &caller, const std::optional<std::set<qint64>> &ids)
{
    return gathered(caller, [&](const OrgContent &content, const CallerRights &rights, ContentRights &found) {
        found[0] = {0, {}, u"General"_s, rights.on(SecuredObject::folder({}))};
        for (const auto &folder : content.folders()) {
            if (ids && !ids->contains(folder->id.value))
                continue;
            const Right right = rights.on(SecuredObject::folder(folder->id, folderIdsDownTo(content, folder->parentUid)));
            found[folder->id.value] = {folder->id.value, folder->uid, folder->title, right};
        }
    });
}

} // namespace mdash
