#include "base/try.h"
#include "features/dashboards/content/contentfeature.h"
#include "features/identity/references/references.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

/// A provisioned dashboard can be deleted only with its folder.
Result<QStringList> undeletableDashboards(Database &database, const ReferenceTargets &targets)
{
    QStringList titles;
    const auto read = [&](const Row &row) { titles.append(targets.of(Referent::Dashboard).at(row.integer(0)).title); };
    if (targets.of(Referent::Folder).empty())
        TRY(ReferencesStore(database).forEachReferring(u"SELECT dashboard_id AS target FROM dashboard_provisioning"_s, targets,
                                                       Referent::Dashboard, read));
    return titles;
}

} // namespace

void ContentWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"dashboard_provisioning.dashboard_id"});
    references.addColumns(References::Handling::History, {"provisioned_folder.folder_id"});
    references.addColumns(References::Handling::Internal,
                          {"folder.parent_uid", "dashboard.folder_uid", "dashboard_version.dashboard_id", "source_choice.dashboard_id",
                           "star.user_id", "star.dashboard_id", "annotation.dashboard_id", "annotation_tag.dashboard_id",
                           "resource_metadata.object_id", "trash_item.object_id", "trash_item.folder_id"});
    references.addColumns(References::Handling::History,
                          {"folder.created_by", "folder.updated_by", "dashboard.created_by", "dashboard.updated_by",
                           "dashboard_version.created_by", "annotation.user_id", "short_url.created_by", "content_change.object_id",
                           "content_change.folder_uid", "content_change.created_by", "content_change.updated_by"});
    references.addDependants({u"dashboards"_s, userText("references.dashboards", u"Dashboards"_s)}, Referent::Organisation,
                             u"SELECT org_id AS target, title FROM dashboard"_s);
    references.addDependants(
        {.kind = u"provisioned"_s, .label = userText("references.provisioned", u"Provisioned from a file"_s), .blocksDeletion = true},
        Referent::Dashboard, std::bind_front(undeletableDashboards, std::ref(references.database())));
}

} // namespace mdash
