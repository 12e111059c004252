#include "features/views/rendering/renderroutes.h"

#include "base/commontexts.h"
#include "base/utf8.h"
#include "features/views/panels/panelsroutes.h"
#include "platform/work/continuation.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Reads a query string and keeps the first error.
struct RenderParameters
{
    [[nodiscard]] QString text(std::string_view name) const { return request.query(name).value_or(QString()); }

    void reject(std::string_view name, const UserText &expected)
    {
        if (result)
            result = fail(ErrorCode::InvalidInput,
                          userText("validation.parameterExpected", u"%1 is \"%2\": expected %3"_s, name, text(name).left(100), expected));
    }

    template<class Number>
    Number number(std::string_view name, Number defaultValue, Number minimum, Number limit)
    {
        if (const double value = text(name).toDouble(); value >= minimum && value <= limit)
            return static_cast<Number>(value);
        if (!text(name).isEmpty())
            reject(name, userText("expected.numberInRange", u"a number from %1 to %2"_s, minimum, limit));
        return defaultValue;
    }

    /// The first of @p choices is the default.
    QString choice(std::string_view name, const QStringList &choices)
    {
        const QString value = text(name).isEmpty() ? choices.first() : text(name).toLower();
        if (!choices.contains(value))
            reject(name, joinWithOr(choices));
        return value;
    }

    const Request &request;
    Result<void> result{};
};

std::optional<PanelReference> readRenderedPanel(RenderParameters &given)
{
    const std::string_view name = given.text("viewPanel").isEmpty() ? "panelId" : "viewPanel";
    auto panel = PanelReference::parse(given.text(name));
    if (!panel && (!given.text(name).isEmpty() || given.request.path.starts_with("/render/d-solo/")))
        given.reject(name, userText("expected.panelIdOrKey", u"a panel id such as 2 or panel-2"_s));
    return panel;
}

RenderRequest readRenderRequest(RenderParameters &given, const std::optional<PanelReference> &panel)
{
    constexpr int minSide = 16;
    RenderRequest renderRequest;
    if (panel)
        renderRequest.panelId = panel->id;
    renderRequest.isPdf = given.choice("encoding", {u"png"_s, u"pdf"_s}) == "pdf"_L1;
    renderRequest.isPortrait = given.choice("orientation", {u"landscape"_s, u"portrait"_s}) == "portrait"_L1;
    renderRequest.theme = renderRequest.isPdf && given.text("theme").isEmpty()
                              ? "light"
                              : given.choice("theme", {u"dark"_s, u"light"_s, u"contrast"_s}).toStdString();
    renderRequest.hasHeader = !given.request.query("kiosk");
    renderRequest.width = given.number("width", renderRequest.panelId ? renderRequest.width : RenderRequest::dashboardWidth, minSide,
                                       RenderRequest::maxSideLength);
    if (!renderRequest.panelId)
        renderRequest.height = RenderRequest::fullHeight;
    if (given.text("height") != "-1"_L1 && (renderRequest.panelId || !renderRequest.isPdf))
        renderRequest.height = given.number("height", renderRequest.height, minSide, RenderRequest::maxSideLength);
    renderRequest.scale = given.number("scale", 1.0, 0.25, 4.0);
    renderRequest.zone = given.text("tz").toStdString();
    if (!zoneNamed(renderRequest.zone))
        given.reject("tz", userText("expected.timeZone", u"a time zone such as Europe/Berlin"_s));
    return renderRequest;
}

} // namespace

void RenderRoutes::declare(Router &router)
{
    for (const char *path : {"/render/d/:uid", "/render/d/:uid/:slug", "/render/d-solo/:uid", "/render/d-solo/:uid/:slug"})
        router.add({Method::Get, path, Access::to("dashboards:read"), 0, handler(this, &RenderRoutes::render)});
}

QFuture<Result<std::string>> RenderRoutes::draw(const Principal &caller, const QString &uid, const RenderJob &job, ViewRequest view)
{
    const RenderRequest &renderRequest = job.renderRequest;
    view.browserZone = renderRequest.zone;
    view.reveal = renderRequest.panelId.value_or(0);
    view.everyTab = view.everyRow = renderRequest.isPdf || view.cloneValues;
    if (const int clone = view.revealedClone.value_or(0); renderRequest.panelId)
        view.panels = std::vector<WantedPanel>{{*renderRequest.panelId, std::nullopt, renderRequest.width, renderRequest.height},
                                               {*renderRequest.panelId, clone, renderRequest.width, renderRequest.height}};
    else
        view.window.emplace(renderRequest.width, renderRequest.height == RenderRequest::fullHeight ? 1e7 : renderRequest.height);
    return m_queue.render(job, [&] { return m_panels.view(caller, uid, std::move(view)); });
}

Reply RenderRoutes::render(const Request &request, const Principal &caller)
{
    RenderParameters given{request};
    const auto panel = readRenderedPanel(given);
    RenderJob job{readRenderRequest(given, panel), std::chrono::seconds(given.number("timeout", 60, 1, 300)), request.isUnwanted};
    ViewRequest view = renderedViewOf(request, panel);
    if (const auto now = given.number<qint64>("now", 0, 1, 7'000'000'000'000); now > 0)
        view.now = TimePoint(Millis(now));
    if (!given.result)
        return Result<Response>(tl::unexpected(given.result.error()));
    const QString requested = given.text("lang").left(40);
    job.renderRequest.language = (requested.isEmpty() ? m_languages.of(caller.orgId, caller.userId).tag() : requested).toStdString();
    return fileReply(draw(caller, request.param("uid"), job, std::move(view)), job.renderRequest.isPdf ? "application/pdf" : "image/png");
}

ViewRequest renderedViewOf(const Request &request, const std::optional<PanelReference> &panel)
{
    ViewRequest view = viewInAddress(request);
    if (panel && panel->cloneIndex > 0)
        view.revealedClone = panel->cloneIndex;
    if (panel)
        view.cloneValues = panel->cloneValues;
    return view;
}

Reply fileReply(QFuture<Result<std::string>> file, std::string contentType)
{
    return whenFinished(file, [type = std::move(contentType)](const Result<std::string> &created) {
        return created.map([&](const std::string &bytes) { return Response{.contentType = type, .body = bytes}; });
    });
}

} // namespace mdash
