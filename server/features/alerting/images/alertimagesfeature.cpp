#include "features/alerting/pictures/alertpicturesfeature.h"

#include "base/utf8.h"
#include "features/alerting/states/alertinstance.h"
#include "features/rendering/rendererprogram.h"
#include "platform/work/continuation.h"

#include <QPromise>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr Millis pictureSpan = std::chrono::hours(1), pictureLife = std::chrono::days(7);

QFuture<Result<std::string>> pictureAtHand(Result<std::string> png)
{
    return QtFuture::makeReadyFuture(std::move(png));
}

} // namespace

AlertPicturesNode::AlertPicturesNode(NodeBase &node)
    : m_node(node), m_isOn(node.settings->boolean(u"unified_alerting.screenshots"_s, u"capture"_s) && !rendererProgram().isEmpty()),
      m_links(node.secretKey)
{}

qint64 AlertPicturesNode::now() const
{
    return (m_node.clock.now() + m_node.clockOffset()).time_since_epoch().count();
}

std::string AlertPicturesNode::urlOf(PictureAccess &access, const AlertInstance &alert) const
{
    const auto dashboard = alert.annotations.find("__dashboardUid__"), panel = alert.annotations.find("__panelId__");
    if (!m_isOn || dashboard == alert.annotations.end() || panel == alert.annotations.end() || alert.ruleUid.startsWith(u'('))
        return {};
    const qint64 second = now() / 1'000 * 1'000; // so that the alerts of a message share their picture
    const AlertPicture picture{alert.orgId, second, fromUtf8(panel->second).toLongLong(), fromUtf8(dashboard->second), alert.ruleUid};
    if (!access.mayShow(picture))
        return {};
    return m_node.rootUrl.toString(QUrl::FullyEncoded).toStdString() + "render/alerts/" + m_links.nameOf(picture);
}

QFuture<Result<std::string>> AlertPicturesNode::png(const QString &url)
{
    const QString name = url.section(u'/', -1);
    const auto picture = m_links.pictureNamed(name);
    if (!m_isOn || !picture || now() - picture->at > pictureLife.count())
        return pictureAtHand(fail(ErrorCode::NotFound, u"no such picture: those of alerts are shown for 7 days"_s));
    if (const std::lock_guard lock(m_mutex); const std::string *drawn = m_drawn[name])
        return pictureAtHand(*drawn);
    const auto promise = std::make_shared<QPromise<Result<std::string>>>();
    promise->start();
    const auto finish = [this, name, promise](const Result<std::string> &drawn) {
        if (const std::lock_guard lock(m_mutex); drawn)
            m_drawn.insert(name, new std::string(*drawn), std::ssize(*drawn));
        promise->addResult(drawn);
        promise->finish();
    };
    if (!m_post([finish, picture](Worker &worker) { whenFinished(worker.draw(*picture), finish); }))
        finish(fail(ErrorCode::Unavailable, u"this node is too busy for pictures"_s));
    return promise->future();
}

AlertPicturesWorker::AlertPicturesWorker(WorkerBase &worker, Needs needs)
    : m_node(needs.get<AlertPicturesNode>()), m_access(worker.database, needs.get<ContentNode>().catalogue, *worker.node.settings),
      m_rendering(needs.get<RenderingWorker>().routes),
      m_timeout(worker.node.settings->duration(u"unified_alerting.screenshots"_s, u"capture_timeout"_s))
{}

void AlertPicturesWorker::declare(Router &router)
{
    router.add({Method::Get, "/render/alerts/:code", Access::everyone(), 0,
                [this](const Request &request, const Principal &) { return fileReply(m_node.png(request.param("code")), "image/png"); }});
}

QFuture<Result<std::string>> AlertPicturesWorker::draw(const AlertPicture &picture)
{
    return m_rendering.draw(m_access.viewerOf(picture), picture.dashboardUid,
                            {{.panelId = picture.panelId, .width = 1'000, .height = 500, .theme = "light"}, m_timeout},
                            {.from = std::to_string(picture.at - pictureSpan.count()), .to = std::to_string(picture.at)});
}

} // namespace mdash
