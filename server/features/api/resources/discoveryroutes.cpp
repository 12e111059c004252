#include "features/api/resources/discoveryroutes.h"

#include "base/utf8.h"
#include "features/api/resources/resource.h"
#include "platform/feature/buildinfo.h"
#include "platform/http/httpmetrics.h"
#include "platform/http/resourcestatus.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::vector<ResourceGroup> kindsBeside(const ResourceType &type)
{
    std::vector<ResourceGroup> kinds = resourceGroups();
    std::erase_if(kinds, [&](const ResourceGroup &each) { return each.name != type.group().name; });
    return kinds;
}

std::vector<ResourceGroup> firstKindOfEachGroup()
{
    std::vector<ResourceGroup> kinds;
    std::ranges::unique_copy(resourceGroups(), std::back_inserter(kinds), {}, &ResourceGroup::name);
    return kinds;
}

void writeApiGroup(JsonWriter &json, const ResourceGroup &group)
{
    const auto writeOne = [&](const std::string &version) {
        json.beginObject().member("groupVersion", group.name + '/' + version).member("version", version).endObject();
    };
    json.member("name", group.name).key("versions").beginArray();
    std::ranges::for_each(group.versions, writeOne);
    json.endArray().key("preferredVersion");
    writeOne(group.versions.at(0));
}

void writeApiResources(JsonWriter &json, const ResourceType &type)
{
    const auto writeOne = [&](const std::string &name, const std::string &singular, const std::string &kind, std::string_view verbs) {
        json.beginObject().member("name", name).member("singularName", singular).member("namespaced", true).member("kind", kind);
        json.rawMember("verbs", verbs).endObject();
    };
    json.member("kind", "APIResourceList")
        .member("apiVersion", "v1")
        .member("groupVersion", type.apiVersion())
        .key("resources")
        .beginArray();
    for (const ResourceGroup &group : kindsBeside(type)) {
        const std::string verbs = R"(["get","list","create","update","patch","delete")";
        writeOne(group.plural, group.singular, group.kind, verbs + (group.content ? R"(,"watch"])" : "]"));
        for (const auto &[name, kind] : group.subresources)
            writeOne(group.plural + '/' + name, {}, kind, R"(["get"])");
    }
    json.endArray();
}

/// Writes the minimum that makes kubectl leave validation to the server.
void writeKubectlDocument(JsonWriter &json, const ResourceType &type)
{
    json.member("openapi", "3.0.0")
        .key("info")
        .beginObject()
        .member("title", type.group().name)
        .member("version", type.version)
        .endObject();
    json.key("paths").beginObject();
    for (const ResourceGroup &group : kindsBeside(type)) {
        json.key("/apis/" + type.apiVersion() + "/namespaces/{namespace}/" + group.plural + "/{name}");
        json.beginObject().key("patch").beginObject().rawMember("parameters", R"([{"name":"fieldValidation","in":"query"}])");
        json.rawMember("requestBody", R"({"content":{"application/merge-patch+json":{}}})").key("x-kubernetes-group-version-kind");
        json.beginObject().member("group", group.name).member("version", type.version).member("kind", group.kind).endObject();
        json.endObject().endObject();
    }
    json.endObject();
}

void writeKubectlDocuments(JsonWriter &json)
{
    json.key("paths").beginObject();
    for (const ResourceGroup &group : firstKindOfEachGroup()) {
        for (const std::string &version : group.versions) {
            const std::string path = "apis/" + group.name + '/' + version;
            json.key(path).beginObject().member("serverRelativeURL", "/openapi/v3/" + path).endObject();
        }
    }
    json.endObject();
}

Result<Response> discoveryResponse(const std::function<void(JsonWriter &)> &writeMembers)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        writeMembers(json.beginObject());
        json.endObject();
    }));
}

/// A handler for the group and the optional version in the URL.
Handler discoveryOf(void (*writeMembers)(JsonWriter &, const ResourceType &))
{
    return [writeMembers](const Request &request, const Principal &) -> Reply {
        const std::string version = request.param("version").toStdString();
        for (const ResourceGroup &group : resourceGroups()) {
            if (fromUtf8(group.name) == request.param("group") && (version.empty() || std::ranges::count(group.versions, version) > 0))
                return discoveryResponse([&](JsonWriter &json) { writeMembers(json, ResourceType::of(group, version)); });
        }
        return Reply(fail(ErrorCode::NotFound, u"Not found"_s));
    };
}

Reply rejectResourceMethod(const Router &router, const Request &request)
{
    const auto read = router.match(Method::Get, request.path);
    if (!read || router.at(read->index).pattern.find('*') != std::string::npos)
        return Reply(fail(ErrorCode::NotFound, u"Not found"_s));
    return Reply(fail(ErrorCode::InvalidInput, u"this path does not support the method "_s + fromUtf8(methodName(request.method)),
                      u"resources.MethodNotAllowed"_s));
}

} // namespace

void declareDiscovery(Router &router, VersionVisibility visibility)
{
    const auto get = [&](const char *path, Handler result) { router.add({Method::Get, path, Access::signedIn(), 0, std::move(result)}); };
    const auto always = [](void (*writeMembers)(JsonWriter &)) -> Handler {
        return [writeMembers](const Request &, const Principal &) -> Reply { return discoveryResponse(writeMembers); };
    };
    get("/apis", always([](JsonWriter &json) {
            json.member("kind", "APIGroupList").member("apiVersion", "v1").key("groups").beginArray();
            for (const ResourceGroup &group : firstKindOfEachGroup()) {
                writeApiGroup(json.beginObject(), group);
                json.endObject();
            }
            json.endArray();
        }));
    get("/apis/:group", discoveryOf([](JsonWriter &json, const ResourceType &type) {
            writeApiGroup(json.member("kind", "APIGroup").member("apiVersion", "v1"), type.group());
        }));
    get("/apis/:group/:version", discoveryOf(writeApiResources));
    get("/openapi/v3", always(writeKubectlDocuments));
    get("/openapi/v3/apis/:group/:version", discoveryOf(writeKubectlDocument));
    get("/version", [visibility](const Request &, const Principal &caller) -> Reply {
        return discoveryResponse([&](JsonWriter &json) { // the Kubernetes version whose conventions apply
            json.member("major", "1")
                .member("minor", "33")
                .member("gitVersion", "v1.33.0+metrics-dashboard")
                .member("gitCommit", visibility.shown(productCommit, caller));
        });
    });
    router.add({Method::Get, "/bootdata", Access::everyone(), 0, [](const Request &, const Principal &caller) -> Reply {
                    return discoveryResponse([&](JsonWriter &json) {
                        json.key("settings").beginObject().member("namespace", namespaceOf(caller.orgId)).endObject();
                    });
                }});
    for (const Method method : {Method::Post, Method::Put, Method::Patch, Method::Delete})
        router.add({method, "/apis/*rest", Access::signedIn(), Effect::reads(), 1_MiB,
                    [&router](const Request &request, const Principal &) { return rejectResourceMethod(router, request); }});
}

} // namespace mdash
