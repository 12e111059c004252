#include "models/writerequests.h"

#include "client/writeguard.h"
#include "models/offthread.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// A write in progress.
struct PendingWrite
{
    ClusterClient &client;
    QObject *context;
    WriteRequest request;
    std::function<void(const Result<void> &)> done;
    int ambiguousAttempts = 0; // number of attempts with an unknown outcome
};

constexpr int maxAmbiguousAttempts = 4;

/// A load balancer returns 502 or 504 for a node that failed, and a node returns 503 if it lost the database during a commit.
bool isAmbiguousFailure(const Error &error)
{
    const bool isOfNode = !error.messageId.isEmpty();
    return error.code == ErrorCode::Unavailable || (!isOfNode && (error.code == ErrorCode::Timeout || error.code == ErrorCode::Internal));
}

void checkExistence(const std::shared_ptr<PendingWrite> &pending, const ExistenceCheck &existenceCheck,
                    std::function<void(const Result<bool> &)> received)
{
    pending->client.send(
        {.path = existenceCheck.path}, pending->context,
        [context = pending->context, exists = existenceCheck.exists, received = std::move(received)](const Result<ApiResponse> &response) {
            if (!response)
                return received(response.error().code == ErrorCode::NotFound ? Result<bool>(false) : tl::unexpected(response.error()));
            offThread(context, [exists, stored = *response] { return exists(stored); }, received);
        });
}

void sendPendingWrite(const std::shared_ptr<PendingWrite> &pending);

void retryPendingWrite(const std::shared_ptr<PendingWrite> &pending)
{
    if (auto &ticket = pending->request.call.ticket) // the first attempt may have been applied, so the retry cannot be cancelled
        ticket = std::make_shared<ChangeTicket>(ChangeTicket{ticket->title});
    QTimer::singleShot(std::chrono::seconds(pending->ambiguousAttempts - 1), pending->context, [pending] { sendPendingWrite(pending); });
}

void onWriteFailed(const std::shared_ptr<PendingWrite> &pending, const Error &error)
{
    const WriteRequest &request = pending->request;
    if (pending->ambiguousAttempts > 0 && request.idempotency == WriteRequest::Idempotency::NotFoundOnRepeat &&
        error.code == ErrorCode::NotFound)
        return pending->done({});
    const bool shouldContinue = isAmbiguousFailure(error) && ++pending->ambiguousAttempts < maxAmbiguousAttempts;
    // also after a rejection, because a slow node may have applied an earlier attempt
    if (request.existenceCheck && pending->ambiguousAttempts > 0) {
        return checkExistence(pending, *request.existenceCheck, [pending, shouldContinue, error](const Result<bool> &exists) {
            if (exists && *exists)
                pending->done({});
            else if (exists && shouldContinue)
                retryPendingWrite(pending);
            else
                pending->done(tl::unexpected(error));
        });
    }
    if (shouldContinue && request.idempotency != WriteRequest::Idempotency::Unknown)
        return retryPendingWrite(pending);
    pending->done(tl::unexpected(error));
}

void sendPendingWrite(const std::shared_ptr<PendingWrite> &pending)
{
    pending->client.send(pending->request.call, pending->context, [pending](const Result<ApiResponse> &response) {
        if (!response)
            return onWriteFailed(pending, response.error());
        pending->done(pending->request.onResponse ? pending->request.onResponse(*response) : Result<void>());
    });
}

/// A batch in progress. It stays alive while a response is outstanding.
struct Batch
{
    ClusterClient &client;
    Jobs &jobs;
    QPointer<QObject> context;
    QString title;
    std::vector<WriteRequest> requests;
    std::function<void(const BatchResults &)> done;
    Jobs::Number job = 0;
    BatchResults results = {};
    bool isCancelled = false;
};

bool isSkipped(const Batch &batch, std::size_t order)
{
    return order > 0 && batch.requests[order].dependsOnPrevious && !batch.results[order - 1];
}

/// Whether @p request can be retried at any later time. Retrying a read is useless once its caller has been given the failure.
bool isRetryable(const Batch &batch, const WriteRequest &request)
{
    return request.call.isRepeatable ? !batch.done : request.idempotency != WriteRequest::Idempotency::Unknown;
}

