#include "features/api/accesscontrol/contenttargets.h"

#include "base/try.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

void addDashboardTarget(ReferenceTargets &targets, const DashboardEntry &dashboard)
{
    for (const Referent type : {Referent::Dashboard, Referent::DashboardData})
        targets.objects[type][dashboard.id.value] = {dashboard.uid, dashboard.title};
}

void addFolderTargets(ReferenceTargets &targets, const OrgContent &content, FolderId top)
{
    for (const auto &folder : content.folders()) {
        if (std::ranges::none_of(content.path(folder->uid), [&](const FolderEntry *each) { return each->id == top; }))
            continue;
        targets.objects[Referent::Folder][folder->id.value] = {folder->uid, folder->title};
        if (const auto shelf = content.shelves().constFind(folder->uid); shelf != content.shelves().cend()) {
            for (const DashboardEntry *dashboard : shelf->dashboards)
                addDashboardTarget(targets, *dashboard);
        }
    }
}

} // namespace

Result<ReferenceTargets> ContentTargets::of(OrgId orgId, const SecuredObject &object) const
{
    const auto collect = [&](const OrgContent &content) {
        ReferenceTargets found{orgId};
        if (object.kind == SecuredObject::Kind::Folder)
            addFolderTargets(found, content, FolderId{object.id});
        else if (const DashboardEntry *dashboard = content.dashboard(DashboardId{object.id}))
            addDashboardTarget(found, *dashboard);
        return found;
    };
    ReferenceTargets targets = TRY(catalogue.read(store, orgId, collect));
    if (targets.objects.empty())
        return fail(ErrorCode::NotFound, userText("common.notFound", u"Not found"_s));
    return targets;
}

} // namespace mdash
