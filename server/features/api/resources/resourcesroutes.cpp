#include "features/api/resources/resourcesroutes.h"

#include "api/codec/bodyreader.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/api/resources/jsonpatch.h"
#include "features/api/resources/resourcejson.h"
#include "features/api/resources/resourcewatch.h"
#include "platform/crypto/digest.h"
#include "platform/http/resourcestatus.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<Response> resourceResponse(const ResourceCall &call, const Result<Resource> &resource, int status = 200)
{
    return resource.map([&](const Resource &one) { return Response::json(resourceJson(call.type, call.caller.orgId, one), status); });
}

Result<JsonDocument> deleteOptionsOf(const Request &request)
{
    return request.body.empty() ? JsonDocument::parse("{}") : sentResourceDocument(request);
}

Result<bool> requestsDryRun(const Request &request)
{
    QStringList values = request.queryAll("dryRun");
    if (request.method == Method::Delete) {
        const JsonDocument sent = TRY(deleteOptionsOf(request));
        BodyReader options(sent.root());
        values += options.texts("dryRun");
        TRY(options.done());
    }
    if (values.count(u"All"_s) != values.size())
        return fail(ErrorCode::InvalidInput, u"dryRun: expected All, got \"%1\""_s.arg(values.join(u',').left(60)));
    return !values.isEmpty();
}

bool isResourceDryRun(const Request &request, const Principal &)
{
    return requestsDryRun(request).value_or(false);
}

AuditedObject auditedResourceOf(ContentKind kind)
{
    if (kind == ContentKind::Folder)
        return {"folder", "uid name", "/api/folders/:uid"};
    if (kind == ContentKind::Playlist)
        return {"playlist", "uid name", "/api/playlists/:uid"};
    return {"dashboard", "name"};
}

/// Decodes a continue token into the content number of the list's first page and a cursor.
Result<std::pair<qint64, QString>> continuationOf(const QString &token, qint64 newest)
{
    if (token.isEmpty())
        return std::pair(newest, QString());
    const QString text = QString::fromUtf8(QByteArray::fromBase64(token.toLatin1(), QByteArray::Base64UrlEncoding));
    bool isNumber = false;
    const std::pair place(text.section(u' ', 0, 0).toLongLong(&isNumber), text.section(u' ', 1));
    if (!isNumber || place.second.isEmpty())
        return fail(ErrorCode::InvalidInput,
                    u"continue: expected the value of metadata.continue from a list response, got \"%1\""_s.arg(token.left(60)));
    return requireUnexpired(place.first, newest).map([&] { return place; });
}

/// Field ownership is not tracked. An applied spec that is complete replaces the whole spec. Everything else is merged.
std::string withAppliedObject(const JsonValue &present, const JsonValue &applied)
{
    const std::string merged = withMergePatch(present, applied);
    return applied["spec"]["title"].isString() || applied["spec"]["defaults"].isObject()
               ? withMembersOfObject(merged, {{"spec", applied["spec"].json()}})
               : merged;
}

} // namespace

Result<qint64> ResourceCall::number(std::string_view key) const
{
    const QString text = option(key);
    bool isNumber = false;
    const qint64 value = text.toLongLong(&isNumber);
    if (!isNumber && !text.isEmpty())
        return fail(ErrorCode::InvalidInput, u"%1: expected a whole number, got \"%2\""_s.arg(fromUtf8(key), text.left(60)));
    return value;
}

Result<ResourceBody> resourceBodyOf(const ResourceCall &call, const Result<JsonDocument> &document)
{
    return document.and_then([&](const JsonDocument &one) { return ResourceBody::read(call.type, call.caller.orgId, call.name, one); });
}

Result<ResourcePatch> ResourcePatch::of(const Request &request)
{
    static const QStringList kinds{u"application/json-patch+json"_s, u"application/apply-patch+yaml"_s, u"application/merge-patch+json"_s,
                                   u"application/strategic-merge-patch+json"_s};
    const QString media = sentMediaType(request);
    if (!kinds.contains(media))
        return fail(ErrorCode::UnsupportedMedia,
                    u"Content-Type: expected one of %1, got \"%2\""_s.arg(kinds.join(u", "_s), media.left(80)));
    const auto sent = TRY(sentResourceDocument(request));
    return ResourcePatch{sent, media == kinds[0], media == kinds[1]};
}

