#include "features/views/publicdashboards/visitorsroutes.h"

#include "api/codec/bodyreader.h"
#include "api/codec/describedjson.h"
#include "api/content.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/dashboards/content/slug.h"
#include "features/datasources/queries/prometheus/promframes.h"
#include "features/datasources/queries/queryjson.h"
#include "features/views/panels/sharedpanels.h"
#include "features/views/panels/viewresponses.h"
#include "features/views/panels/viewsubject.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void writePublicPanels(JsonWriter &json, const std::vector<PanelModel> &panels)
{
    json.key("panels").beginArray();
    for (const PanelModel &panel : panels) {
        writePanelPosition(json.beginObject(), panel.id, panel.grid);
        writePanelStyle(json, panel, Scope());
        json.rawMember("transformations", "[]").key("targets").beginArray(); // the data has been through them
        for (const Target &target : panel.targets)
            json.beginObject().member("refId", target.refId).endObject();
        json.endArray();
        if (panel.isRow())
            writePublicPanels(json.member("collapsed", panel.collapsed), panel.panels);
        json.endObject();
    }
    json.endArray();
}

/// Writes only fields that are known to be safe, because stored JSON may contain query text under any name.
void writePublicModel(JsonWriter &json, const PublicDashboard &shared, const DashboardModel &model)
{
    json.beginObject().member("id", shared.dashboardId).member("uid", shared.dashboardUid).member("title", model.title);
    json.member("schemaVersion", 39).member("timezone", model.time.timezone).member("refresh", model.time.refresh);
    json.key("time").beginObject().member("from", model.time.from).member("to", model.time.to).endObject();
    json.key("timepicker").beginObject().member("hidden", !shared.selectsTime).endObject();
    writePublicPanels(json, model.panels);
    json.endObject();
}

Result<ViewRequest> readPublicQuery(const Request &request)
{
    const auto id = request.idParam("panelId");
    if (!id)
        return publicDashboardError(ErrorCode::InvalidInput, u"invalidPanelId"_s,
                                    userText("publicDashboards.invalidPanelId", u"Invalid panel id"_s));
    const JsonDocument document = TRY(request.json());
    BodyReader body(document.root());
    BodyReader range(body.object("timeRange"), u"timeRange"_s);
    for (const char *name : {"intervalMs", "maxDataPoints"}) {
        if (body.integer(name) < 0)
            body.refuse(name, userText("expected.nonNegativeNumber", u"a number of 0 or more"_s));
    }
    const qint64 points = body.integer("maxDataPoints");
    const int width = points > 0 ? static_cast<int>(std::min<qint64>(points, 8'000)) : WantedPanel().width;
    ViewRequest wanted{.from = range.text("from").toStdString(),
                       .to = range.text("to").toStdString(),
                       .browserZone = range.text("timezone").toStdString()};
    wanted.panels = {{.id = *id, .width = width}, {.id = *id, .repeatIndex = 0, .width = width}}; // one of the two exists
    TRY(body.done());
    TRY(body.value("timeRange").isNull() ? Result<void>() : range.done());
    return wanted;
}

Response publicEventsResponse(const JsonDocument &line)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginArray();
        for (const JsonValue &item : line.root()["items"].elements()) {
            const std::vector<JsonValue> panels = item["panels"].elements();
            const qint64 time = item["time"].integer();
            json.beginObject()
                .member("time", time)
                .member("timeEnd", item["timeEnd"].integer(time))
                .member("isRegion", item["timeEnd"].exists());
            json.member("text", u"%1\n%2"_s.arg(item["title"].text(), item["text"].text()).trimmed())
                .member("color", item["colour"].string());
            json.member("panelId", panels.size() == 1 ? panels.front().integer() : 0);
            json.rawMember("tags", item["tags"].exists() ? item["tags"].json() : "[]").endObject();
        }
        json.endArray();
    }));
}

bool hasPublicPanel(const std::vector<PanelModel> &panels, qint64 id)
{
    return std::ranges::any_of(panels,
                               [id](const PanelModel &panel) { return panel.isRow() ? hasPublicPanel(panel.panels, id) : panel.id == id; });
}

ViewRequest allowedRequest(const PublicDashboard &shared, ViewRequest wanted)
{
    if (!shared.selectsTime) {
        wanted.from = wanted.to = wanted.timezone = wanted.weekStart = std::string();
        wanted.loadedRange.reset();
    }
    return wanted;
}

/// A transformation may give a frame a refId of its own. That frame is listed under the first query.
QueryResults resultsByQuery(QueryResult data, const std::vector<std::string> &refIds)
{
    const std::string first = refIds.empty() ? "A" : refIds.front();
    QueryResults results;
    for (Frame &frame : data.frames) {
        const bool isOfQuery = std::ranges::count(refIds, frame.refId) > 0 || frame.refId.ends_with(instantRefIdSuffix);
        results[isOfQuery ? frame.refId : first].frames.push_back(std::move(frame));
    }
    if (results.empty() || data.error)
        results[first].error = data.error;
    return results;
}

ViewTerms publicViewTerms(const PublicDashboard &shared, const std::shared_ptr<QueryResults> &seen)
{
    const auto withoutQueries = [seen](const PanelInstance &instance, const Scope &scope, PanelPlan &plan, QueryResults &results) {
        const HiddenNames names = hiddenNamesOf(plan, results);
        QueryResult data = sharedPanelData(plan, std::exchange(results, {}), scope, names);
        const auto aliased = panelWithAliases(*instance.panel, scope, names);
        if (seen) {
            keepVisibleData(data, aliased ? *aliased : *instance.panel, plan, scope);
            *seen = resultsByQuery(std::exchange(data, {}), plan.order);
        }
        replacePanelData(plan, results, std::move(data));
        plan.shownAs = aliased;
    };
    return {.isForVisitor = true,
            .showsAnnotations = shared.showsAnnotations && !seen,
            .onAnswers = withoutQueries,
            .needsEachPanel = seen != nullptr,
            .publishedAt = shared.createdAt};
}

} // namespace

