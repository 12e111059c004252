#include "features/datasources/queries/answeredqueries.h"

#include "base/try.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/resultmemory.h"
#include "platform/net/awsresponse.h"
#include "platform/work/continuation.h"
#include "platform/work/work.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct StepRun
{
    Egress &egress;
    Executor executor;
    DataQuery query;
    QPromise<QueryResult> promise{};
    std::chrono::steady_clock::time_point begun = std::chrono::steady_clock::now();
    int requests = 0;
};

Result<QueryStep> stepAfter(Result<EgressResponse> response, const QueryStep::Read &read, const MemoryCharge &memory)
{
    const std::size_t size = response ? response->body.size() : 0;
    QueryStep next{Frames()};
    Frames frames = TRY(framesOfResponse(std::move(response), [&](EgressResponse whole) -> Result<Frames> {
        next = TRY(read(std::move(whole)));
        return std::move(next.frames);
    }));
    next.frames = std::move(frames);
    TRY(memory.add(next.read ? size : 0)); // for what the next step keeps of this page
    return next;
}

void takeStep(const std::shared_ptr<StepRun> &run, Result<QueryStep> step)
{
    constexpr int maxRequests = 200;
    if (step && step->read && ++run->requests > maxRequests)
        step = fail(ErrorCode::TooLarge,
                    userText("queries.tooManyPages", u"The result needs more than %1 requests: narrow the query"_s, maxRequests));
    if (!step || !step->read) {
        const auto took = std::chrono::duration_cast<Millis>(std::chrono::steady_clock::now() - run->begun);
        run->query.memory = {};
        run->promise.addResult(step ? QueryResult{std::move(step->frames), {}, took} : QueryResult{{}, step.error(), took});
        return run->promise.finish();
    }
    step->request.isUnwanted = run->query.isUnwanted;
    step->request.waits = run->query.waits;
    step->request.memory = run->query.memory;
    step->request.keepsBeginning &= run->query.appliesFormat;
    whenFinished(step->request.aws ? sendToAws(run->egress, std::move(step->request)) : run->egress.send(std::move(step->request)),
                 [run, read = std::move(step->read)](const QFuture<Result<EgressResponse>> &done) {
                     run->executor([run, read, done] { takeStep(run, stepAfter(takeResultOf(done), read, run->query.memory)); });
                 });
}

} // namespace

Result<Frames> framesOfResponse(Result<EgressResponse> response, const std::function<Result<Frames>(EgressResponse)> &read)
{
    if (!response)
        return tl::unexpected(response.error());
    workFailPoint(FailPoint::WorkParse);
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

QFuture<QueryResult> runSteps(Egress &egress, const Executor &executor, const DataQuery &query, Result<QueryStep> first)
{
    const auto run = std::make_shared<StepRun>(StepRun{egress, executor, query});
    run->promise.start();
    auto future = run->promise.future();
    takeStep(run, std::move(first));
    return future;
}

QFuture<QueryResults> sendAll(Egress &egress, const Executor &executor, const std::vector<DataQuery> &queries,
                              const std::function<Result<SentQuery>(const DataQuery &)> &prepare)
{
    std::vector<QFuture<AnsweredQuery>> answers;
    for (const DataQuery &asked : queries) {
        auto step = prepare(asked).map([](SentQuery ready) {
            ready.request.keepsBeginning = true;
            return QueryStep(std::move(ready.request), std::move(ready.read));
        });
        answers.push_back(
            whenFinished(runSteps(egress, executor, asked, std::move(step)),
                         [refId = asked.refId](const QFuture<QueryResult> &done) { return AnsweredQuery(refId, takeResultOf(done)); }));
    }
    return gatherAnswers(std::move(answers), {});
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
