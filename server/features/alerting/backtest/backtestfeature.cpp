#include "features/alerting/backtest/backtestfeature.h"

#include "api/codec/describedjson.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/backtest/backtest.h"
#include "features/alerting/history/alerthistoryfeature.h"
#include "features/alerting/rules/bulkedit.h"
#include "features/alerting/rules/metriccheck.h"
#include "features/datasources/queries/tokenforwarding.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t maxBacktests = 2;
constexpr std::chrono::seconds maxBacktestDuration{60};

Result<void> readBacktestBulk(BacktestPlan &plan, const JsonValue &json, const Principal &caller, AlertStatesService &states)
{
    if (json.isNull())
        return {};
    const auto bulk = TRY(readBulkEdit(json));
    const auto readable = TRY(states.readableAmong(caller, bulk.uids));
    for (const QString &uid : bulk.uids) {
        const auto found = readable.rules.find(uid);
        if (found == readable.rules.end())
            return alertRuleNotFound(uid);
        const AlertRule &stored = found->second;
        AlertRule rule = edited(stored, bulk);
        const bool hasSameQuery = std::ranges::equal(stored.data, rule.data, {}, &AlertQuery::datasourceUid, &AlertQuery::datasourceUid);
        plan.rules.push_back({stored, std::move(rule), !hasSameQuery || stored.isPaused});
    }
    return {};
}

QStringList rulesInWindow(const BacktestPlan &plan)
{
    QStringList uids;
    for (const auto *instances : {&plan.past.instances, &plan.history}) {
        for (const PastInstance &each : *instances)
            uids.append(each.instance.ruleUid);
    }
    return uids;
}

} // namespace

void BacktestNode::stop()
{
    m_isStopping = true;
    const std::lock_guard lock(m_mutex);
    m_running.clear();
}

Reply BacktestNode::run(std::shared_ptr<const BacktestPlan> plan, std::shared_ptr<const std::atomic<bool>> isUnwanted)
{
    const std::lock_guard lock(m_mutex);
    m_running.remove_if([](const std::future<void> &each) { return each.wait_for(Millis(0)) == std::future_status::ready; });
    if (m_running.size() >= maxBacktests || m_isStopping)
        return Result<Response>(
            fail(ErrorCode::TooManyRequests,
                 userText("backtest.busy", u"%1 backtests are already running on this node: try again in a moment"_s, maxBacktests)));
    const auto shouldContinue = [this, isUnwanted = std::move(isUnwanted),
                                 deadline = m_node.boot.now() + maxBacktestDuration]() -> Result<void> {
        if (m_isStopping || (isUnwanted && *isUnwanted))
            return fail(ErrorCode::Unavailable, userText("backtest.cancelled", u"the backtest was cancelled"_s));
        if (m_node.boot.now() > deadline)
            return fail(ErrorCode::Unprocessable,
                        userText("backtest.timeout", u"the backtest did not finish within %1 s: choose a shorter time range"_s,
                                 maxBacktestDuration.count()));
        return {};
    };
    const auto promise = std::make_shared<QPromise<Result<Response>>>();
    promise->start();
    auto response = promise->future();
    m_running.push_back(
        std::async(std::launch::async, Work::current().bind([this, promise, shouldContinue, planned = std::move(plan)]() mutable {
            const auto report =
                runBacktest(*std::exchange(planned, nullptr), m_queries.backendsOn(m_node.computations.executor()), shouldContinue);
            promise->addResult(report.map([](const BacktestReport &created) { return Response::json(jsonOf(created)); }));
            promise->finish();
        })));
    return response;
}

BacktestWorker::BacktestWorker(WorkerBase &worker, Dependencies deps)
    : m_database(worker.database), m_rootUrl(worker.node.rootUrl.toString(QUrl::FullyEncoded).toStdString()),
      m_node(deps.get<BacktestNode>()), m_alerting(deps.get<AlertingWorker>()), m_queries(deps.get<QueriesWorker>().service),
      m_previews(m_alerting, m_queries, worker.node.computations.executor(), MetricCheck::isOn(*worker.node.settings))
{}

void BacktestWorker::declare(Router &router)
{
    m_previews.declare(router);
    router.add({Method::Post, "/api/alerting/backtest", Access::to("alert.rules:write"), Effect::reads(), 4_MiB,
                handler(this, &BacktestWorker::runBacktest)});
}

