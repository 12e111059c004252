#include "features/dashboards/dashboards/dashboardsroutes.h"

#include "api/codec/bodyreader.h"
#include "base/commontexts.h"
#include "base/timestamp.h"
#include "features/dashboards/content/slug.h"
#include "features/dashboards/dashboards/converteddashboard.h"
#include "features/dashboards/dashboards/dashboarddifference.h"
#include "features/dashboards/dashboards/dashboarderrors.h"
#include "features/dashboards/dashboards/dashboardjson.h"
#include "features/dashboards/dashboards/requestbody.h"
#include "panels/upgrade/dashboardforms.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Where the body wants the dashboard; the uid wins.
template<class Command>
void readPlace(BodyReader &body, Command &command)
{
    command.folderUid = body.optionalText("folderUid");
    if (const auto id = body.optionalInteger("folderId"))
        command.folderId = FolderId{*id};
    command.overwrite = body.boolean("overwrite");
}

Result<std::vector<ImportInput>> readInputs(BodyReader &body)
{
    std::vector<ImportInput> inputs;
    for (const JsonValue &value : body.elements("inputs")) {
        BodyReader input(value, u"inputs[%1]"_s.arg(inputs.size()));
        inputs.push_back({input.text("name").toStdString(), input.text("type").toStdString(), input.text("pluginId").toStdString(),
                          input.text("value").toStdString()});
        if (const auto readable = input.done(); !readable)
            return tl::unexpected(readable.error());
    }
    return inputs;
}

/// With or without its group.
QString wantedApiVersion(const Request &request)
{
    return request.query("apiVersion").value_or(QString()).section(u'/', -1);
}

/// Whether a file was posted as it is, without a command around it.
bool isDashboardAlone(const JsonValue &body)
{
    if (body.member("dashboard").exists())
        return false;
    const DashboardForm form = dashboardFormOf(body);
    return form.isV2 || form.resource.exists();
}

Response dashboardVerdict(const QString &text)
{
    const auto verdict = [](int status, const QString &message) {
        const auto write = [&](JsonWriter &json) {
            json.beginObject().member("isValid", status == 200).member("message", message).endObject();
        };
        return Response::json(jsonBody(write), status);
    };
    const std::string json = text.toStdString();
    const auto document = JsonDocument::parse(json);
    if (!document)
        return verdict(400, u"dashboard: "_s + document.error().detail);
    if (const auto flat = flatDashboard(document->root(), json); !flat)
        return verdict(422, flat.error().detail);
    const bool hasTitle = !dashboardFormOf(document->root()).spec["title"].text().trimmed().isEmpty();
    return hasTitle ? verdict(200, {})
                    : verdict(422, withLabel(u"title"_s, userText("annotations.textMissing", u"expected text, got none"_s)));
}

Reply validateDashboardText(const Request &request, const Principal &)
{
    return request.json().and_then([](const JsonDocument &document) {
        BodyReader body(document.root());
        const QString text = body.requiredText("dashboard");
        return body.done().map([&] { return dashboardVerdict(text); });
    });
}

} // namespace

DashboardsRoutes::DashboardsRoutes(DashboardsService &dashboards, DashboardImport &importer, DashboardBodies &answers,
                                   HomeDashboardOf homeOf, QString subUrl, std::string home)
    : m_dashboards(dashboards), m_import(importer), m_answers(answers), m_homeOf(std::move(homeOf)), m_subUrl(std::move(subUrl)),
      m_home(std::move(home))
{
}

