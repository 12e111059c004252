#include "features/dashboards/content/contentfeature.h"
#include "features/identity/references/references.h"

using namespace Qt::StringLiterals;

namespace mdash {

void ContentWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Internal,
                          {"folder.parent_uid", "dashboard.folder_uid", "dashboard_version.dashboard_id",
                           "dashboard_provisioning.dashboard_id", "source_choice.dashboard_id", "star.user_id", "star.dashboard_id",
                           "annotation.dashboard_id", "annotation_tag.dashboard_id", "resource_metadata.object_id", "trash_item.object_id",
                           "trash_item.folder_id"});
    references.addColumns(References::Handling::History,
                          {"folder.created_by", "folder.updated_by", "dashboard.created_by", "dashboard.updated_by",
                           "dashboard_version.created_by", "annotation.user_id", "short_url.created_by", "content_change.object_id",
                           "content_change.folder_uid", "content_change.created_by", "content_change.updated_by"});
    references.addDependants({u"dashboards"_s, userText("references.dashboards", u"Dashboards"_s)}, Referent::Organisation,
                             u"SELECT org_id AS target, title FROM dashboard"_s);
}

} // namespace mdash
