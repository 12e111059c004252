#include "features/dashboards/annotations/annotationsroutes.h"

#include "api/codec/bodyreader.h"
#include "base/try.h"
#include "features/identity/people/avatar.h"

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

qint64 annotationLimitOf(const Request &request)
{
    constexpr qint64 defaultValue = 100, limit = 50'000;
    const qint64 wanted = request.queryInteger("limit", defaultValue);
    return wanted < 1 ? defaultValue : std::min(wanted, limit);
}

void writeStoredAnnotation(JsonWriter &json, const StoredAnnotation &one)
{
    json.beginObject().member("id", one.id).member("alertId", one.ruleId).member("alertName", one.ruleTitle);
    json.member("dashboardId", one.dashboardId).key("dashboardUID");
    if (one.dashboardUid.isEmpty())
        json.null();
    else
        json.value(one.dashboardUid);
    json.member("panelId", one.panelId).member("userId", one.userId.value).member("newState", one.newState);
    json.member("prevState", one.previousState).member("created", one.createdAt).member("updated", one.updatedAt);
    json.member("time", one.time).member("timeEnd", one.timeEnd).member("text", one.text).key("tags").beginArray();
    for (const QString &tag : one.tags)
        json.value(tag);
    json.endArray().member("login", one.login).member("email", one.email);
    json.member("avatarUrl", one.login.isEmpty() ? std::string() : avatarPath(one.email, one.login))
        .rawMember("data", one.data)
        .endObject();
}

Response annotationAdded(qint64 id, std::string_view message)
{
    return Response::json(jsonBody([&](JsonWriter &json) { json.beginObject().member("id", id).member("message", message).endObject(); }));
}

Result<StoredAnnotation> readNewAnnotation(const JsonDocument &document)
{
    BodyReader body(document.root());
    StoredAnnotation annotation{.dashboardId = body.integer("dashboardId"),
                                .panelId = body.integer("panelId"),
                                .dashboardUid = body.text("dashboardUID"),
                                .time = body.integer("time"),
                                .timeEnd = body.integer("timeEnd"),
                                .text = body.text("text"),
                                .tags = body.texts("tags")};
    if (!body.value("data").isNull())
        annotation.data = body.value("data").json();
    return body.done().map([&] { return annotation; });
}

Result<StoredAnnotation> readGraphiteEvent(const JsonDocument &document)
{
    constexpr double lastSecond = 253'402'300'799; // end of the year 9999; as milliseconds, a day in 1978
    BodyReader body(document.root());
    StoredAnnotation annotation{.text = body.requiredText("what")};
    if (const QString more = body.text("data"); !more.isEmpty())
        annotation.text += u'\n' + more;
    annotation.tags = body.value("tags").isString() ? body.text("tags").split(u' ') : body.texts("tags");
    const JsonValue when = body.value("when");
    if (!when.isNull() && (!when.isNumber() || std::abs(when.number()) > lastSecond * 1'000))
        body.refuse("when", userText("expected.unixTime", u"Unix time in seconds or milliseconds"_s));
    if (!body.problem().isEmpty())
        return refuse(userText("annotations.graphiteSaveFailed", u"Failed to save Graphite annotation"_s), body.problem());
    annotation.time = std::llround(when.number() * (std::abs(when.number()) > lastSecond ? 1 : 1'000));
    return annotation;
}

Result<AnnotationChange> readAnnotationChange(const JsonDocument &document, bool isFull)
{
    BodyReader body(document.root());
    AnnotationChange change{body.integer("time"), body.integer("timeEnd"), {}, {}, {}};
    if (const QString text = body.text("text"); isFull || !text.isEmpty())
        change.text = text;
    if (isFull || !body.value("tags").isNull())
        change.tags = body.texts("tags");
    if (!body.value("data").isNull())
        change.data = body.value("data").json();
    if (isFull && change.timeEnd == 0)
        change.timeEnd = change.time;
    return body.done().map([&] { return change; });
}

} // namespace

void AnnotationsRoutes::declare(Router &router)
{
    const Access reads = Access::to("annotations:read"), creates = Access::to("annotations:create");
    const Access writes = Access::to("annotations:write"), deletes = Access::to("annotations:delete");
    const std::string all = "/api/annotations", one = all + "/:annotationId";
    const Effect changes = Effect::writes({"annotation", "id annotationId", one});
    router.add({Method::Get, all, reads, 0, handler(this, &AnnotationsRoutes::list)});
    router.add({Method::Post, all, creates, changes, 128_KiB, handler(this, &AnnotationsRoutes::create)});
    router.add({Method::Get, all + "/tags", reads, 0, handler(this, &AnnotationsRoutes::tags)});
    router.add({Method::Post, all + "/graphite", creates, changes, 128_KiB, handler(this, &AnnotationsRoutes::createAsGraphite)});
    router.add({Method::Post, all + "/mass-delete", deletes,
                Effect::command("annotation")
                    .worded(userText("auditAction.deletedAnnotationsPanel", u"{actor} deleted the annotations of a panel"_s)),
                4_KiB, handler(this, &AnnotationsRoutes::removeMany)});
    router.add({Method::Get, one, reads, 0, handler(this, &AnnotationsRoutes::read)});
    router.add({Method::Put, one, writes, changes, 128_KiB, handler(this, &AnnotationsRoutes::change)});
    router.add({Method::Patch, one, writes, changes, 128_KiB, handler(this, &AnnotationsRoutes::change)});
    router.add({Method::Delete, one, deletes, changes, 1_KiB, handler(this, &AnnotationsRoutes::remove)});
}

Result<Response> AnnotationsRoutes::list(const Request &request, const Principal &caller)
{
    const auto number = [&](std::string_view name) { return request.queryInteger(name, 0); };
    const auto text = [&](std::string_view name) { return request.query(name).value_or(QString()); };
    const AnnotationFilter filter{.from = number("from"),
                                  .to = number("to"),
                                  .dashboardId = number("dashboardId"),
                                  .panelId = number("panelId"),
                                  .userId = number("userId"),
                                  .ruleId = number("alertId"),
                                  .dashboardUid = text("dashboardUID"),
                                  .ruleUid = text("alertUID"),
                                  .tags = tidyAnnotationTags(request.queryAll("tags")),
                                  .matchesAnyTag = request.queryBoolean("matchAny"),
                                  .withAnnotations = text("type") != "alert"_L1,
                                  .withAlerts = text("type") != "annotation"_L1,
                                  .limit = annotationLimitOf(request)};
    return m_annotations.list(caller, filter).map([](const std::vector<StoredAnnotation> &found) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const StoredAnnotation &each : found)
                writeStoredAnnotation(json, each);
            json.endArray();
        }));
    });
}