void DashboardsRoutes::declare(Router &router)
{
    const Access reads = Access::to("dashboards:read");
    const Access writes = Access::to("dashboards:create|dashboards:write");
    const Effect saves = Effect::writes({"dashboard", "uid id", {}, AuditedObject::Recording::DashboardSave});
    const Effect changes = Effect::writes({"dashboard", "uid id"});
    router.add({Method::Post, "/api/dashboards/db", writes, saves.wideningAccess(), 16_MiB, handler(this, &DashboardsRoutes::save)});
    router.add({Method::Post, "/api/dashboards/import", writes,
                changes.worded(userText("auditAction.imported", u"{actor} imported {object}"_s)).wideningAccess(), 32_MiB,
                handler(this, &DashboardsRoutes::import)});
    router.add({Method::Post, "/api/dashboards/convert", reads, Effect::reads(), 32_MiB, handler(this, &DashboardsRoutes::convert)});
    router.add({Method::Post, "/api/dashboards/validate", writes, Effect::reads(), 16_MiB, validateDashboardText});
    router.add({Method::Post, "/api/dashboards/trim", Access::signedIn(), Effect::reads(), 16_MiB, handler(this, &DashboardsRoutes::trim)});
    router.add(
        {Method::Post, "/api/dashboards/calculate-diff", writes, Effect::reads(), 16_MiB, handler(this, &DashboardsRoutes::difference)},
        OnCopy::Never);
    router.add({Method::Get, "/api/dashboards/home", Access::signedIn(), 0, handler(this, &DashboardsRoutes::home)});
    const auto readAhead = [this](const Request &request, const Principal &caller) {
        m_dashboards.readAhead(caller, request.param("uid"));
    };
    router.add({Method::Get,
                "/api/dashboards/uid/:uid",
                reads,
                0,
                handler(this, &DashboardsRoutes::read),
                WithoutDatabase::Remembers,
                {},
                readAhead});
    router.add({Method::Delete, "/api/dashboards/uid/:uid", reads, changes, 1_KiB, handler(this, &DashboardsRoutes::remove)});
    for (const std::string place : {"/api/dashboards/uid/:uid", "/api/dashboards/id/:id"}) {
        router.add({Method::Get, place + "/versions", reads, 0, handler(this, &DashboardsRoutes::versions)}, OnCopy::Never);
        router.add({Method::Get, place + "/versions/:version", reads, 0, handler(this, &DashboardsRoutes::version)}, OnCopy::Never);
        router.add({Method::Post, place + "/restore", reads,
                    changes.worded(userText("auditAction.restoredEarlierVersion", u"{actor} restored {object} to an earlier version"_s)),
                    16_KiB, handler(this, &DashboardsRoutes::restore)});
    }
}

Result<DashboardView> DashboardsRoutes::named(const Request &request, const Principal &caller)
{
    if (const QString uid = request.param("uid"); !uid.isEmpty())
        return m_dashboards.get(caller, uid);
    return request.idParam("id").and_then([&](qint64 id) { return m_dashboards.getById(caller, DashboardId{id}); });
}

Result<Response> DashboardsRoutes::save(const Request &request, const Principal &caller)
{
    const auto body = jsonOrYamlOf(request);
    if (!body)
        return tl::unexpected(body.error());
    BodyReader root(body->root());
    const JsonValue model = isDashboardAlone(body->root()) ? body->root() : root.requiredObject("dashboard");
    SaveDashboard command;
    readPlace(root, command);
    command.message = root.text("message");
    if (auto readable = root.done(); !readable)
        return tl::unexpected(readable.error());
    if (!hasYamlBody(request))
        command.model = rawMember(request.body, "dashboard"); // as it was sent: order, number forms and unknown members stay
    if (command.model.empty() || !simdjson::validate_utf8(command.model))
        command.model = model.json(); // the member's name was spelled otherwise, or the body came in another encoding
    command.parsed = model;
    return m_dashboards.save(caller, command).map([&](const SavedDashboard &saved) { return Response::json(savedAnswer(saved, m_subUrl)); });
}

Result<Response> DashboardsRoutes::read(const Request &request, const Principal &caller)
{
    const auto view = named(request, caller);
    if (!view)
        return tl::unexpected(view.error());
    const DashboardId id = view->record.entry.id;
    const bool isAsBefore = view->reading != 0 && request.rawQuery.empty() && !caller.staleFor;
    if (auto known = isAsBefore ? m_answers.find(id, view->reading) : nullptr)
        return Response::shared(std::move(known));
    return dashboardAnswer(*view, caller, m_subUrl, wantedApiVersion(request)).map([&](std::string text) {
        auto answer = std::make_shared<const std::string>(std::move(text));
        if (isAsBefore)
            m_answers.put(id, view->reading, answer);
        return Response::shared(std::move(answer));
    });
}

