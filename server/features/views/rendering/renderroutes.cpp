#include "features/rendering/renderroutes.h"

#include "base/utf8.h"
#include "features/panels/panelsroutes.h"
#include "platform/work/continuation.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Reads a query string and keeps the first thing that is wrong with it.
struct RenderParameters
{
    [[nodiscard]] QString text(std::string_view name) const { return request.query(name).value_or(QString()); }

    void refuse(std::string_view name, const QString &expected)
    {
        if (verdict)
            verdict = fail(ErrorCode::InvalidInput, u"%1 is \"%2\": expected %3"_s.arg(fromUtf8(name), text(name).left(100), expected));
    }

    template<class Number>
    Number number(std::string_view name, Number usual, Number least, Number most)
    {
        if (const double value = text(name).toDouble(); value >= least && value <= most)
            return static_cast<Number>(value);
        if (!text(name).isEmpty())
            refuse(name, u"a number from %1 to %2"_s.arg(least).arg(most));
        return usual;
    }

    /// The first of @p choices is the default.
    QString choice(std::string_view name, const QStringList &choices)
    {
        const QString value = text(name).isEmpty() ? choices.first() : text(name).toLower();
        if (!choices.contains(value))
            refuse(name, choices.join(u" or "));
        return value;
    }

    const Request &request;
    Result<void> verdict{};
};

RenderOrder readRenderOrder(RenderParameters &given)
{
    static const QRegularExpression panelKey(uR"(^(?:panel-)?(\d{1,15})$)"_s);
    constexpr int shortestSide = 16;
    RenderOrder order;
    const std::string_view panel = given.text("viewPanel").isEmpty() ? "panelId" : "viewPanel";
    if (const auto id = panelKey.match(given.text(panel)); id.hasMatch())
        order.panelId = id.captured(1).toLongLong();
    else if (!given.text(panel).isEmpty() || given.request.path.starts_with("/render/d-solo/"))
        given.refuse(panel, u"the id of a panel, such as 2 or panel-2"_s);
    order.isPdf = given.choice("encoding", {u"png"_s, u"pdf"_s}) == "pdf"_L1;
    order.isPortrait = given.choice("orientation", {u"landscape"_s, u"portrait"_s}) == "portrait"_L1;
    order.theme = order.isPdf && given.text("theme").isEmpty()
                      ? "light"
                      : given.choice("theme", {u"dark"_s, u"light"_s, u"contrast"_s}).toStdString();
    order.hasHead = !given.request.query("kiosk");
    order.width = given.number("width", order.panelId ? order.width : RenderOrder::dashboardWidth, shortestSide, RenderOrder::longestSide);
    if (!order.panelId)
        order.height = RenderOrder::wholeHeight;
    if (given.text("height") != "-1"_L1 && (order.panelId || !order.isPdf))
        order.height = given.number("height", order.height, shortestSide, RenderOrder::longestSide);
    order.scale = given.number("scale", 1.0, 0.25, 4.0);
    order.zone = given.text("tz").toStdString();
    if (!zoneNamed(order.zone))
        given.refuse("tz", u"a time zone such as Europe/Berlin"_s);
    return order;
}

} // namespace

void RenderRoutes::declare(Router &router)
{
    for (const char *path : {"/render/d/:uid", "/render/d/:uid/:slug", "/render/d-solo/:uid", "/render/d-solo/:uid/:slug"})
        router.add({Method::Get, path, Access::to("dashboards:read"), 0, handler(this, &RenderRoutes::render)});
}

QFuture<Result<std::string>> RenderRoutes::draw(const Principal &caller, const QString &uid, const RenderJob &job, ViewRequest view)
{
    const RenderOrder &order = job.order;
    view.browserZone = order.zone;
    view.reveal = order.panelId.value_or(0);
    view.everyTab = order.isPdf;
    view.everyRow = order.isPdf;
    if (order.panelId) // of a repeated one the first
        view.panels = std::vector<WantedPanel>{{*order.panelId, std::nullopt, order.width, order.height},
                                               {*order.panelId, 0, order.width, order.height}};
    else
        view.window.emplace(order.width, order.height == RenderOrder::wholeHeight ? 1e7 : order.height);
    return m_queue.render(job, [&] { return m_panels.view(caller, uid, std::move(view)); });
}

Reply RenderRoutes::render(const Request &request, const Principal &caller)
{
    RenderParameters given{request};
    RenderJob job{readRenderOrder(given), std::chrono::seconds(given.number("timeout", 60, 1, 300)), request.isUnwanted};
    if (!given.verdict)
        return Result<Response>(tl::unexpected(given.verdict.error()));
    const QString asked = given.text("lang").left(40);
    job.order.language = (asked.isEmpty() ? m_languages.of(caller.orgId, caller.userId).tag() : asked).toStdString();
    return fileReply(draw(caller, request.param("uid"), job, viewInAddress(request)), job.order.isPdf ? "application/pdf" : "image/png");
}

Reply fileReply(QFuture<Result<std::string>> file, std::string contentType)
{
    return whenFinished(file, [type = std::move(contentType)](const Result<std::string> &made) {
        return made.map([&](const std::string &bytes) { return Response{.contentType = type, .body = bytes}; });
    });
}

} // namespace mdash
