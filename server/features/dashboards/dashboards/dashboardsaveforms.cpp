// The steps of a save that convert a dashboard to its stored form.
#include "features/dashboards/dashboards/dashboardsservice.h"

#include "base/duration.h"
#include "base/try.h"
#include "features/dashboards/dashboards/dashboarderrors.h"
#include "panels/schemav2/conversions.h"
#include "panels/upgrade/dashboardforms.h"
#include "panels/upgrade/upgrade.h"

#include <algorithm>

namespace mdash {
namespace {

bool isMarkedDerived(const JsonValue &model)
{
    return model["derivedFrom"].string() == "v2";
}

/// Also detects a classic view whose marker field the client has dropped.
bool mayBeClassicView(const JsonValue &model)
{
    return isMarkedDerived(model) || (model["schemaVersion"].integer() == newestSchemaVersion && model["id"].integer() > 0);
}

/// Applies the changes in the classic dashboard @p posted to the schema v2 dashboard @p stored.
Result<std::string> changedByClassicView(const std::string &stored, const JsonValue &posted)
{
    const auto document = TRY(JsonDocument::parse(stored));
    const JsonTree spec = v2::readSpec(document.root());
    auto changed = TRY(v2::withClassicChanges(spec, posted));
    const std::vector<std::pair<std::string, std::string>> head{{"apiVersion", document.root()["apiVersion"].json()},
                                                                {"id", posted["id"].json()},
                                                                {"uid", posted["uid"].json()},
                                                                {"version", posted["version"].json()}};
    if (changed == spec)
        return withMembersOfObject(stored, head);
    v2::writeDialect(changed, storedDialectOf(stored));
    return withMembersOfObject(changed.json(), head);
}

std::string withAutoRefreshOfAtLeast(const std::string &flat, const JsonValue &time, Millis minimum)
{
    const auto interval = parseDuration(time["autoRefresh"].string());
    if (!interval || interval->count() == 0 || *interval >= minimum)
        return flat;
    return withMembersOfObject(flat, {{"timeSettings", JsonTree(time).set("autoRefresh", formatDuration(minimum)).json()}});
}

} // namespace

Result<SavedDashboard> DashboardsService::saveAnyForm(const Principal &caller, const SaveDashboard &command, const JsonValue &model)
{
    const DashboardForm form = dashboardFormOf(model);
    const bool mayBeView = !form.isV2 && !command.isProvisioning && command.restoredFrom == 0 && mayBeClassicView(form.spec);
    if (form.path.empty() && !form.isV2 && !mayBeView)
        return save(caller, command, model);
    auto text = flatDashboard(model, command.model);
    if (text && mayBeView)
        text = keepingSchemaV2(caller, *text, command.overwrite);
    const auto document = TRY(text.and_then([](const std::string &json) { return JsonDocument::parse(json); }));
    SaveDashboard flat = command;
    flat.parsed = document.root();
    flat.model = withAutoRefreshOfAtLeast(*text, flat.parsed["timeSettings"], m_settings.minRefreshInterval);
    const JsonValue notes = form.resource["metadata"]["annotations"];
    if (flat.message.isEmpty())
        flat.message = notes["grafana.app/message"].text();
    if (const QString named = notes["grafana.app/folder"].text(); !named.isEmpty() && !flat.folderUid && !flat.folderId) {
        const auto folder = TRY(m_folders.find(caller.orgId, named));
        if (folder) // an export refers to a folder of the exporting instance
            flat.folderUid = named;
    }
    return save(caller, flat, flat.parsed);
}

Result<std::string> DashboardsService::keepingSchemaV2(const Principal &caller, const std::string &classic, bool overwrite)
{
    const auto document = TRY(JsonDocument::parse(classic));
    const JsonValue posted = document.root();
    const DashboardId id{posted["id"].integer()};
    const auto stored = id.isSet() ? getById(caller, id) : get(caller, posted["uid"].text());
    if (!stored && stored.error().code != ErrorCode::NotFound && stored.error().code != ErrorCode::Forbidden)
        return tl::unexpected(stored.error());
    if (!stored || stored->right < Right::Edit || !isStoredAsV2(*stored->body))
        return classic;
    if (!overwrite && posted["version"].integer() != stored->record.entry.version)
        return dashboardVersionMismatch();
    return changedByClassicView(*stored->body, posted);
}

} // namespace mdash