Result<ResourceBody> ResourcePatch::appliedTo(const ResourceCall &call, const JsonValue &present) const
{
    const auto text = hasOperations ? withJsonPatch(present, sent.root())
                                    : Result<std::string>((isApply ? withAppliedObject : withMergePatch)(present, sent.root()));
    return resourceBodyOf(call, text.and_then([](const std::string &json) { return JsonDocument::parse(json, {.bytes = 16_MiB}); }));
}

Result<ResourcePreconditions> deletionPreconditionsOf(const ResourceCall &call)
{
    const auto sent = TRY(deleteOptionsOf(call.request));
    BodyReader options(sent.root());
    const JsonValue given = options.object("preconditions");
    BodyReader conditions(given, u"preconditions"_s);
    const ResourcePreconditions preconditions{conditions.text("uid"), conditions.text("resourceVersion")};
    TRY(options.done());
    if (given.isObject())
        TRY(conditions.done());
    return preconditions;
}

Response deletionResponse(const ResourceCall &call, const QString &uid)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().member("kind", "Status").member("apiVersion", "v1").rawMember("metadata", "{}").member("status", "Success");
        json.key("details").beginObject().member("name", call.name).member("group", call.type.group().name);
        json.member("kind", call.type.group().plural).member("uid", uid).endObject().endObject();
    }));
}

void addResourceRoute(Router &router, ContentKind kind, Method method, const std::string &path, Access access,
                      std::function<Result<Response>(const ResourceCall &)> response)
{
    addResourceRoute(router, resourceGroupOf(kind), auditedResourceOf(kind), {method, path, std::move(access), std::move(response)});
}

void addResourceRoute(Router &router, const ResourceGroup &kind, const AuditedObject &audited, ResourceRoute route)
{
    const Method method = route.method;
    const auto serve = [&kind, response = std::move(route.response)](const Request &request, const Principal &caller) -> Result<Response> {
        const ResourceType type = ResourceType::of(kind, request.param("version").toStdString());
        if (std::ranges::count(type.group().versions, type.version) == 0)
            return fail(ErrorCode::NotFound,
                        u"version: expected a version listed at /apis, got \"%1\""_s.arg(request.param("version").left(60)));
        if (const QString space = request.param("namespace"); !space.isEmpty() && organisationOfNamespace(space) != caller.orgId)
            return fail(ErrorCode::Forbidden,
                        u"namespace: expected \"%1\", got \"%2\""_s.arg(fromUtf8(namespaceOf(caller.orgId)), space.left(60)));
        const bool isDryRun = TRY(requestsDryRun(request));
        return response({{caller, type, isDryRun}, request, request.param("name")});
    };
    const bool hasObject = method != Method::Get && method != Method::Delete;
    const std::size_t maxBytes = kind.content == ContentKind::Dashboard ? 16_MiB : 1_MiB;
    Effect effect = method == Method::Get ? Effect::reads() : Effect::writes(audited).unless(isResourceDryRun);
    if (method == Method::Put || method == Method::Patch) // they name the folder
        effect = effect.wideningAccess();
    router.add({method, "/apis/" + kind.name + "/:version" + route.path, std::move(route.access), effect, hasObject ? maxBytes : 0, serve});
}

void ResourcesRoutes::declare(Router &router)
{
    for (const ResourceGroup &group : resourceGroups()) {
        if (!group.content)
            continue;
        const auto add = [&](Method method, const std::string &path, const std::string &verb, auto result) {
            const std::string action = group.plural + ':' + (group.content == ContentKind::Playlist && verb != "read" ? "write" : verb);
            addResourceRoute(router, *group.content, method, path, Access::to(action), std::bind_front(result, this));
        };
        const std::string all = "/namespaces/:namespace/" + group.plural, one = all + "/:name";
        for (const std::string &path : {'/' + group.plural, all, one})
            add(Method::Get, path, "read", &ResourcesRoutes::read);
        add(Method::Post, all, "create", &ResourcesRoutes::create);
        add(Method::Put, one, "write", &ResourcesRoutes::replace);
        add(Method::Patch, one, "write", &ResourcesRoutes::patch);
        add(Method::Delete, one, "delete", &ResourcesRoutes::remove);
    }
}