Result<Response> AnnotationsRoutes::tags(const Request &request, const Principal &caller)
{
    return m_annotations.tags(caller, request.query("tag").value_or(QString())).map([&](const std::map<QString, qint64> &counts) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().key("result").beginObject().key("tags").beginArray();
            for (qint64 remaining = annotationLimitOf(request); const auto &[tag, count] : counts) {
                if (remaining-- > 0)
                    json.beginObject().member("tag", tag).member("count", count).endObject();
            }
            json.endArray().endObject().endObject();
        }));
    });
}

Result<Response> AnnotationsRoutes::read(const Request &request, const Principal &caller)
{
    const qint64 id = TRY(request.idParam("annotationId"));
    return m_annotations.get(caller, id).map([](const StoredAnnotation &annotation) {
        return Response::json(jsonBody([&](JsonWriter &json) { writeStoredAnnotation(json, annotation); }));
    });
}

Result<Response> AnnotationsRoutes::create(const Request &request, const Principal &caller)
{
    const StoredAnnotation annotation = TRY(request.json().and_then(readNewAnnotation));
    return m_annotations.create(caller, annotation).map([](qint64 id) { return annotationAdded(id, "Annotation added"); });
}

Result<Response> AnnotationsRoutes::createAsGraphite(const Request &request, const Principal &caller)
{
    const StoredAnnotation annotation = TRY(request.json().and_then(readGraphiteEvent));
    return m_annotations.create(caller, annotation).map([](qint64 id) { return annotationAdded(id, "Graphite annotation added"); });
}

Result<Response> AnnotationsRoutes::change(const Request &request, const Principal &caller)
{
    const bool isFull = request.method == Method::Put;
    const auto id = TRY(request.idParam("annotationId"));
    const JsonDocument body = TRY(request.json());
    const AnnotationChange wanted = TRY(readAnnotationChange(body, isFull));
    return m_annotations.change(caller, id, wanted).map([&] {
        return Response::message(isFull ? "Annotation updated" : "Annotation patched");
    });
}

Result<Response> AnnotationsRoutes::remove(const Request &request, const Principal &caller)
{
    const qint64 id = TRY(request.idParam("annotationId"));
    TRY(m_annotations.remove(caller, id));
    return Response::message("Annotation deleted");
}

Result<Response> AnnotationsRoutes::removeMany(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    const qint64 id = body.integer("annotationId"), dashboardId = body.integer("dashboardId"), panelId = body.integer("panelId");
    const QString dashboardUid = body.text("dashboardUID");
    if (id == 0 && (panelId == 0 || (dashboardId == 0 && dashboardUid.isEmpty())))
        body.refuse("annotationId", userText("expected.annotationSelector", u"an id, or panelId with dashboardUID or dashboardId"_s));
    TRY(body.done());
    TRY(id != 0 ? m_annotations.remove(caller, id) : m_annotations.removeOfPanel(caller, dashboardUid, dashboardId, panelId));
    return Response::message("Annotations deleted");
}

} // namespace mdash