Result<Response> DashboardsRoutes::remove(const Request &request, const Principal &caller)
{
    return m_dashboards.remove(caller, request.param("uid")).map([](const DashboardEntry &entry) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("title", entry.title).member("message", u"Dashboard %1 deleted"_s.arg(entry.title));
            json.member("id", entry.id.value).member("uid", entry.uid).endObject();
        }));
    });
}

Result<Response> DashboardsRoutes::home(const Request &, const Principal &caller)
{
    const auto chosen = m_homeOf(caller);
    if (!chosen)
        return tl::unexpected(chosen.error());
    if (!chosen->isEmpty()) {
        if (const auto view = m_dashboards.get(caller, *chosen)) {
            const QString url = dashboardUrl(m_subUrl, view->record.entry.uid, view->record.entry.title);
            return Response::json(jsonBody([&](JsonWriter &json) { json.beginObject().member("redirectUri", url).endObject(); }));
        }
    }
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().key("meta").beginObject().member("isHome", true).member("canSave", false).member("canEdit", caller.role >= OrgRole::Editor);
        json.member("canAdmin", false).member("canStar", false).member("canDelete", false).member("slug", "").member("url", "");
        json.member("expires", formatTimestamp(0)).member("created", formatTimestamp(0)).member("updated", formatTimestamp(0));
        json.member("updatedBy", "").member("createdBy", "").member("version", 0).member("hasAcl", false).member("isFolder", false);
        json.member("folderId", 0).member("folderUid", "").member("folderTitle", "General").member("folderUrl", "");
        json.member("provisioned", false).member("provisionedExternalId", "").endObject().rawMember("dashboard", m_home).endObject();
    }));
}

Result<Response> DashboardsRoutes::import(const Request &request, const Principal &caller)
{
    const auto body = jsonOrYamlOf(request);
    if (!body)
        return tl::unexpected(body.error());
    const JsonValue root = body->root();
    ImportDashboard command;
    command.model = isDashboardAlone(root) ? root : root.member("dashboard");
    if (!command.model.isObject())
        return fail(ErrorCode::Unprocessable, userText("dashboards.missing", u"Dashboard must be set"_s));
    BodyReader reader(root);
    readPlace(reader, command);
    auto inputs = readInputs(reader);
    const auto readable = reader.done();
    if (!inputs || !readable)
        return tl::unexpected(!inputs ? inputs.error() : readable.error());
    command.inputs = std::move(*inputs);
    return m_import.import(caller, command).map([&](const SavedDashboard &saved) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            const QString url = dashboardUrl(m_subUrl, saved.entry.uid, saved.entry.title);
            json.beginObject().member("uid", saved.entry.uid).member("pluginId", root.member("pluginId").string()).member("title", saved.entry.title);
            json.member("imported", true).member("importedUri", u"db/"_s + slugOf(saved.entry.title)).member("importedUrl", url);
            json.member("slug", slugOf(saved.entry.title)).member("dashboardId", saved.entry.id.value);
            json.member("folderId", saved.folders.empty() ? 0 : saved.folders.back().id.value).member("folderUid", saved.entry.folderUid);
            json.member("importedRevision", saved.entry.version).member("revision", saved.entry.version).member("description", "");
            json.member("path", root.member("path").string()).member("removed", false).endObject();
        }));
    });
}

Result<Response> DashboardsRoutes::convert(const Request &request, const Principal &caller)
{
    const auto body = request.json();
    if (!body)
        return tl::unexpected(body.error());
    const JsonValue dashboard = body->root().member("dashboard");
    if (caller.role < OrgRole::Editor && dashboard.string().size() > 1_MiB) // reading YAML is slow
        return fail(ErrorCode::TooLarge,
                    userText("dashboards.tooLargeForViewers", u"dashboard has %1 bytes of text: the limit for viewers is 1 MiB"_s,
                             dashboard.string().size()));
    return (dashboard.isString() ? dashboardInText(dashboard.string()) : flatDashboard(dashboard, dashboard.json()))
        .and_then([&](const std::string &flat) { return conversionResponse(flat, body->root().member("to").text()); })
        .map([](std::string answer) { return Response::json(std::move(answer)); });
}

