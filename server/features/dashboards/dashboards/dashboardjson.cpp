#include "features/dashboards/dashboards/dashboardjson.h"

#include "api/codec/describedjson.h"
#include "api/content.h"
#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/dashboards/content/slug.h"
#include "features/dashboards/dashboards/converteddashboard.h"
#include "panels/upgrade/dashboardforms.h"
#include "platform/http/response.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString loginOr(const QString &login)
{
    return login.isEmpty() ? u"Anonymous"_s : login;
}

QString timestamp(qint64 at)
{
    return QString::fromStdString(formatTimestamp(at));
}

DashboardMeta metaOf(const DashboardView &view, const Principal &caller, const QString &subUrl)
{
    const DashboardEntry &entry = view.record.entry;
    DashboardMeta meta;
    meta.isStarred = view.record.isStarred;
    meta.canSave = meta.canEdit = meta.canDelete = view.right >= Right::Edit;
    meta.canAdmin = view.right == Right::Admin;
    meta.canStar = caller.isUser();
    meta.slug = slugOf(entry.title);
    meta.url = dashboardUrlOfSlug(subUrl, entry.uid, meta.slug);
    meta.expires = timestamp(0);
    meta.created = timestamp(entry.createdAt);
    meta.updated = timestamp(entry.updatedAt);
    meta.updatedBy = loginOr(view.updatedBy);
    meta.createdBy = loginOr(view.createdBy);
    meta.version = entry.version;
    meta.hasAcl = view.record.hasOwnGrants;
    meta.folderTitle = u"General"_s;
    if (!view.folders.empty()) {
        const FolderEntry &folder = view.folders.back();
        meta.folderId = folder.id.value;
        meta.folderUid = folder.uid;
        meta.folderTitle = folder.title;
        meta.folderUrl = folderUrl(subUrl, folder.uid, folder.title);
    }
    meta.publicDashboardUid = view.record.publicUid;
    meta.hasPublicDashboard = !view.record.publicUid.isEmpty();
    meta.publicDashboardEnabled = view.record.isPublic;
    meta.provisioned = view.record.isProvisioned;
    meta.provisionedExternalId = view.record.externalId;
    const bool isEditor = caller.role >= OrgRole::Editor;
    meta.annotationsPermissions = {{meta.canEdit, meta.canEdit, meta.canEdit}, {isEditor, isEditor, isEditor}};
    if (caller.staleFor)
        meta.staleForSeconds = static_cast<qint64>(std::chrono::ceil<std::chrono::seconds>(*caller.staleFor).count());
    return meta;
}

} // namespace

Result<std::string> dashboardAnswer(const DashboardView &view, const Principal &caller, const QString &subUrl, const QString &apiVersion)
{
    const auto body = storedDashboardAs(view.body, apiVersion);
    if (!body)
        return tl::unexpected(body.error());
    DashboardMeta meta = metaOf(view, caller, subUrl);
    meta.storedVersion = fromUtf8(storedDialectOf(*view.body));
    meta.apiVersion = apiVersion == "stored"_L1 ? meta.storedVersion : apiVersion;
    std::string text; // as DashboardReport, without a copy of the dashboard
    text.reserve((*body)->size() + 1024);
    JsonWriter json(text);
    writeJson(json.beginObject().key("meta"), meta);
    json.rawMember("dashboard", **body).endObject();
    return text;
}

std::string savedAnswer(const SavedDashboard &saved, const QString &subUrl)
{
    return jsonBody([&](JsonWriter &json) {
        json.beginObject().member("id", saved.entry.id.value).member("uid", saved.entry.uid).member("title", saved.entry.title);
        json.member("url", dashboardUrl(subUrl, saved.entry.uid, saved.entry.title)).member("slug", slugOf(saved.entry.title));
        json.member("status", "success").member("version", saved.entry.version).member("folderUid", saved.entry.folderUid).endObject();
    });
}

void writeVersion(JsonWriter &json, const DashboardVersion &version, const QString &uid, const std::string *data)
{
    json.beginObject().member("id", version.id).member("dashboardId", version.dashboardId.value).member("dashboardUid", uid);
    json.member("uid", uid).member("parentVersion", version.parentVersion).member("restoredFrom", version.restoredFrom);
    json.member("version", version.version).member("created", formatTimestamp(version.createdAt));
    json.member("createdBy", loginOr(version.createdBy)).member("message", version.message);
    if (data)
        json.rawMember("data", *data);
    json.endObject();
}

} // namespace mdash