/// Returns a function that retries the unfinished requests, or an empty function unless all of them are retryable.
std::function<void()> retryOf(const Batch &batch)
{
    const auto isDone = [&batch](std::size_t order) { return order < batch.results.size() && batch.results[order]; };
    std::vector<WriteRequest> rest;
    for (std::size_t i = 0; i < batch.requests.size(); ++i) {
        if (isDone(i))
            continue;
        if (!isRetryable(batch, batch.requests[i]))
            return {};
        rest.push_back(batch.requests[i]);
        rest.back().dependsOnPrevious = batch.requests[i].dependsOnPrevious && i > 0 && !isDone(i - 1);
    }
    return [&client = batch.client, &jobs = batch.jobs, title = batch.title, rest] { runBatch(client, jobs, &jobs, title, rest, {}); };
}

void finish(const Batch &batch)
{
    std::optional<Error> all; // carries the request info of the first failure
    for (std::size_t i = 0; i < batch.results.size(); ++i) {
        if (batch.results[i] || isSkipped(batch, i))
            continue;
        const QString before = all ? all->detail + u' ' : QString();
        all = all.value_or(batch.results[i].error());
        all->detail = before + u"%1: %2"_s.arg(batch.requests[i].subject, batch.results[i].error().detail);
    }
    if (all)
        batch.jobs.fail(batch.job, *all, retryOf(batch));
    else
        batch.jobs.finish(batch.job);
    if (batch.context && batch.done)
        batch.done(batch.results);
}

void proceed(const std::shared_ptr<Batch> &batch)
{
    if (batch->results.size() == batch->requests.size() || batch->isCancelled)
        return finish(*batch);
    if (isSkipped(*batch, batch->results.size())) {
        batch->results.push_back(batch->results.back());
        return proceed(batch);
    }
    // The client is the context, so the result is reported even if the page has been destroyed.
    sendIdempotent(batch->client, &batch->client, batch->requests[batch->results.size()], [batch](const Result<void> &result) {
        if (!result && result.error().messageId == WriteGuard::rejection)
            batch->isCancelled = true; // one rejection cancels the whole batch
        batch->results.push_back(result);
        const auto count = batch->isCancelled ? std::ranges::count(batch->results, true, [](const auto &each) { return each.has_value(); })
                                              : std::ssize(batch->results);
        batch->jobs.report(batch->job, static_cast<int>(count), static_cast<int>(batch->requests.size()));
        proceed(batch);
    });
}

} // namespace

void sendIdempotent(ClusterClient &client, QObject *context, WriteRequest request, std::function<void(const Result<void> &)> done)
{
    const auto pending = std::make_shared<PendingWrite>(PendingWrite{client, context, std::move(request), std::move(done)});
    const std::optional<ExistenceCheck> &existenceCheck = pending->request.existenceCheck;
    if (!existenceCheck || existenceCheck->ifExists == ExistenceCheck::IfExists::Impossible)
        return sendPendingWrite(pending);
    checkExistence(pending, *existenceCheck,
                   [pending, skipsExisting = existenceCheck->ifExists == ExistenceCheck::IfExists::Skip](const Result<bool> &exists) {
                       if (!exists && isAmbiguousFailure(exists.error()))
                           return pending->done(tl::unexpected(exists.error()));
                       if (exists && *exists && skipsExisting)
                           return pending->done({});
                       if (!exists || *exists)
                           pending->request.existenceCheck.reset(); // the check could not confirm this write
                       sendPendingWrite(pending);
                   });
}

ChangeJob startChangeJob(ClusterClient &client, Jobs &jobs, const QString &title)
{
    const auto ticket = std::make_shared<ChangeTicket>(ChangeTicket{title});
    return {jobs.start(title, [&client, ticket] { client.cancel(*ticket); }), ticket};
}

void runBatch(ClusterClient &client, Jobs &jobs, QObject *context, const QString &title, std::vector<WriteRequest> requests,
              std::function<void(const BatchResults &)> done)
{
    const auto ticket = std::make_shared<ChangeTicket>(ChangeTicket{title});
    for (WriteRequest &request : requests) {
        request.call.ticket = ticket;
        // a retry keeps the organisation after a switch
        request.call.orgId = request.call.orgId ? request.call.orgId : client.organisation();
    }
    const auto batch = std::make_shared<Batch>(Batch{
        .client = client, .jobs = jobs, .context = context, .title = title, .requests = std::move(requests), .done = std::move(done)});
    const auto cancel = [weak = std::weak_ptr(batch), ticket] {
        if (const auto running = weak.lock()) {
            running->isCancelled = true;
            running->client.cancel(*ticket);
        }
    };
    batch->job = jobs.start(title, cancel);
    proceed(batch);
}

} // namespace mdash::console
