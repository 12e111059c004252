#include "features/api/openapi/openapidocument.h"

#include "base/asciitext.h"
#include "base/utf8.h"
#include "features/operations/administration/routelist.h"
#include "platform/http/httpmetrics.h"
#include "platform/http/resourcestatus.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QRegularExpression &routeParameterForm()
{
    static const QRegularExpression form(uR"(([:*])(\w+))"_s);
    return form;
}

std::string openApiPathOf(const std::string &pattern)
{
    return fromUtf8(pattern).replace(routeParameterForm(), u"{\\2}"_s).toStdString();
}

/// "getFoldersByUid" for GET /api/folders/:uid.
QString operationIdOf(const Route &route)
{
    static const QRegularExpression gap(u"^/api/|\\.grafana\\.app|[^A-Za-z0-9]"_s);
    QString id = fromUtf8(methodName(route.method)).toLower();
    for (const QString &word : fromUtf8(route.pattern).replace(routeParameterForm(), u"by/\\2"_s).split(gap, Qt::SkipEmptyParts))
        id += word.left(1).toUpper() + word.mid(1);
    const bool hasDuplicate = route.pattern.ends_with("/_activate") || route.pattern.starts_with("/public-"); // same id as another route
    return hasDuplicate ? QString(id + u'_') : id;
}

void writeApiContents(JsonWriter &json, const std::vector<ApiOperation::Content> &contents)
{
    json.key("content").beginObject();
    for (const ApiOperation::Content &content : contents)
        json.key(content.mediaType).beginObject().rawMember("schema", content.schema).endObject();
    json.endObject();
}

void writeApiParameters(JsonWriter &json, const QString &pattern, const std::string &query)
{
    json.key("parameters").beginArray();
    for (auto found = routeParameterForm().globalMatch(pattern); found.hasNext();) {
        const QRegularExpressionMatch parameter = found.next();
        json.beginObject().member("name", parameter.captured(2)).member("in", "path").member("required", true);
        if (parameter.captured(1) == "*"_L1)
            json.member("description", "The rest of the path, including slashes").member("x-rest", true);
        json.rawMember("schema", R"({"type":"string"})").endObject();
    }
    if (const auto schema = JsonDocument::parse(query)) {
        for (const auto &[name, value] : schema->root()["properties"].members())
            json.beginObject().member("name", name).member("in", "query").rawMember("schema", value.json()).endObject();
    }
    json.endArray();
}

void writeApiOperation(JsonWriter &json, const Route &route, const QString &pattern, const ApiOperation &operation)
{
    json.key(lowered(methodName(route.method))).beginObject().member("operationId", operationIdOf(route));
    json.key("tags").beginArray().value(operation.group).endArray();
    json.member("summary", operation.summary);
    json.member("x-permission", operation.permission.empty() ? requiredAccess(route.access) : fromUtf8(operation.permission));
    if (route.access.kind == Access::Kind::Public)
        json.rawMember("security", "[]");
    writeApiParameters(json, pattern, operation.query);
    if (!operation.bodies.empty() && route.method != Method::Get) {
        writeApiContents(json.key("requestBody").beginObject(), operation.bodies);
        json.endObject();
    }
    json.key("responses").beginObject();
    for (const auto &[status, contents] : operation.results) {
        const char *meaning = status < "3" ? "Success" : status < "4" ? "Elsewhere" : status < "6" ? "Failure" : "Any other response";
        writeApiContents(json.key(status).beginObject().member("description", meaning), contents);
        json.endObject();
    }
    if (!operation.results.contains("default")) {
        const std::string error = isResourcePath(route.pattern) ? "Status" : "Error";
        writeApiContents(json.key("default").beginObject().member("description", "Failure"),
                         {{"application/json", R"({"$ref":"#/components/schemas/)" + error + "\"}"}});
        json.endObject();
    }
    json.endObject().endObject();
}

/// Excludes catch-all routes. Includes the routes that are served without the router.
std::map<std::string, std::vector<Route>> documentedRoutesByShape(const Router &router)
{
    std::map<std::string, std::vector<Route>> byShape;
    for (std::size_t i = 0; i < router.size(); ++i)
        byShape[routeShapeOf(router.at(i).pattern)].push_back(router.at(i));
    for (const char *page : {"/", "/:", "/public/:"})
        byShape.erase(page);
    std::erase_if(byShape["/apis/:"], [](const Route &route) { return route.method != Method::Get; });
    for (const char *path : {"/api/health", "/healthz", "/livez", "/readyz"})
        byShape[path] = {{Method::Get, path, Access::everyone(), 0, {}}};
    std::erase_if(byShape, [](const auto &each) { return each.second.empty(); });
    return byShape;
}

} // namespace

std::string openApiDocument(const Router &router, const ApiDescription &description, const QString &subUrl, const std::string &version)
{
    const ApiOperation undescribed{"Other", {}, {}, {}, {}, {{"default", {{"*/*", "{}"}}}}};
    return jsonBody([&](JsonWriter &json) {
        json.beginObject().member("openapi", "3.1.0").key("info").beginObject().member("title", "Metrics Dashboard");
        json.member("version", version).endObject();
        json.key("servers").beginArray().beginObject().member("url", subUrl.isEmpty() ? u"/"_s : subUrl).endObject().endArray();
        json.rawMember("security", R"([{"token":[]},{"password":[]}])").key("paths").beginObject();
        for (const auto &[shape, routes] : documentedRoutesByShape(router)) {
            const QString pattern = fromUtf8(routes.at(0).pattern);
            json.key(openApiPathOf(routes.at(0).pattern)).beginObject();
            for (const Route &route : routes) {
                const auto found = description.operations.find(std::string(methodName(route.method)) + ' ' + shape);
                writeApiOperation(json, route, pattern, found == description.operations.end() ? undescribed : found->second);
            }
            json.endObject();
        }
        json.endObject().key("components").beginObject();
        json.rawMember("securitySchemes", R"({"token":{"type":"http","scheme":"bearer"},"password":{"type":"http","scheme":"basic"}})");
        json.key("schemas").beginObject();
        for (const auto &[name, schema] : description.schemas)
            json.rawMember(name, schema);
        json.endObject().endObject().endObject();
    });
}

} // namespace mdash
