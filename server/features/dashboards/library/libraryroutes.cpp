#include "features/dashboards/library/libraryroutes.h"

#include "api/codec/bodyreader.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "features/identity/people/avatar.h"
#include "platform/http/paging.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void writeLibraryStamp(JsonWriter &json, const std::string &name, const LibraryStamp &stamp)
{
    json.member(name, formatTimestamp(stamp.at)).key(name + "By").beginObject().member("id", stamp.userId.value);
    json.member("name", stamp.login).member("avatarUrl", avatarPath(stamp.email, stamp.login)).endObject();
}

void writeLibraryElement(JsonWriter &json, OrgId orgId, const LibraryElement &element)
{
    json.beginObject().member("id", element.id).member("orgId", orgId.value).member("folderId", element.folder.id);
    json.member("folderUid", element.folder.uid).member("uid", element.uid).member("name", element.name).member("kind", element.kind);
    json.member("type", element.type).member("description", element.description).rawMember("model", element.model);
    json.member("version", element.version).key("meta").beginObject().member("folderName", element.folder.title);
    json.member("folderUid", element.folder.uid).member("connectedDashboards", element.connections);
    writeLibraryStamp(json.member("deletedDashboards", element.connectionsInTrash), "created", element.created);
    writeLibraryStamp(json, "updated", element.updated);
    json.endObject().endObject();
}

void writeLibraryElements(JsonWriter &json, OrgId orgId, const std::vector<LibraryElement> &elements)
{
    json.beginArray();
    for (const LibraryElement &element : elements)
        writeLibraryElement(json, orgId, element);
    json.endArray();
}

Response libraryResult(const std::function<void(JsonWriter &)> &write)
{
    return Response::json(R"({"result":)" + jsonBody(write) + '}');
}

Result<Response> libraryElementResponse(OrgId orgId, const Result<LibraryElement> &found)
{
    return found.map(
        [&](const LibraryElement &element) { return libraryResult([&](JsonWriter &json) { writeLibraryElement(json, orgId, element); }); });
}

Result<LibraryDraft> readLibraryDraft(const JsonValue &root, bool isNew)
{
    BodyReader body(root);
    LibraryDraft draft{body.text("uid"),
                       body.text("name"),
                       body.integer("kind"),
                       isNew ? 0 : body.requiredId("version"),
                       isNew ? body.requiredObject("model") : body.object("model"),
                       body.optionalText("folderUid"),
                       body.optionalInteger("folderId")};
    if (draft.kind != LibraryElement::panel && draft.kind != LibraryElement::variable)
        body.refuse("kind", userText("expected.libraryKind", u"1 for a panel or 2 for a variable"_s));
    if (draft.folderId == -1)
        draft.folderId.reset();
    return body.done().map([&] { return draft; });
}

} // namespace

void LibraryRoutes::declare(Router &router)
{
    const Access reads = Access::to("library.panels:read");
    const std::string all = "/api/library-elements", one = all + "/:uid";
    const Effect changes = Effect::writes({"library-element", "uid", one});
    router.add({Method::Get, all, reads, 0, handler(this, &LibraryRoutes::search)});
    router.add({Method::Post, all, Access::to("library.panels:create"), changes, 2_MiB, handler(this, &LibraryRoutes::save)});
    router.add({Method::Get, all + "/name/:name", reads, 0, handler(this, &LibraryRoutes::named)});
    router.add({Method::Get, one, reads, 0, handler(this, &LibraryRoutes::read)});
    router.add(
        {Method::Patch, one, Access::to("library.panels:write"), changes.wideningAccess(), 2_MiB, handler(this, &LibraryRoutes::save)});
    router.add({Method::Delete, one, Access::to("library.panels:delete"), changes, 1_KiB, handler(this, &LibraryRoutes::remove)});
    router.add({Method::Get, one + "/connections", reads, 0, handler(this, &LibraryRoutes::connections)});
}

Result<Response> LibraryRoutes::search(const Request &request, const Principal &caller)
{
    const auto text = [&](std::string_view name) { return request.query(name).value_or(QString()).trimmed(); };
    const auto list = [&](std::string_view name) { return request.queryAll(name).join(u',').split(u',', Qt::SkipEmptyParts); };
    const qint64 perPage = request.queryInteger("perPage", request.queryInteger("perpage", 0));
    const Paging paging = Paging::of(request, perPage > 0 ? perPage : LibrarySearch().limit, Paging::most);
    LibrarySearch wanted{.excludedUid = text("excludeUid"),
                         .text = text("searchString"),
                         .kind = text("kind").toShort(),
                         .types = list("typeFilter"),
                         .folderUids = list("folderFilterUIDs"),
                         .isDescending = text("sortDirection") == "alpha-desc"_L1,
                         .limit = paging.perPage,
                         .offset = paging.offset()};
    for (const QString &id : list("folderFilter"))
        (wanted.folderIds ? *wanted.folderIds : wanted.folderIds.emplace()).insert(id.toLongLong());
    return m_library.search(caller, wanted).map([&](const LibraryPage &page) {
        return libraryResult([&](JsonWriter &json) {
            writeLibraryElements(json.beginObject().member("totalCount", page.total).key("elements"), caller.orgId, page.elements);
            json.member("page", paging.page).member("perPage", paging.perPage).endObject();
        });
    });
}

Result<Response> LibraryRoutes::read(const Request &request, const Principal &caller)
{
    return libraryElementResponse(caller.orgId, m_library.get(caller, request.param("uid")));
}

Result<Response> LibraryRoutes::named(const Request &request, const Principal &caller)
{
    return m_library.named(caller, request.param("name")).map([&](const std::vector<LibraryElement> &found) {
        return libraryResult([&](JsonWriter &json) { writeLibraryElements(json, caller.orgId, found); });
    });
}

Result<Response> LibraryRoutes::connections(const Request &request, const Principal &caller)
{
    const auto element = TRY(m_library.get(caller, request.param("uid")));
    return m_library.connections(caller, element).map([&](const std::vector<LibraryConnection> &found) {
        return libraryResult([&](JsonWriter &json) {
            json.beginArray();
            for (const auto &[id, dashboard, created] : found) {
                json.beginObject().member("id", id).member("kind", 1).member("elementId", element.id).member("connectionId", dashboard.id);
                writeLibraryStamp(json.member("connectionUid", dashboard.uid).member("title", dashboard.title), "created", created);
                json.endObject();
            }
            json.endArray();
        });
    });
}

Result<Response> LibraryRoutes::save(const Request &request, const Principal &caller)
{
    const bool isNew = request.method == Method::Post;
    const auto body = TRY(request.json());
    const LibraryDraft draft = TRY(readLibraryDraft(body.root(), isNew));
    return libraryElementResponse(caller.orgId,
                                  isNew ? m_library.create(caller, draft) : m_library.change(caller, request.param("uid"), draft));
}

Result<Response> LibraryRoutes::remove(const Request &request, const Principal &caller)
{
    return m_library.remove(caller, request.param("uid")).map([](qint64 id) {
        return Response::json(jsonBody(
            [&](JsonWriter &json) { json.beginObject().member("id", id).member("message", "Library element deleted").endObject(); }));
    });
}

} // namespace mdash
