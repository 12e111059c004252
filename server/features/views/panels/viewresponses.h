#pragma once

#include "features/panels/panelsservice.h"
#include "platform/http/router.h"

namespace mdash {

// What all routes do that show a dashboard.

[[nodiscard]] Result<ViewRequest> viewRequestIn(const Request &request);
/// Without what only members may ask for.
[[nodiscard]] Result<ViewRequest> visitorsViewRequestIn(const Request &request);
[[nodiscard]] Response viewLinesAnswer(std::shared_ptr<BodyStream> stream);
/// What @p answer makes, on this thread, when @p view is over.
[[nodiscard]] Reply answerAfterView(PanelsService &panels, const Result<std::shared_ptr<BodyStream>> &view,
                                    const std::function<Result<Response>(const ViewOutline &)> &answer);

} // namespace mdash
