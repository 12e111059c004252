#include "features/api/resources/resourcekinds.h"

#include "api/codec/bodyreader.h"
#include "base/duration.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/api/resources/resourcejson.h"
#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/dashboards/playlists/playlistsservice.h"
#include "platform/http/response.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Rejects a refresh interval that is too short. /api raises it instead, but declarative clients would then see a difference on every run.
Result<std::string> dashboardOfResource(const ResourceType &type, const ResourceBody &body, Millis minimum)
{
    const bool isV2 = body.spec["timeSettings"].exists();
    const JsonValue refresh = isV2 ? body.spec["timeSettings"]["autoRefresh"] : body.spec["refresh"];
    if (const Millis interval = parseDuration(refresh.string()).value_or(Millis()); interval > Millis() && interval < minimum)
        return fail(ErrorCode::InvalidInput,
                    u"spec.%1: expected at least %2, got \"%3\""_s.arg(isV2 ? u"timeSettings.autoRefresh"_s : u"refresh"_s,
                                                                       fromUtf8(formatDuration(minimum)), refresh.text()));
    return jsonBody([&](JsonWriter &json) {
        json.beginObject().member("apiVersion", type.apiVersion()).member("kind", "Dashboard").key("metadata");
        json.beginObject().member("name", body.name).endObject().rawMember("spec", specWithoutIdentity(body.spec)).endObject();
    });
}

Result<Playlist> playlistOfResource(const ResourceBody &body, UserId author)
{
    BodyReader spec(body.spec, u"spec"_s);
    Playlist playlist{.uid = body.name, .name = spec.text("title"), .interval = spec.text("interval"), .author = author};
    for (const JsonValue &each : spec.elements("items")) {
        BodyReader item(each, u"spec.items[%1]"_s.arg(playlist.items.size()));
        playlist.items.push_back({item.text("type"), item.text("value")});
        TRY(item.done());
    }
    return spec.done().map([&] { return playlist; });
}

} // namespace

Result<void> ResourceKinds::save(const Principal &caller, const ResourceType &type, const ResourceBody &body, bool isNew,
                                 const BeforeCommit &last)
{
    BodyReader spec(body.spec, u"spec"_s);
    const QString title = spec.requiredText("title"),
                  description = type.content == ContentKind::Folder ? spec.text("description") : QString();
    TRY(spec.done());
    if (type.content == ContentKind::Dashboard) {
        std::string model = TRY(dashboardOfResource(type, body, minRefreshInterval));
        return saveDashboard(caller, std::move(model), body, last);
    }
    if (type.content == ContentKind::Playlist) {
        const Playlist wanted = TRY(playlistOfResource(body, caller.userId));
        return (isNew ? playlists.create(caller.orgId, wanted, last) : playlists.update(caller.orgId, wanted, last))
            .map([](const Playlist &) {});
    }
    const FolderChange change{.title = title, .description = description, .overwrite = true, .parentUid = body.folder};
    return (isNew ? folders.create(caller, {body.name, title, description, body.folder}, last)
                  : folders.update(caller, body.name, change, last))
        .map([](const FolderView &) {});
}

Result<void> ResourceKinds::saveDashboard(const Principal &caller, std::string model, const ResourceBody &body, const BeforeCommit &last)
{
    SaveDashboard command;
    command.model = std::move(model);
    command.folderUid = body.folder;
    command.message = body.message;
    command.overwrite = true; // allows duplicate titles; the final step checks the version
    command.beforeCommit = [&](Transaction &, const DashboardEntry &) { return last(); };
    const auto saved = dashboards.save(caller, command);
    if (!saved && saved.error().code == ErrorCode::InvalidInput && !body.folder.isEmpty()) {
        if (const auto folder = folders.get(caller, body.folder); !folder && folder.error().code == ErrorCode::NotFound)
            return resourceNotFound(ContentKind::Folder, body.folder);
    }
    return saved.map([](const SavedDashboard &) {});
}

Result<void> ResourceKinds::remove(const Principal &caller, ContentKind kind, const QString &name, const BeforeCommit &last)
{
    if (kind == ContentKind::Dashboard)
        return dashboards.remove(caller, name, last).map([](const DashboardEntry &) {});
    if (kind == ContentKind::Folder)
        return folders.remove(caller, name, false, last).map([](const FolderEntry &) {});
    return playlists.remove(caller.orgId, name, caller.userId, last).map([](const Playlist &) {});
}

} // namespace mdash
