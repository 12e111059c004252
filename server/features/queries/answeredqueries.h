#pragma once

#include "features/queries/datasourcequery.h"
#include "platform/net/egress.h"
#include "platform/work/executor.h"

#include <algorithm>
#include <chrono>

namespace mdash {

/// A query with the one request that answers it, for backends of which each query needs just one.
struct SentQuery
{
    std::string refId;
    EgressRequest request;
    std::function<Result<Frames>(EgressResponse)> read; // runs on the executor
};

/// Sends what @p prepare makes of each query, and gathers what came.
[[nodiscard]] QFuture<QueryResults> sendAll(Egress &egress, const Executor &executor, const std::vector<DataQuery> &queries,
                                            const std::function<Result<SentQuery>(const DataQuery &)> &prepare);

/// What @p read makes of @p response; of one that is cut, with a warning.
[[nodiscard]] Result<Frames> framesOfResponse(Result<EgressResponse> response, const std::function<Result<Frames>(EgressResponse)> &read);

/// As QtFuture::whenAll(), but cancelled if one of @p futures is, which then has no result: a node that ends drops the work on answers.
template<class T>
[[nodiscard]] QFuture<QList<QFuture<T>>> whenAllAnswered(std::vector<QFuture<T>> &futures)
{
    const auto promise = std::make_shared<QPromise<QList<QFuture<T>>>>();
    promise->start();
    QtFuture::whenAll(futures.begin(), futures.end()).then(QtFuture::Launch::Sync, [promise](const QList<QFuture<T>> &all) {
        if (std::ranges::any_of(all, &QFuture<T>::isCanceled))
            promise->future().cancel();
        else
            promise->addResult(all);
        promise->finish();
    });
    return promise->future();
}

using AnsweredQuery = std::pair<std::string, QueryResult>; // with its refId

/// @p results has what failed before.
[[nodiscard]] QFuture<QueryResults> gatherAnswers(std::vector<QFuture<AnsweredQuery>> answers, QueryResults results);

} // namespace mdash
