#include "features/datasources/queries/answeredqueries.h"

#include "base/try.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/resultmemory.h"
#include "platform/work/continuation.h"

using namespace Qt::Literals::StringLiterals;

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
        closeTruncatedResponse(response->body);
    const MemoryCharge memory = response->memory;
    const std::size_t body = response->body.size(), parsing = sizeOfParsing(response->body);
    if (const auto room = memory.add(parsing); !room) {
        memory.release(body);
        return tl::unexpected(room.error());
    }
    auto frames = read(*std::move(response));
    memory.release(body + parsing);
    TRY(memory.add(frames ? sizeOf(*frames) : 0));
    if (isCut && !frames)
        return fail(ErrorCode::TooLarge, userText("queries.responseOver64MiB", u"The response exceeds the limit of 64 MiB"_s),
                    QStringLiteral("egress.tooLarge"));
    if (isCut)
        addWarning(*frames,
                   userText("queries.responseTruncated",
                            u"The response is larger than 64 MiB and was truncated: choose a shorter time range or fewer series."_s));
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
        ready->request.waits = asked.waits;
        ready->request.memory = asked.memory;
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
