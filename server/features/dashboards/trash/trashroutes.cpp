#include "features/dashboards/trash/trashroutes.h"

#include "api/codec/bodyreader.h"
#include "base/try.h"
#include "base/usertextjson.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void writeTrashTexts(JsonWriter &json, std::string_view name, const QStringList &texts)
{
    json.key(name).beginArray();
    for (const QString &text : texts)
        json.value(text);
    json.endArray();
}

void writeTrashItem(JsonWriter &json, const TrashItem &item, const TrashStore::Attachments &attached)
{
    json.beginObject().member("kind", item.isFolder() ? "folder" : "dashboard").member("id", item.id).member("uid", item.uid);
    json.member("title", item.title).member("folderUid", item.folderUid).member("isUidInUse", item.isUidInUse);
    json.member("deletedAt", item.deletedAt).member("deletedBy", item.deletedBy);
    if (attached.isPublicLinkEnabled)
        json.member("publicLink", *attached.isPublicLinkEnabled ? "enabled" : "paused");
    writeTrashTexts(json, "alertRules", attached.ruleTitles);
    json.endObject();
}

} // namespace

void TrashRoutes::declare(Router &router)
{
    const Access member = Access::member(); // the user who deleted an item may have had permissions on that item only
    router.add({Method::Get, "/api/trash", member, 0, handler(this, &TrashRoutes::list)});
    for (const ContentKind kind : {ContentKind::Folder, ContentKind::Dashboard}) {
        const std::string path = kind == ContentKind::Folder ? "/api/trash/folders/:id" : "/api/trash/dashboards/:id";
        const Effect changes =
            Effect::writes({kind == ContentKind::Folder ? "folder" : "dashboard", "uid id", {}, AuditedObject::Recording::TrashItem});
        router.add({Method::Get, path, member, 0, std::bind_front(&TrashRoutes::preview, this, kind)});
        router.add({Method::Post, path + "/restore", member,
                    changes.worded(userText("auditAction.restoredFromTrash", u"{actor} restored {object} from the trash"_s)), 4_KiB,
                    std::bind_front(&TrashRoutes::restore, this, kind)});
        router.add({Method::Delete, path, Access::to("orgs:write"),
                    changes.worded(userText("auditAction.permanentlyDeleted", u"{actor} permanently deleted {object}"_s)), 0,
                    std::bind_front(&TrashRoutes::remove, this, kind)});
    }
}

Result<Response> TrashRoutes::responseOf(OrgId orgId, const Result<std::vector<TrashItem>> &items)
{
    return items.and_then([&](const auto &) { return m_list.attachments(orgId); }).map([&](TrashStore::AttachmentsByItem attached) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().key("items").beginArray();
            for (const TrashItem &item : *items)
                writeTrashItem(json, item, attached[{item.kind, item.id}]);
            json.endArray().endObject();
        }));
    });
}

Result<Response> TrashRoutes::list(const Request &, const Principal &caller)
{
    return responseOf(caller.orgId, m_list.list(caller, {}));
}

Result<Response> TrashRoutes::preview(ContentKind kind, const Request &request, const Principal &caller)
{
    const auto item = request.idParam("id").and_then([&](qint64 id) { return m_list.find(caller, kind, id); });
    return responseOf(caller.orgId, item.and_then([&](const TrashItem &found) { return m_list.restoredWith(caller, found, true); }));
}

Result<Response> TrashRoutes::restore(ContentKind kind, const Request &request, const Principal &caller)
{
    constexpr qsizetype maxTitleLength = 255;
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    const auto folderUid = body.value("folderUid").isNull() ? std::nullopt : std::optional(body.text("folderUid"));
    const QString title = body.text("title").trimmed();
    if (title.size() > maxTitleLength)
        body.refuse("title", userText("expected.maxCharacters", u"at most %1 characters"_s, maxTitleLength));
    TRY(body.done());
    const qint64 id = TRY(request.idParam("id"));
    TrashItem item = TRY(m_list.find(caller, kind, id));
    if (!title.isEmpty())
        item.title = title;
    std::vector<TrashItem> items = TRY(m_list.restoredWith(caller, item, !folderUid));
    UserTextList newUids;
    for (TrashItem &each : items) {
        if (!each.isUidInUse)
            continue;
        each.uid = randomUid();
        newUids << userText("trash.newUid", u"\"%1\" has a new uid and address, because its former uid is in use"_s, each.title);
        if (each.kind == kind && each.id == id)
            item.uid = each.uid;
    }
    return m_trash.restore(caller, items, {.folderUid = folderUid}).map([&](const UserTextList &warnings) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            writeUserTexts(json.beginObject().member("uid", item.uid).member("title", item.title), "warnings", newUids + warnings);
            json.endObject();
        }));
    });
}

Result<Response> TrashRoutes::remove(ContentKind kind, const Request &request, const Principal &caller)
{
    const qint64 id = TRY(request.idParam("id"));
    const TrashItem item = TRY(m_list.find(caller, kind, id));
    const std::vector<TrashItem> items = TRY(m_list.restoredWith(caller, item, false));
    TRY(m_trash.remove(caller.orgId, items));
    return Response::json(
        jsonBody([&](JsonWriter &json) { json.beginObject().member("uid", item.uid).member("title", item.title).endObject(); }));
}

} // namespace mdash
