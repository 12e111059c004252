#pragma once

#include "platform/http/handlercontext.h"
#include "platform/http/originpolicy.h"
#include "platform/http/recentcallers.h"
#include "platform/work/work.h"

#include <functional>
#include <memory>
#include <optional>

namespace mdash {

struct CopyBackend;
class HttpMetrics;
class Worker;

/// Where an answer goes. answer() is called from any thread, and only its first call counts;
/// a sink that dies unanswered answers for itself.
class ReplySink
{
public:
    virtual ~ReplySink() = default;
    virtual void answer(Response response) = 0;
};

/// A request on its way to a worker.
struct Job
{
    Request request;
    std::optional<std::size_t> route; // index in the router; none: nothing matches
    std::shared_ptr<ReplySink> reply;
    std::chrono::steady_clock::time_point arrival = std::chrono::steady_clock::now(); // all of the request was there by then
    std::weak_ptr<const CopyBackend> offeredCopy{}; // in outage mode, unless the job runs on it
    std::shared_ptr<const CopyBackend> copy{}; // once the job has passed to it; `route` is then from its router
};

/// Takes a request through authentication, the cross-site check, the audit and the route's access rule to its handler, on a worker.
/// Immutable, so all workers share one.
class Dispatcher
{
public:
    /// @p subUrl is the path of the root URL without a slash at the end, "" for the root.
    Dispatcher(const HttpOptions &options, std::string subUrl, HttpMetrics &metrics);

    /// The Work of @p job, with a guess at its caller. Its failure becomes the response. @p route may be null. Any thread.
    [[nodiscard]] Work workOf(const Job &job, const Route *route) const;
    /// On @p worker's thread, whose graph is a HandlerContext.
    void serve(Worker &worker, const std::shared_ptr<Job> &job) const;

private:
    [[nodiscard]] static const Route &routeOf(HandlerContext &context, const Job &job);
    void authenticate(Worker &worker, const std::shared_ptr<Job> &job, int waits) const;
    [[nodiscard]] bool passToCopy(HandlerContext &context, const std::shared_ptr<Job> &job, const Authentication &who) const;
    [[nodiscard]] bool leaveSessionToCopy(const std::shared_ptr<Job> &job) const;
    void serveAs(HandlerContext &context, const std::shared_ptr<Job> &job, Authentication who) const;
    [[nodiscard]] Result<Reply> reply(HandlerContext &context, const Job &job, Authentication &who) const;
    [[nodiscard]] Reply run(HandlerContext &context, const Route &route, const Request &request, const Principal &caller) const;
    [[nodiscard]] std::optional<Error> refusal(HandlerContext &context, const Route &route, const Principal &caller) const;
    [[nodiscard]] bool isFromForeignSite(const Request &request, const Authentication &who) const;
    [[nodiscard]] Response refused(const Error &error, const Request &request) const;
    [[nodiscard]] Response toSignIn(const Request &request) const;

    OriginPolicy m_origins, m_webSocketOrigins;
    std::string m_subUrl;
    bool m_secureCookies;
    bool m_compresses;
    HttpMetrics &m_metrics;
    mutable RecentCallers m_recentCallers;
};

/// True for paths whose errors are JSON; everything else is a page.
[[nodiscard]] bool isApiPath(std::string_view path);

} // namespace mdash
