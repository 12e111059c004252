#include "features/api/resources/subresourcesroutes.h"

#include "api/codec/jsonmembers.h"
#include "base/try.h"
#include "features/api/resources/resourcejson.h"
#include "features/dashboards/dashboards/dashboardjson.h"
#include "features/dashboards/folders/foldersservice.h"
#include "platform/http/paging.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Response subresourceResponse(const ResourceCall &call, const char *kind, const std::function<void(JsonWriter &)> &writeMembers)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        writeMembers(json.beginObject().member("kind", kind).member("apiVersion", call.type.apiVersion()));
        json.endObject();
    }));
}

SearchQuery resourceSearchOf(const ResourceCall &call)
{
    const auto valuesOf = [&](std::string_view name) {
        QStringList values = call.request.queryAll(name);
        values.removeAll(QString());
        return values;
    };
    SearchQuery query;
    query.text = call.option("query").remove(u'*');
    query.tags = valuesOf("tag") + valuesOf("tags");
    const QStringList types = valuesOf("type");
    const qsizetype ofFolders = types.filter(u"folder"_s).size();
    query.folders = types.isEmpty() || ofFolders > 0;
    query.dashboards = types.isEmpty() || ofFolders < types.size();
    query.folderUids = valuesOf("folder");
    query.dashboardUids = valuesOf("name");
    query.least = call.option("permission").toLower() == "edit"_L1 ? Right::Edit : Right::View;
    query.descending = call.option("sort").startsWith(u'-') || call.option("sort").endsWith("desc"_L1);
    query.limit = Paging::unlimited; // needed for the total count
    return query;
}

void writeResourceHit(JsonWriter &json, const SearchHit &hit)
{
    json.beginObject().member("resource", hit.isFolder ? "folders" : "dashboards").member("name", hit.uid).member("title", hit.title);
    writeText(json, "folder", hit.folderUid.toStdString());
    writeSome(json, "tags", std::vector<QString>(hit.tags.begin(), hit.tags.end()), writeValue<QString>);
    json.endObject();
}

} // namespace

void SubresourcesRoutes::declare(Router &router)
{
    const auto add = [&](ContentKind kind, const std::string &path, auto result) {
        addResourceRoute(router, kind, Method::Get, "/namespaces/:namespace/" + path, Access::to(resourceGroupOf(kind).plural + ":read"),
                         std::bind_front(result, this));
    };
    add(ContentKind::Dashboard, "search", &SubresourcesRoutes::search);
    add(ContentKind::Dashboard, "dashboards/:name/dto", &SubresourcesRoutes::dashboardWithAccess);
    add(ContentKind::Folder, "folders/:name/access", &SubresourcesRoutes::access);
    add(ContentKind::Folder, "folders/:name/counts", &SubresourcesRoutes::counts);
    add(ContentKind::Folder, "folders/:name/parents", &SubresourcesRoutes::parents);
}

Result<Response> SubresourcesRoutes::dashboardWithAccess(const ResourceCall &call)
{
    const auto resource = TRY(m_reader.get(call.caller, ContentKind::Dashboard, call.name));
    const auto view = TRY(m_dashboards.get(call.caller, call.name));
    const auto result = TRY(dashboardAnswer(view, call.caller, m_subUrl, u"stored"_s));
    const std::string_view meta = rawMember(result, "meta");
    const std::string permissions = jsonBody([&](JsonWriter &json) {
        json.beginObject().member("isPublic", view.record.isPublic);
        for (const char *name : {"slug", "url", "canSave", "canEdit", "canAdmin", "canStar", "canDelete", "annotationsPermissions"})
            json.rawMember(name, rawMember(meta, name));
        json.endObject();
    });
    return Response::json(withMembersOfObject(resourceJson(call.type, call.caller.orgId, resource),
                                              {{"kind", R"("DashboardWithAccessInfo")"}, {"access", permissions}}));
}

Result<Response> SubresourcesRoutes::access(const ResourceCall &call)
{
    return m_folders.get(call.caller, call.name).map([&](const FolderView &view) {
        return subresourceResponse(call, "FolderAccessInfo", [&](JsonWriter &json) {
            const bool mayEdit = view.right >= Right::Edit;
            json.member("canSave", mayEdit).member("canEdit", mayEdit).member("canAdmin", view.right == Right::Admin);
            json.member("canDelete", mayEdit && view.folder.id.isSet());
        });
    });
}

Result<Response> SubresourcesRoutes::counts(const ResourceCall &call)
{
    return m_folders.counts(call.caller, call.name).map([&](const FolderCounts &inside) {
        return subresourceResponse(call, "DescendantCounts", [&](JsonWriter &json) {
            const auto writeOne = [&](const char *group, const char *resource, qint64 count) {
                json.beginObject().member("group", group).member("resource", resource).member("count", count).endObject();
            };
            json.key("counts").beginArray();
            writeOne("folder.grafana.app", "folders", inside.folders);
            writeOne("dashboard.grafana.app", "dashboards", inside.dashboards);
            writeOne("dashboard.grafana.app", "librarypanels", inside.libraryPanels);
            writeOne("rules.alerting.grafana.app", "alertrules", inside.alertRules);
            json.endArray();
        });
    });
}

Result<Response> SubresourcesRoutes::parents(const ResourceCall &call)
{
    return m_folders.get(call.caller, call.name).map([&](FolderView view) {
        view.parents.push_back(view.folder);
        return subresourceResponse(call, "FolderInfoList", [&](JsonWriter &json) {
            writeArray(json.rawMember("metadata", "{}"), "items", view.parents, [](JsonWriter &item, const FolderEntry &folder) {
                writeText(item.beginObject().member("name", folder.uid).member("title", folder.title), "parent",
                          folder.parentUid.toStdString());
                item.endObject();
            });
        });
    });
}

Result<std::vector<SearchHit>> SubresourcesRoutes::searchTrash(const Principal &caller, const SearchQuery &query)
{
    std::vector<SearchHit> hits;
    const ResourceQuery trash{query.dashboards ? ContentKind::Dashboard : ContentKind::Folder, ResourceQuery::Of::Trash};
    TRY(m_reader.forEach(caller, trash, {}, [&](const Resource &gone) {
        const bool isInFolder = query.folderUids.isEmpty() || query.folderUids.contains(gone.folder.isEmpty() ? u"general"_s : gone.folder);
        if (isInFolder && gone.title.contains(query.text, Qt::CaseInsensitive))
            hits.push_back({.isFolder = !query.dashboards, .uid = gone.name, .title = gone.title, .folderUid = gone.folder});
        return Result<bool>(true);
    }));
    return hits;
}

Result<Response> SubresourcesRoutes::search(const ResourceCall &call)
{
    const SearchQuery query = resourceSearchOf(call);
    const Paging paging = Paging::of(call.request, call.request.queryInteger("limit", 0), Paging::unlimited);
    const auto found = call.request.queryBoolean("deleted") ? searchTrash(call.caller, query) : m_search.search(call.caller, query);
    return found.map([&](const std::vector<SearchHit> &hits) {
        const qint64 total = std::ssize(hits), offset = std::clamp<qint64>(call.request.queryInteger("offset", paging.offset()), 0, total);
        return subresourceResponse(call, "SearchResults", [&](JsonWriter &json) {
            json.member("totalHits", total).member("offset", offset).key("hits").beginArray();
            for (qint64 i = offset; i < std::min(total, offset + paging.perPage); ++i)
                writeResourceHit(json, hits[static_cast<std::size_t>(i)]);
            json.endArray();
        });
    });
}

} // namespace mdash
