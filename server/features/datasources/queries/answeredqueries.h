#pragma once

#include "features/datasources/queries/datasourcequery.h"
#include "platform/net/egress.h"
#include "platform/work/executor.h"

#include <atomic>
#include <chrono>

namespace mdash {

/// The result of a query, or the next request on the way to it. It has no default constructor, so that a Result<Frames> converts only
/// through from(): Result's own conversion leaks the default value that it overwrites.
struct QueryStep
{
    using Read = std::function<Result<QueryStep>(EgressResponse)>; // runs on the executor

    QueryStep(Frames result) : frames(std::move(result)) {} // NOLINT(google-explicit-constructor)
    /// @p reader returns a Result of Frames or of the step after it.
    template<class Reader>
    QueryStep(EgressRequest next, Reader reader)
        : request(std::move(next)),
          read([reader = std::move(reader)](EgressResponse response) { return from(reader(std::move(response))); })
    {}

    template<class T>
    [[nodiscard]] static Result<QueryStep> from(Result<T> result)
    {
        return std::move(result).map([](T value) { return QueryStep(std::move(value)); });
    }

    Frames frames;
    EgressRequest request; // its keepsBeginning applies only to panels
    Read read; // empty once there is a result
};

/// A query with its first request.
struct SentQuery
{
    /// @p reader is as for QueryStep.
    template<class Reader>
    SentQuery(std::string id, EgressRequest first, Reader reader)
        : refId(std::move(id)), request(std::move(first)), read(QueryStep({}, std::move(reader)).read)
    {}

    std::string refId;
    EgressRequest request;
    QueryStep::Read read;
};

/// Follows the steps of @p query, of which there may be 200.
[[nodiscard]] QFuture<QueryResult> runSteps(Egress &egress, const Executor &executor, const DataQuery &query, Result<QueryStep> first);

/// Sends what @p prepare makes of each query, and gathers what came.
[[nodiscard]] QFuture<QueryResults> sendAll(Egress &egress, const Executor &executor, const std::vector<DataQuery> &queries,
                                            const std::function<Result<SentQuery>(const DataQuery &)> &prepare);

/// What @p read makes of @p response; of one that is cut, with a warning.
[[nodiscard]] Result<Frames> framesOfResponse(Result<EgressResponse> response, const std::function<Result<Frames>(EgressResponse)> &read);

/// @p futures when all have their results. Cancelled if one of them is: a node that ends drops the work on answers.
template<class T>
[[nodiscard]] QFuture<QList<QFuture<T>>> whenAllAnswered(const std::vector<QFuture<T>> &futures)
{
    if (futures.empty())
        return readyFuture(QList<QFuture<T>>());
    struct Gathering
    {
        QList<QFuture<T>> all;
        std::atomic<std::size_t> missing;
        QPromise<QList<QFuture<T>>> promise{};
    };
    const std::shared_ptr<Gathering> gathering(new Gathering{{futures.begin(), futures.end()}, futures.size()});
    gathering->promise.start();
    for (const QFuture<T> &future : futures) {
        whenFinished(future, [gathering](const T &) {
            if (--gathering->missing > 0)
                return;
            gathering->promise.addResult(std::move(gathering->all));
            gathering->promise.finish();
        });
    }
    return gathering->promise.future();
}

using AnsweredQuery = std::pair<std::string, QueryResult>; // with its refId

/// @p results has what failed before.
[[nodiscard]] QFuture<QueryResults> gatherAnswers(std::vector<QFuture<AnsweredQuery>> answers, QueryResults results);

} // namespace mdash
