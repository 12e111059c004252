#include "features/panels/viewanswers.h"

#include <QPromise>

namespace mdash {

Result<ViewRequest> viewRequestIn(const Request &request)
{
    return request.json().and_then([](const JsonDocument &body) { return readViewRequest(body.root()); });
}

Result<ViewRequest> visitorsViewRequestIn(const Request &request)
{
    return viewRequestIn(request).map([](ViewRequest wanted) {
        wanted.variables.clear();
        wanted.reuse = wanted.stages = false;
        wanted.now.reset();
        return wanted;
    });
}

Response viewLinesAnswer(std::shared_ptr<BodyStream> stream)
{
    // No cache keeps the answer to a POST. With no-store, Chromium reports some streams that were read to their end as aborted.
    return Response::stream(std::move(stream), "application/x-ndjson").header("Cache-Control", "private, no-cache");
}

Reply answerAfterView(PanelsService &panels, const Result<std::shared_ptr<BodyStream>> &view,
                      const std::function<Result<Response>(const ViewOutline &)> &answer)
{
    if (!view)
        return tl::unexpected(view.error());
    const auto promise = std::make_shared<QPromise<Result<Response>>>();
    promise->start();
    panels.await(*view, [promise, answer](const Result<ViewOutline> &outline) {
        promise->addResult(outline.and_then(answer));
        promise->finish();
    });
    return promise->future();
}

} // namespace mdash