void VisitorsRoutes::declare(Router &router)
{
    const std::string one = "/api/public/dashboards/:code";
    router.add({Method::Get, one, Access::everyone(), 0, handler(this, &VisitorsRoutes::read)});
    router.add({Method::Post, one + "/view", Access::everyone(), Effect::reads(), 256_KiB, handler(this, &VisitorsRoutes::view)});
    router.add(
        {Method::Post, one + "/panels/:panelId/query", Access::everyone(), Effect::reads(), 16_KiB, handler(this, &VisitorsRoutes::query)});
    router.add({Method::Get, one + "/annotations", Access::everyone(), 0, handler(this, &VisitorsRoutes::annotations)});
}

Result<VisitorsRoutes::Visit> VisitorsRoutes::open(const Request &request)
{
    return m_shared.open(request.param("code")).and_then([this](const PublicDashboard &shared) { return load(shared); });
}

/// The dashboard is read with the permissions of the administrator who published it. Everything else runs without permissions.
Result<VisitorsRoutes::Visit> VisitorsRoutes::load(const PublicDashboard &shared)
{
    // Uses an id that no real caller has, because reads are cached by id for use during a database outage.
    const Principal publisher{.kind = Principal::Kind::ApiKey, .userId = {-1}, .orgId = shared.orgId, .role = OrgRole::Admin};
    const PanelsService::Loaded loaded = TRY(m_panels.load(publisher, shared.dashboardUid));
    if (!shared.hasChoices && m_panels.keepGuessedSources(shared.orgId, loaded)) // otherwise the next visit tries again
        static_cast<void>(m_store.noteChoices(shared.dashboardId));
    return Visit{shared, {{loaded.stored.id, loaded.stored.uid, loaded.stored.version}, loaded.dashboard}};
}

void VisitorsRoutes::storeGuessedSources()
{
    for (const PublicDashboard &shared : m_store.withoutChoices().value_or(std::vector<PublicDashboard>()))
        static_cast<void>(load(shared));
}

Result<std::shared_ptr<BodyStream>> VisitorsRoutes::show(const Visit &visit, ViewRequest wanted, const std::shared_ptr<QueryResults> &seen)
{
    return m_panels.view({.orgId = visit.shared.orgId}, visit.loaded, allowedRequest(visit.shared, std::move(wanted)),
                         publicViewTerms(visit.shared, seen));
}

Result<Response> VisitorsRoutes::read(const Request &request, const Principal &)
{
    return open(request).map([](const Visit &visit) {
        DashboardMeta meta;
        meta.slug = slugOf(visit.shared.title);
        meta.version = visit.loaded.stored.version;
        meta.expires = fromUtf8(formatTimestamp(0));
        meta.created = fromUtf8(formatTimestamp(visit.shared.createdAt));
        meta.updated = fromUtf8(formatTimestamp(visit.shared.updatedAt));
        meta.hasPublicDashboard = meta.publicDashboardEnabled = true;
        meta.publicDashboardUid = visit.shared.uid;
        return Response::json(jsonBody([&](JsonWriter &json) {
            writePublicModel(json.beginObject().rawMember("meta", jsonOf(meta)).key("dashboard"), visit.shared,
                             *visit.loaded.dashboard->model);
            json.endObject();
        }));
    });
}

Result<Response> VisitorsRoutes::view(const Request &request, const Principal &)
{
    const Visit visit = TRY(open(request));
    const ViewRequest wanted = TRY(visitorsViewRequestIn(request));
    const ViewBody body = TRY(m_panels.sharedView({.orgId = visit.shared.orgId}, visit.loaded, allowedRequest(visit.shared, wanted),
                                                  publicViewTerms(visit.shared, nullptr)));
    return viewResponse(body, request);
}

Reply VisitorsRoutes::query(const Request &request, const Principal &)
{
    const auto visit = open(request);
    auto wanted = TRY(visit.and_then([&](const Visit &) { return readPublicQuery(request); }));
    const DashboardModel &model = *visit->loaded.dashboard->model;
    if (!hasPublicPanel(model.panels, wanted.panels->front().id))
        return publicDashboardError(ErrorCode::NotFound, u"panelNotFound"_s,
                                    userText("publicDashboards.panelNotFound", u"Public dashboard panel not found"_s));
    wanted.openRows = allRowsOpen(model);
    const auto seen = std::make_shared<QueryResults>();
    return responseAfterView(m_panels, show(*visit, wanted, seen),
                             [seen](const ViewOutline &) { return Response::json(writeQueryResults(*seen), hasError(*seen) ? 400 : 200); });
}

Reply VisitorsRoutes::annotations(const Request &request, const Principal &)
{
    ViewRequest wanted{.from = request.query("from").value_or(QString()).toStdString(),
                       .to = request.query("to").value_or(QString()).toStdString()};
    wanted.panels.emplace();
    const auto lines = open(request).and_then([&](const Visit &visit) { return show(visit, wanted); });
    return responseAfterView(m_panels, lines,
                             [](const ViewOutline &outline) { return JsonDocument::parse(outline.annotations).map(publicEventsResponse); });
}

} // namespace mdash