Result<void> BacktestWorker::readWindow(BacktestPlan &plan, const JsonValue &body, OrgId orgId)
{
    const auto now = TRY(m_alerting.silencesStore.now());
    const auto timeOf = [&](std::string_view name, TimePoint otherwise) {
        return alertInstantOf(name, body[name].isNull() || body[name].isString() ? body[name].text() : fromUtf8(body[name].json()), now,
                              otherwise);
    };
    const auto to = TRY(timeOf("to", now).map([&](TimePoint end) { return std::min(end, now); }));
    const auto from = TRY(timeOf("from", to - std::chrono::days(1)));
    // allows for a week in which the clocks were set back
    if (from <= TimePoint() || from >= to || to - from > BacktestPlan::maxWindow + std::chrono::hours(1)) {
        return fail(ErrorCode::InvalidInput,
                    userText("backtest.invalidTimeRange", u"from is %1 and to is %2: expected a time range in the past of at most 7 days"_s,
                             formatTimestamp(from), formatTimestamp(to)));
    }
    AlertHistoryStore store(m_database);
    auto past = TRY(store.asOf(orgId, from));
    auto history = TRY(store.transitions(orgId, {}, from, to, BacktestPlan::maxChanges + 1));
    if (std::ssize(history) > BacktestPlan::maxChanges)
        return fail(ErrorCode::InvalidInput,
                    userText("backtest.tooManyRecordedChanges", u"alerts changed state more than %1 times: choose a shorter time range"_s,
                             BacktestPlan::maxChanges));
    plan.past = std::move(past);
    plan.history = std::move(history);
    plan.to = to;
    return {};
}

Result<void> BacktestWorker::readRule(BacktestPlan &plan, const JsonValue &body, const Principal &caller)
{
    constexpr qint64 step = 10;
    if (body["rule"].isNull())
        return {};
    auto rule = TRY(m_previews.draft(body["rule"], caller));
    if (!rule.folderUid.isEmpty() && !rule.group.isEmpty()) {
        const auto group = TRY(m_alerting.rules.list(caller, {.folderUid = rule.folderUid, .group = rule.group}));
        rule.interval = group.empty() ? rule.interval : group.front().interval;
    }
    const qint64 seconds = body["intervalSeconds"].isNull() ? rule.interval.count() : body["intervalSeconds"].integer();
    if (seconds <= 0 || seconds % step != 0 || seconds > BacktestPlan::maxWindow.count())
        return fail(ErrorCode::InvalidInput,
                    userText("backtest.invalidInterval", u"intervalSeconds is %1, expected a multiple of 10, up to one week"_s,
                             body["intervalSeconds"].json()));
    rule.interval = std::chrono::seconds(seconds);
    const auto readable = TRY(m_alerting.states.readableAmong(caller, {rule.uid}));
    const auto stored = readable.rules.find(rule.uid);
    if (stored == readable.rules.end())
        rule.uid = u"(new)"_s; // the given UID may belong to a rule that the caller must not see
    plan.rules.push_back({stored == readable.rules.end() ? std::nullopt : std::optional(stored->second), std::move(rule)});
    return {};
}

Result<void> BacktestWorker::findSources(BacktestPlan &plan, const Principal &caller)
{
    const auto find = [&](const AlertRule &rule) -> Result<void> {
        for (const AlertQuery &query : rule.data) {
            if (query.datasourceUid == "__expr__" || plan.sources.contains(query.datasourceUid))
                continue;
            const auto source = m_queries.source(caller.orgId, {{}, query.datasourceUid}, forwardedSessionOf(caller));
            if (!source)
                return fail(source.error().code, userText("backtest.dataSourceFailed", u"query %1 on data source \"%2\": %3"_s, query.refId,
                                                          query.datasourceUid, source.error().detail));
            plan.sources.emplace(query.datasourceUid, *source);
        }
        return {};
    };
    for (BacktestPlan::EditedRule &each : plan.rules) {
        if (!each.isEvaluated)
            continue;
        TRY(find(each.edited));
        if (each.stored && !find(*each.stored)) // the edit fixes that
            each.stored->isPaused = true;
    }
    return {};
}

Reply BacktestWorker::runBacktest(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    const JsonValue body = document.root();
    if (body["rule"].isNull() && body["policies"].isNull() && body["bulk"].isNull())
        return Result<Response>(
            fail(ErrorCode::InvalidInput,
                 userText("backtest.changeMissing", u"expected the change to test in rule, policies or bulk, got none of them"_s)));
    const auto plan = std::make_shared<BacktestPlan>();
    plan->rootUrl = m_rootUrl;
    plan->before = TRY(m_previews.configWith({}, caller));
    plan->after = TRY(m_previews.configWith(body["policies"], caller));
    TRY(readRule(*plan, body, caller));
    TRY(readBacktestBulk(*plan, body["bulk"], caller, m_alerting.states));
    TRY(findSources(*plan, caller));
    TRY(readWindow(*plan, body, caller.orgId));
    plan->readable = TRY(m_alerting.states.readableAmong(caller, rulesInWindow(*plan)));
    return m_node.run(plan, request.isUnwanted);
}

} // namespace mdash
