#pragma once

#include "features/alerting/images/imageaccess.h"
#include "features/dashboards/content/contentfeature.h"
#include "features/views/rendering/renderingfeature.h"

#include <QCache>

namespace mdash {

struct AlertInstance;
class AlertImagesWorker;

/// Panel images for notifications. A notification refers to an image by URL, and the image is rendered on request. Thread-safe.
class AlertImagesNode final : public NodePartWithWorker<AlertImagesWorker>
{
public:
    explicit AlertImagesNode(NodeBase &node);
    void attach(PostTo<Worker> post) override { m_post = std::move(post); }

    /// Empty if the alert has no panel that it may show, or if images are disabled. @p access belongs to the calling thread.
    [[nodiscard]] std::string urlOf(ImageAccess &access, const AlertInstance &alert) const;
    /// @p url is the image's URL or its last segment. Fails with NotFound, or like RenderQueue::render(). Cancelled if the workers stop.
    [[nodiscard]] QFuture<Result<std::string>> png(const QString &url);

private:
    [[nodiscard]] qint64 now() const;

    const NodeBase &m_node;
    const bool m_isEnabled;
    const ImageLinks m_links;
    PostTo<Worker> m_post;
    std::mutex m_mutex; // guards m_drawn
    QCache<QString, std::string> m_drawn{8 << 20}; // limit in bytes
};

class AlertImagesWorker final : public WorkerPart
{
public:
    using Dependencies = Uses<AlertImagesNode, ContentNode, PanelsWorker, RenderingWorker>;
    AlertImagesWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;

    [[nodiscard]] QFuture<Result<std::string>> draw(const AlertImage &image);

private:
    AlertImagesNode &m_node;
    ImageAccess m_access;
    PanelsService &m_panels;
    RenderRoutes &m_rendering;
    const Millis m_timeout;
};

} // namespace mdash
