#pragma once

#include "features/views/panels/panelsservice.h"
#include "platform/http/router.h"

namespace mdash {

// Helpers shared by all routes that show a dashboard.

[[nodiscard]] Result<ViewRequest> viewRequestIn(const Request &request);
/// Omits the options that only members may request.
[[nodiscard]] Result<ViewRequest> visitorsViewRequestIn(const Request &request);
[[nodiscard]] Response viewLinesResponse(std::shared_ptr<BodyStream> stream);
/// Cached lines are sent compressed if @p request accepts that.
[[nodiscard]] Response viewResponse(const ViewBody &body, const Request &request);
/// Replies with the result of @p response, which is called on this thread when @p view has finished.
[[nodiscard]] Reply responseAfterView(PanelsService &panels, const Result<std::shared_ptr<BodyStream>> &view,
                                      const std::function<Result<Response>(const ViewOutline &)> &response);

} // namespace mdash
