#include "features/queries/answeredqueries.h"

#include "features/queries/answerlimits.h"
#include "platform/work/continuation.h"

namespace mdash {
namespace {

QueryResult readAnswer(const SentQuery &query, Result<EgressResponse> response, std::chrono::steady_clock::time_point begun)
{
    QueryResult result;
    auto frames = framesOfResponse(std::move(response), query.read);
    if (frames)
        result.frames = std::move(*frames);
    else
        result.error = frames.error();
    result.took = std::chrono::duration_cast<Millis>(std::chrono::steady_clock::now() - begun);
    return result;
}

} // namespace

Result<Frames> framesOfResponse(Result<EgressResponse> response, const std::function<Result<Frames>(EgressResponse)> &read)
{
    if (!response)
        return tl::unexpected(response.error());
    const bool isCut = response->isCut;
    if (isCut)
        closeCutAnswer(response->body);
    auto frames = read(*std::move(response));
    if (isCut && !frames)
        return fail(ErrorCode::TooLarge, QStringLiteral("The answer is larger than the 64 MiB that are accepted"),
                    QStringLiteral("egress.tooLarge"));
    if (isCut)
        addWarning(*frames,
                   "The answer is larger than 64 MiB, so only its beginning is shown: choose a shorter time range or fewer series.");
    return frames;
}

QFuture<QueryResults> sendAll(Egress &egress, const Executor &executor, const std::vector<DataQuery> &queries,
                              const std::function<Result<SentQuery>(const DataQuery &)> &prepare)
{
    QueryResults results;
    std::vector<QFuture<AnsweredQuery>> answers;
    for (const DataQuery &asked : queries) {
        auto ready = prepare(asked);
        if (!ready) {
            results[asked.refId].error = ready.error();
            continue;
        }
        ready->request.isUnwanted = asked.isUnwanted;
        ready->request.keepsBeginning = asked.appliesFormat;
        auto sent = egress.send(std::move(ready->request));
        answers.push_back(
            thenOn(executor, sent, [query = std::move(*ready), begun = std::chrono::steady_clock::now()](Result<EgressResponse> response) {
                return AnsweredQuery(query.refId, readAnswer(query, std::move(response), begun));
            }));
    }
    return gatherAnswers(std::move(answers), std::move(results));
}

QFuture<QueryResults> gatherAnswers(std::vector<QFuture<AnsweredQuery>> answers, QueryResults results)
{
    using Answer = AnsweredQuery;
    if (answers.empty())
        return readyFuture(std::move(results));
    return whenFinished(whenAllAnswered(answers), [results = std::move(results)](const QList<QFuture<Answer>> &all) mutable {
        for (const QFuture<Answer> &one : all) {
            Answer answer = takeResultOf(one);
            results[answer.first] = std::move(answer.second);
        }
        return std::move(results);
    });
}

} // namespace mdash
