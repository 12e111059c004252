#pragma once

#include "features/views/panels/panelsservice.h"
#include "platform/http/authenticator.h"
#include "platform/http/router.h"

namespace mdash {

/// Time, variables and tabs, as the addresses of dashboards have them.
[[nodiscard]] ViewRequest viewInAddress(const Request &request);

/// The streamed view of dashboards, and what a page asks besides.
class PanelsRoutes
{
public:
    PanelsRoutes(PanelsService &panels, Authorizer &authorizer) : m_panels(panels), m_authorizer(authorizer) {}
    void declare(Router &router);

private:
    Result<Response> view(const Request &request, const Principal &caller);
    Result<Response> preview(const Request &request, const Principal &caller);
    Result<Response> trace(const Request &request, const Principal &caller);
    Result<Response> spanLinks(const Request &request, const Principal &caller);
    Result<Response> missingSources(const Request &request, const Principal &caller);
    Result<Response> chooseSources(const Request &request, const Principal &caller);
    QFuture<Result<Response>> options(const Request &request, const Principal &caller);

    PanelsService &m_panels;
    Authorizer &m_authorizer;
};

} // namespace mdash