Result<Response> ResourcesRoutes::read(const ResourceCall &call)
{
    const bool watches = call.request.queryBoolean("watch");
    if (!call.name.isEmpty() && !watches) {
        const qint64 seq = TRY(call.number("resourceVersion"));
        return resourceResponse(call, m_reader.get(call.caller, call.type.content, call.name, seq));
    }
    auto query = TRY(ResourceQuery::parse(call.type.content, call.option("labelSelector"), call.option("fieldSelector")));
    if (!call.name.isEmpty())
        query.name = call.name;
    const qint64 newest = TRY(m_reader.newestVersion(call.caller));
    return watches ? watch(call, query, newest) : list(call, query, newest);
}

Result<Response> ResourcesRoutes::list(const ResourceCall &call, const ResourceQuery &query, qint64 newest)
{
    const auto limit = TRY(call.number("limit"));
    const auto place = TRY(continuationOf(call.option("continue"), newest));
    std::string text;
    JsonWriter json(text);
    json.beginObject()
        .member("kind", call.type.group().kind + "List")
        .member("apiVersion", call.type.apiVersion())
        .key("items")
        .beginArray();
    qint64 count = 0;
    QString cursor;
    bool hasMore = false;
    const auto append = [&](Resource &resource) -> Result<bool> {
        hasMore = (limit > 0 && count == limit) || text.size() > 32_MiB;
        if (hasMore)
            return false;
        ++count;
        cursor = query.cursorOf(resource);
        return m_reader.store(call.caller, query.kind).load(resource).map([&](bool isLoaded) {
            if (isLoaded)
                json.raw(resourceJson(call.type, call.caller.orgId, resource));
            return true;
        });
    };
    const auto done = m_reader.forEach(call.caller, query, place.second, append, limit > 0 ? static_cast<std::size_t>(limit) : SIZE_MAX);
    json.endArray().key("metadata").beginObject().member("resourceVersion", std::to_string(place.first));
    if (hasMore)
        json.member("continue", base64Url(u"%1 %2"_s.arg(place.first).arg(cursor).toUtf8()));
    json.endObject().endObject();
    return done.map([&] { return Response::json(std::move(text)); });
}

Result<Response> ResourcesRoutes::watch(const ResourceCall &call, const ResourceQuery &query, qint64 newest)
{
    const auto since = TRY(call.number("resourceVersion"));
    const auto seconds = TRY(call.number("timeoutSeconds"));
    if (query.of != ResourceQuery::Of::Present)
        return fail(ErrorCode::InvalidInput, u"labelSelector: history and trash can be listed, but not watched"_s);
    WatchRequest requested{call.caller, call.type, query};
    requested.marksInitialEventsEnd = call.request.queryBoolean("sendInitialEvents");
    requested.sendsInitialEvents = call.request.queryBoolean("sendInitialEvents", since == 0);
    requested.sendsBookmarks = call.request.queryBoolean("allowWatchBookmarks");
    requested.since = requested.sendsInitialEvents || since == 0 ? newest : since;
    requested.startedAt = newest;
    requested.seconds = seconds > 0 ? seconds : std::numeric_limits<qint64>::max();
    const auto opened = std::make_shared<ResourceWatch>(std::move(requested));
    return m_watches.add(opened).map(
        [&]() -> Response { return Response::stream(opened->stream, "application/json").header("X-Accel-Buffering", "no"); });
}

Result<Response> ResourcesRoutes::create(const ResourceCall &call)
{
    const ResourceBody body = TRY(resourceBodyOf(call, sentResourceDocument(call.request)));
    return resourceResponse(call, m_writer.create(call, body), 201);
}

Result<Response> ResourcesRoutes::replace(const ResourceCall &call)
{
    const ResourceBody body = TRY(resourceBodyOf(call, sentResourceDocument(call.request)));
    return resourceResponse(call, m_writer.update(call, call.name, [&](const JsonValue &) { return body; }));
}

Result<Response> ResourcesRoutes::patch(const ResourceCall &call)
{
    const ResourcePatch sent = TRY(ResourcePatch::of(call.request));
    const auto patched = m_writer.update(call, call.name, [&](const JsonValue &present) { return sent.appliedTo(call, present); });
    const bool isMissing = !patched && patched.error() == resourceNotFound(call.type.content, call.name).value();
    return sent.isApply && isMissing ? create(call) : resourceResponse(call, patched);
}

Result<Response> ResourcesRoutes::remove(const ResourceCall &call)
{
    const ResourcePreconditions preconditions = TRY(deletionPreconditionsOf(call));
    return m_writer.remove(call, call.name, preconditions).map([&](const Resource &gone) {
        return deletionResponse(call, gone.uid(call.type.content));
    });
}

} // namespace mdash
