#include "features/views/panels/viewresponses.h"

#include "platform/http/compression.h"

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
        wanted.shownVariables.clear();
        wanted.changedVariables.clear();
        wanted.reuse = wanted.stages = false;
        wanted.now.reset();
        return wanted;
    });
}

Response viewLinesResponse(std::shared_ptr<BodyStream> stream)
{
    // Responses to POST are never cached. With no-store, Chromium reports some fully read streams as aborted.
    return Response::stream(std::move(stream), "application/x-ndjson").header("Cache-Control", "private, no-cache");
}

Response viewResponse(const ViewBody &body, const Request &request)
{
    const auto *lines = std::get_if<JoinedText>(&body);
    if (!lines)
        return viewLinesResponse(std::get<std::shared_ptr<BodyStream>>(body));
    const bool compresses = acceptsCoding(request.headerList("accept-encoding"), "gzip");
    Response response = viewLinesResponse(nullptr);
    response.body = compresses ? lines->gzipped() : lines->plain();
    response.header("Vary", "Accept-Encoding");
    if (compresses)
        response.header("Content-Encoding", "gzip");
    return response;
}

Reply responseAfterView(PanelsService &panels, const Result<std::shared_ptr<BodyStream>> &view,
                        const std::function<Result<Response>(const ViewOutline &)> &response)
{
    if (!view)
        return tl::unexpected(view.error());
    const auto promise = std::make_shared<QPromise<Result<Response>>>();
    promise->start();
    panels.await(*view, [promise, response](const Result<ViewOutline> &outline) {
        promise->addResult(outline.and_then(response));
        promise->finish();
    });
    return promise->future();
}

} // namespace mdash
