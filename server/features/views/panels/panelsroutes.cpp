#include "features/views/panels/panelsroutes.h"

#include "api/codec/describedjson.h"
#include "api/views/missingsourcetypes.h"
#include "api/views/panelviewtypes.h"
#include "base/try.h"
#include "features/datasources/queries/postingqueries.h"
#include "features/views/panels/viewresponses.h"
#include "platform/work/continuation.h"

#include <QUrlQuery>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

template<>
inline constexpr auto members<LinkedSpan> =
    MemberList{member("traceId", &LinkedSpan::traceId), member("spanId", &LinkedSpan::spanId), member("name", &LinkedSpan::name),
               member("service", &LinkedSpan::service), member("start", &LinkedSpan::start),   member("duration", &LinkedSpan::duration),
               member("tags", &LinkedSpan::tags)};

ViewRequest viewInAddress(const Request &request)
{
    const auto text = [&](const char *name) { return request.query(name).value_or(QString()).toStdString(); };
    ViewRequest view{.from = text("from"), .to = text("to"), .timezone = text("timezone")};
    view.compareWith = text("compareWith");
    view.rounded = text("rounded");
    const QUrlQuery query(QString::fromStdString(request.rawQuery).replace(u'+', u"%20"_s)); // browsers write a blank so
    for (const auto &[name, value] : query.queryItems(QUrl::FullyDecoded)) {
        if (name.startsWith("var-"_L1))
            view.variables[name.mid(4).toStdString()].push_back(value.toStdString());
        else if (name.endsWith("dtab"_L1))
            view.tabs[name.toStdString()] = value.toStdString();
    }
    return view;
}

namespace {

std::string writeOptions(const OptionsPage &page)
{
    return jsonBody([&](JsonWriter &json) {
        json.beginObject().key("options").beginArray();
        for (const VariableOption &option : page.options)
            json.beginObject().member("text", option.text).member("value", option.value).endObject();
        json.endArray().member("total", page.total).member("page", page.page).endObject();
    });
}

} // namespace

void PanelsRoutes::declare(Router &router)
{
    const Access reads = Access::to("dashboards:read");
    router.add({Method::Post, "/api/dashboards/uid/:uid/view", reads, Effect::reads(), 256_KiB, handler(this, &PanelsRoutes::view),
                WithoutDatabase::Remembers});
    router.add(routeForQueries("/api/panels/preview", Access::to("datasources:explore|dashboards:write"), 16_MiB,
                               handler(this, &PanelsRoutes::preview)));
    router.add({Method::Post, "/api/datasources/uid/:uid/span-links", Access::to("datasources:query"), Effect::reads(), 1_MiB,
                handler(this, &PanelsRoutes::spanLinks)});
    router.add({Method::Get, "/api/dashboards/uid/:uid/variables/:name/options", reads, 0, handler(this, &PanelsRoutes::options)});
    router.add({Method::Get, "/api/datasources/uid/:uid/traces/:id", reads, 0, handler(this, &PanelsRoutes::trace)});
    const Access writes = Access::to("dashboards:create|dashboards:write");
    router.add({Method::Post, "/api/dashboards/missing-datasources", writes, Effect::reads(), 16_MiB,
                handler(this, &PanelsRoutes::missingSources)});
    router.add({Method::Put, "/api/dashboards/uid/:uid/datasources", Access::to("dashboards:write"),
                Effect::writes({"dashboard", "uid"})
                    .worded(userText("auditAction.choseDataSources", u"{actor} chose data sources for {object}"_s)),
                16_KiB, handler(this, &PanelsRoutes::chooseSources)});
}

Result<Response> PanelsRoutes::missingSources(const Request &request, const Principal &caller)
{
    return request.json()
        .and_then([&](const JsonDocument &body) { return m_panels.missingSources(caller, body.root().member("dashboard").json()); })
        .map([](std::vector<MissingSource> missing) { return Response::json(jsonOf(MissingSourceList{std::move(missing)})); });
}

Result<Response> PanelsRoutes::chooseSources(const Request &request, const Principal &caller)
{
    return request.json()
        .and_then([](const JsonDocument &body) { return readBody<SourceChoiceList>(body.root()); })
        .and_then([&](const SourceChoiceList &list) { return m_panels.chooseSources(caller, request.param("uid"), list.choices); })
        .map([] { return Response::message("Data source substitutes saved"); });
}

Result<Response> PanelsRoutes::view(const Request &request, const Principal &caller)
{
    ViewRequest wanted = TRY(viewRequestIn(request));
    PanelsService::Loaded loaded = TRY(m_panels.load(caller, request.param("uid")));
    if (wanted.data)
        wanted.data->isRestricted = !m_authorizer.hasAction(caller, "datasources:query").value_or(false);
    const ViewBody body = TRY(m_panels.sharedView(caller, std::move(loaded), std::move(wanted)));
    return viewResponse(body, request);
}

Result<Response> PanelsRoutes::preview(const Request &request, const Principal &caller)
{
    const auto body = request.json();
    if (!body)
        return tl::unexpected(body.error());
    const JsonValue dashboard = body->root()["dashboard"];
    if (!dashboard.isObject())
        return fail(ErrorCode::InvalidInput,
                    userText("panels.dashboardMissing", u"dashboard is missing: expected the JSON of a dashboard"_s));
    return readViewRequest(body->root())
        .and_then([&](ViewRequest wanted) { return m_panels.preview(caller, dashboard.json(), std::move(wanted)); })
        .map(viewLinesResponse);
}

QFuture<Result<Response>> PanelsRoutes::options(const Request &request, const Principal &caller)
{
    OptionsRequest wanted;
    wanted.uid = request.param("uid");
    wanted.variable = request.param("name").toStdString();
    wanted.label = request.query("label").value_or(QString()).toStdString();
    wanted.search = request.query("search").value_or(QString()).toStdString();
    wanted.page = static_cast<std::size_t>(std::clamp<qint64>(request.queryInteger("page", 1), 1, 1'000'000));
    wanted.view = viewInAddress(request);
    return whenFinished(m_panels.options(caller, wanted), [](const Result<OptionsPage> &page) {
        return page.map([](const OptionsPage &found) { return Response::json(writeOptions(found)); });
    });
}

Result<Response> PanelsRoutes::trace(const Request &request, const Principal &caller)
{
    return m_panels.trace(caller, request.param("uid").toStdString(), request.param("id").toStdString(), viewInAddress(request))
        .map(viewLinesResponse);
}

Result<Response> PanelsRoutes::spanLinks(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    const LinkedSpan span = TRY(readBody<LinkedSpan>(body.root()));
    const view::Links links = TRY(m_panels.spanLinks(caller, request.param("uid").toStdString(), span));
    return Response::json(jsonOf(links));
}

} // namespace mdash
