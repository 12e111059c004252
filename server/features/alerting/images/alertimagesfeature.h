#pragma once

#include "features/alerting/pictures/pictureaccess.h"
#include "features/content/contentfeature.h"
#include "features/rendering/renderingfeature.h"

#include <QCache>

namespace mdash {

struct AlertInstance;
class AlertPicturesWorker;

/// The pictures of alert messages. A message names one by its address, and it is drawn when somebody asks. Thread-safe.
class AlertPicturesNode
{
public:
    using Worker = AlertPicturesWorker;
    explicit AlertPicturesNode(NodeBase &node);
    void attach(PostTo<Worker> post) { m_post = std::move(post); }

    /// Empty if the alert has no panel that it may show, or pictures are off. @p access is the calling thread's.
    [[nodiscard]] std::string urlOf(PictureAccess &access, const AlertInstance &alert) const;
    /// By its address or the last part of it. Fails with NotFound, or as RenderQueue::render(); cancelled if the workers end.
    [[nodiscard]] QFuture<Result<std::string>> png(const QString &url);

private:
    [[nodiscard]] qint64 now() const;

    const NodeBase &m_node;
    const bool m_isOn;
    const PictureLinks m_links;
    PostTo<Worker> m_post;
    std::mutex m_mutex; // guards m_drawn
    QCache<QString, std::string> m_drawn{8 << 20}; // bytes
};

class AlertPicturesWorker
{
public:
    using Needs = Uses<AlertPicturesNode, ContentNode, RenderingWorker>;
    AlertPicturesWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router);

    [[nodiscard]] QFuture<Result<std::string>> draw(const AlertPicture &picture);

private:
    AlertPicturesNode &m_node;
    PictureAccess m_access;
    RenderRoutes &m_rendering;
    const Millis m_timeout;
};

} // namespace mdash
