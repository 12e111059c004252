#pragma once

#include "features/identity/preferences/preferredlanguages.h"
#include "features/views/panels/panelsservice.h"
#include "features/views/rendering/panelreference.h"
#include "features/views/rendering/renderqueue.h"
#include "platform/http/router.h"

namespace mdash {

class RenderRoutes
{
public:
    RenderRoutes(RenderQueue &queue, PanelsService &panels, PreferredLanguages &languages)
        : m_queue(queue), m_panels(panels), m_languages(languages)
    {}
    void declare(Router &router);

    /// Renders the dashboard as @p caller sees it. @p view provides the time range and variables. The render request determines the panels.
    [[nodiscard]] QFuture<Result<std::string>> draw(const Principal &caller, const QString &uid, const RenderJob &job, ViewRequest view);

private:
    Reply render(const Request &request, const Principal &caller);

    RenderQueue &m_queue;
    PanelsService &m_panels;
    PreferredLanguages &m_languages;
};

/// The time range, variables and tabs in the URL of @p request, and the clone that @p panel names.
[[nodiscard]] ViewRequest renderedViewOf(const Request &request, const std::optional<PanelReference> &panel);

[[nodiscard]] Reply fileReply(QFuture<Result<std::string>> file, std::string contentType);

} // namespace mdash