Result<Response> DashboardsRoutes::trim(const Request &request, const Principal &)
{
    return request.json().and_then([](const JsonDocument &body) -> Result<Response> {
        BodyReader reader(body.root());
        static_cast<void>(reader.requiredObject("dashboard"));
        if (const auto readable = reader.done(); !readable)
            return tl::unexpected(readable.error());
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().rawMember("dashboard", body.root().member("dashboard").json());
            json.rawMember("meta", body.root().member("meta").json()).endObject();
        }));
    });
}

Result<Response> DashboardsRoutes::versions(const Request &request, const Principal &caller)
{
    const auto view = named(request, caller);
    if (!view)
        return tl::unexpected(view.error());
    const qint64 limit = request.queryInteger("limit", 0);
    const qint64 start = std::max<qint64>(0, request.queryInteger("start", 0));
    return m_dashboards.versions(caller, *view, limit > 0 ? limit : 1000, start).map([&](const std::vector<DashboardVersion> &versions) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const DashboardVersion &each : versions)
                writeVersion(json, each, view->record.entry.uid, nullptr);
            json.endArray();
        }));
    });
}

Result<Response> DashboardsRoutes::version(const Request &request, const Principal &caller)
{
    const auto view = named(request, caller);
    if (!view)
        return tl::unexpected(view.error());
    const int number = request.param("version").toInt();
    auto found = m_dashboards.version(caller, *view, number);
    if (!found)
        return tl::unexpected(found.error());
    const auto stored = std::make_shared<const std::string>(std::move(found->second));
    return storedDashboardAs(stored, wantedApiVersion(request)).map([&](const DashboardBodies::Body &data) {
        return Response::json(jsonBody([&](JsonWriter &json) { writeVersion(json, found->first, view->record.entry.uid, data.get()); }));
    });
}

Result<Response> DashboardsRoutes::restore(const Request &request, const Principal &caller)
{
    const auto body = request.json();
    if (!body)
        return tl::unexpected(body.error());
    const auto view = named(request, caller);
    if (!view)
        return tl::unexpected(view.error());
    BodyReader reader(body->root());
    const int number = reader.version("version");
    const auto replaced = reader.optionalInteger("replacesVersion");
    if (const auto readable = reader.done(); !readable)
        return tl::unexpected(readable.error());
    if (replaced && *replaced != view->record.entry.version)
        return dashboardVersionMismatch();
    return m_dashboards.restore(caller, *view, number).map([&](const SavedDashboard &saved) { return Response::json(savedAnswer(saved, m_subUrl)); });
}

Result<Response> DashboardsRoutes::difference(const Request &request, const Principal &caller)
{
    const auto body = request.json();
    if (!body)
        return tl::unexpected(body.error());
    const auto side = [&](std::string_view name) -> Result<JsonDocument> {
        const JsonValue wanted = body->root().member(name);
        if (wanted.member("unsavedDashboard").isObject())
            return JsonDocument::parse(wanted.member("unsavedDashboard").json());
        return m_dashboards.getById(caller, DashboardId{wanted.member("dashboardId").integer()})
            .and_then([&](const DashboardView &view) { return m_dashboards.version(caller, view, static_cast<int>(wanted.member("version").integer())); })
            .and_then([](const std::pair<DashboardVersion, std::string> &found) { return JsonDocument::parse(found.second); });
    };
    const auto before = side("base");
    if (!before)
        return tl::unexpected(before.error());
    const auto after = side("new");
    if (!after)
        return tl::unexpected(after.error());
    const auto differences = differencesOf(before->root(), after->root());
    if (body->root().member("diffType").string() == "delta")
        return Response::json(differencesDelta(differences));
    Response html = Response::text(differencesHtml(differences));
    html.contentType = "text/html; charset=UTF-8";
    return html;
}

} // namespace mdash
