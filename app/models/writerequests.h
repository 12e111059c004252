#pragma once

#include "client/clusterclient.h"
#include "models/jobs.h"

namespace mdash::console {

/// A read request that checks whether the object that a write creates exists. A 404 response means that it does not.
struct ExistenceCheck
{
    QString path;
    std::function<bool(const ApiResponse &)> exists; // called on a worker thread
    /// What happens if the object exists before the write: the node rejects the write, the write is skipped, or this cannot happen and is
    /// not checked.
    enum class IfExists { Rejected, Skip, Impossible } ifExists = IfExists::Rejected;
};

/// One write or read request in a batch, such as "disable" for one of the selected users.
struct WriteRequest
{
    QString subject; // names the affected object in error messages
    ApiCall call;
    std::function<Result<void>(const ApiResponse &)> onResponse = {}; // handles the response, and may reject it
    bool dependsOnPrevious = false; // skipped if the previous request failed
    /// The effect of repeating the request. With Unknown, it is never retried unless it has an existence check.
    enum class Idempotency { Unknown, Idempotent, NotFoundOnRepeat } idempotency = Idempotency::Unknown;
    std::optional<ExistenceCheck> existenceCheck = {};
};

/// Sends @p request so that it takes effect once. If the outcome is unknown, retries on the next available node, as far as `idempotency` or
/// `existenceCheck` allow. `onResponse` is not called if the existence check replaces a lost response. Calls @p done unless @p context has
/// been destroyed.
void sendIdempotent(ClusterClient &client, QObject *context, WriteRequest request, std::function<void(const Result<void> &)> done);

/// A job for one change. Cancelling it stops every request that carries `ticket` and has not been sent yet.
struct ChangeJob
{
    Jobs::Number number = 0;
    std::shared_ptr<ChangeTicket> ticket;
};
[[nodiscard]] ChangeJob startChangeJob(ClusterClient &client, Jobs &jobs, const QString &title);

/// The result of each request, in order. Shorter than the batch if it was cancelled.
using BatchResults = std::vector<Result<void>>;

/// Sends @p requests sequentially and shows them as one job. Cancelling the job stops the requests that have not been sent yet. A failed
/// request does not stop the others, and the job lists all failures. Calls @p done unless @p context has been destroyed. The user can retry
/// the failed requests if they are writes with a known `idempotency`, or reads in a batch without @p done. A retry does not call @p done.
void runBatch(ClusterClient &client, Jobs &jobs, QObject *context, const QString &title, std::vector<WriteRequest> requests,
              std::function<void(const BatchResults &)> done);

} // namespace mdash::console
