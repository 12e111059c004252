#include "features/alerting/images/alertimagesfeature.h"

#include "base/utf8.h"
#include "features/alerting/states/alertinstance.h"
#include "features/views/rendering/rendererprogram.h"
#include "platform/work/continuation.h"
#include "platform/work/knowncrashes.h"

#include <QPromise>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr Millis imageTimeRange = std::chrono::hours(1), imageLifetime = std::chrono::days(7);
constexpr std::size_t maxImageVariablesLength = 1'200; // keeps the link within the 2,048 characters that chat services accept

QFuture<Result<std::string>> cachedImage(Result<std::string> png)
{
    return QtFuture::makeReadyFuture(std::move(png));
}

WorkLabelPtr labelOfImage(const AlertImage &image, int dashboardVersion)
{
    const std::string rule = image.ruleUid.toStdString();
    return makeLabel({WorkKind::Image, image.orgId.value, rule, std::to_string(image.panelId), dashboardVersion,
                      shortHashOf(image.dashboardUid.toStdString()), "images"});
}

} // namespace

AlertImagesNode::AlertImagesNode(NodeBase &node)
    : m_node(node), m_isEnabled(node.settings->boolean(u"unified_alerting.screenshots"_s, u"capture"_s) && !rendererProgram().isEmpty()),
      m_links(node.secretKey)
{}

qint64 AlertImagesNode::now() const
{
    return (m_node.clock.now() + m_node.clockOffset()).time_since_epoch().count();
}

std::string AlertImagesNode::urlOf(ImageAccess &access, const AlertInstance &alert) const
{
    const auto dashboard = alert.annotations.find("__dashboardUid__"), panel = alert.annotations.find("__panelId__");
    if (!m_isEnabled || dashboard == alert.annotations.end() || panel == alert.annotations.end() || alert.ruleUid.startsWith(u'('))
        return {};
    const qint64 second = now() / 1'000 * 1'000; // so that the alerts of a notification share one image
    const auto stored = alert.annotations.find("__dashboardVariables__");
    const std::string variables = stored == alert.annotations.end() ? std::string() : stored->second;
    const qint64 panelId = fromUtf8(panel->second).toLongLong();
    const AlertImage image{alert.orgId, second, panelId, fromUtf8(dashboard->second), alert.ruleUid, fromUtf8(variables)};
    const auto mayShow = [&] { return Result<bool>(access.mayShow(image)); };
    if (variables.size() > maxImageVariablesLength || !containedUnlessRefused(labelOfImage(image, 0), mayShow).value_or(false))
        return {};
    return m_node.rootUrl.toString(QUrl::FullyEncoded).toStdString() + "render/alerts/" + m_links.nameOf(image);
}

QFuture<Result<std::string>> AlertImagesNode::png(const QString &url)
{
    const QString name = url.section(u'/', -1);
    const auto image = m_links.imageNamed(name);
    if (!m_isEnabled || !image || now() - image->at > imageLifetime.count())
        return cachedImage(
            fail(ErrorCode::NotFound, userText("notifications.imageNotFound", u"image not found: alert images are kept for 7 days"_s)));
    if (const std::lock_guard lock(m_mutex); const std::string *drawn = m_drawn[name])
        return cachedImage(*drawn);
    const auto promise = std::make_shared<QPromise<Result<std::string>>>();
    promise->start();
    const auto finish = [this, name, promise](const Result<std::string> &drawn) {
        if (const std::lock_guard lock(m_mutex); drawn)
            m_drawn.insert(name, new std::string(*drawn), std::ssize(*drawn));
        promise->addResult(drawn);
        promise->finish();
    };
    const auto draw = [finish, image](Worker &worker) {
        const Work work(labelOfImage(*image, 0), [finish](const Error &error) { finish(tl::unexpected(error)); });
        work.run([&] { whenFinished(worker.draw(*image), finish); });
    };
    if (!m_post(draw))
        finish(fail(ErrorCode::Unavailable, userText("notifications.imageNodeBusy", u"this node is too busy to render images"_s)));
    return promise->future();
}

AlertImagesWorker::AlertImagesWorker(WorkerBase &worker, Dependencies deps)
    : m_node(deps.get<AlertImagesNode>()), m_access(worker.database, deps.get<ContentNode>().catalogue, *worker.node.settings),
      m_panels(deps.get<PanelsWorker>().service), m_rendering(deps.get<RenderingWorker>().routes),
      m_timeout(worker.node.settings->duration(u"unified_alerting.screenshots"_s, u"capture_timeout"_s))
{}

void AlertImagesWorker::declare(Router &router)
{
    router.add({Method::Get, "/render/alerts/:code", Access::everyone(), 0,
                [this](const Request &request, const Principal &) { return fileReply(m_node.png(request.param("code")), "image/png"); }});
}

QFuture<Result<std::string>> AlertImagesWorker::draw(const AlertImage &image)
{
    const Request link{.rawQuery = image.variables.toStdString()};
    const auto panel = PanelReference::parse(link.query("viewPanel").value_or(QString()));
    ViewRequest view = renderedViewOf(link, panel && panel->id == image.panelId ? panel : std::nullopt);
    view.from = std::to_string(image.at - imageTimeRange.count());
    view.to = std::to_string(image.at);
    view.hasUntrustedVariables = !view.variables.empty(); // an annotation's template can insert any label value
    const Principal viewer = m_access.viewerOf(image);
    const RenderJob job{{.panelId = image.panelId, .width = 1'000, .height = 500, .theme = "light"}, m_timeout};
    const auto drawing = m_panels.load(viewer, image.dashboardUid).and_then([&](const PanelsService::Loaded &loaded) {
        return containedUnlessRefused(labelOfImage(image, loaded.stored.version), [&] {
            workFailPoint(FailPoint::WorkImage);
            return Result<QFuture<Result<std::string>>>(m_rendering.draw(viewer, image.dashboardUid, job, std::move(view)));
        });
    });
    return drawing ? *drawing : cachedImage(tl::unexpected(drawing.error()));
}

} // namespace mdash
