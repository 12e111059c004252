#include "features/alerting/rehearsal/rehearsalfeature.h"

#include "api/describedjson.h"
#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/alerting/history/alerthistoryfeature.h"
#include "features/alerting/rehearsal/rehearsal.h"
#include "features/alerting/rules/bulkedit.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t mostRehearsals = 2;
constexpr std::chrono::seconds longestRehearsal{60};

Result<void> readRehearsedBulk(RehearsalPlan &plan, const JsonValue &json)
{
    if (json.isNull())
        return {};
    const auto bulk = readBulkEdit(json);
    if (!bulk)
        return tl::unexpected(bulk.error());
    for (const QString &uid : bulk->uids) {
        const auto found = plan.readable.rules.find(uid);
        if (found == plan.readable.rules.end())
            return alertRuleNotFound(uid);
        const AlertRule &stored = found->second;
        AlertRule rule = edited(stored, *bulk);
        const bool asksSame = std::ranges::equal(stored.data, rule.data, {}, &AlertQuery::datasourceUid, &AlertQuery::datasourceUid);
        plan.rules.push_back({stored, std::move(rule), !asksSame || stored.isPaused});
    }
    return {};
}

} // namespace

void RehearsalNode::stop()
{
    m_isStopping = true;
    const std::lock_guard lock(m_mutex);
    m_running.clear();
}

Reply RehearsalNode::run(std::shared_ptr<const RehearsalPlan> plan, std::shared_ptr<const std::atomic<bool>> isUnwanted)
{
    const std::lock_guard lock(m_mutex);
    m_running.remove_if([](const std::future<void> &each) { return each.wait_for(Millis(0)) == std::future_status::ready; });
    if (m_running.size() >= mostRehearsals || m_isStopping)
        return Result<Response>(
            fail(ErrorCode::TooManyRequests, u"%1 rehearsals run on this node: try again in a moment"_s.arg(mostRehearsals)));
    const auto mayGoOn = [this, isUnwanted = std::move(isUnwanted), deadline = m_node.boot.now() + longestRehearsal]() -> Result<void> {
        if (m_isStopping || (isUnwanted && *isUnwanted))
            return fail(ErrorCode::Unavailable, u"the rehearsal was broken off"_s);
        if (m_node.boot.now() > deadline)
            return fail(ErrorCode::Unprocessable,
                        u"the rehearsal was not over in %1 s: choose a shorter time"_s.arg(longestRehearsal.count()));
        return {};
    };
    const auto promise = std::make_shared<QPromise<Result<Response>>>();
    promise->start();
    auto answer = promise->future();
    m_running.push_back(std::async(std::launch::async, [this, promise, mayGoOn, planned = std::move(plan)]() mutable {
        const auto report = rehearse(*std::exchange(planned, nullptr), m_queries.backendsOn(m_node.workers.executor()), mayGoOn);
        promise->addResult(report.map([](const RehearsalReport &made) { return Response::json(jsonOf(made)); }));
        promise->finish();
    }));
    return answer;
}

RehearsalWorker::RehearsalWorker(WorkerBase &worker, Needs needs)
    : m_database(worker.database), m_rootUrl(worker.node.rootUrl.toString(QUrl::FullyEncoded).toStdString()),
      m_node(needs.get<RehearsalNode>()), m_alerting(needs.get<AlertingWorker>()), m_queries(needs.get<QueriesWorker>().service),
      m_previews(m_alerting, m_queries, worker.node.workers.executor())
{}

void RehearsalWorker::declare(Router &router)
{
    m_previews.declare(router);
    router.add({Method::Post, "/api/alerting/rehearse", Access::to("alert.rules:write"), 4_MiB, handler(this, &RehearsalWorker::rehearse)});
}

Result<void> RehearsalWorker::readWindow(RehearsalPlan &plan, const JsonValue &body, OrgId orgId)
{
    const auto now = m_alerting.silencesStore.now();
    const auto timeOf = [&](std::string_view name, qint64 otherwise) {
        return alertInstantOf(name, body[name].isNull() || body[name].isString() ? body[name].text() : fromUtf8(body[name].json()), *now,
                              otherwise);
    };
    const auto to = now.and_then([&](qint64) { return timeOf("to", *now); }).map([&](qint64 end) { return std::min(end, *now); });
    const auto from = to.and_then([&](qint64) { return timeOf("from", *to - 86'400'000); });
    if (!from)
        return tl::unexpected(from.error());
    if (*from <= 0 || *from >= *to || *to - *from > RehearsalPlan::longestWindow + 3'600'000) { // a week in which clocks were set back
        return fail(ErrorCode::InvalidInput, u"from is %1 and to is %2: expected a past time of at most 7 days"_s.arg(
                                                 fromUtf8(formatTimestamp(*from)), fromUtf8(formatTimestamp(*to))));
    }
    AlertHistoryStore store(m_database);
    auto past = store.asOf(orgId, *from);
    auto history = past.and_then([&](const auto &) { return store.transitions(orgId, {}, *from, *to, RehearsalPlan::mostChanges + 1); });
    if (!history)
        return tl::unexpected(history.error());
    if (std::ssize(*history) > RehearsalPlan::mostChanges)
        return fail(ErrorCode::InvalidInput, u"alerts changed more than %1 times: choose a shorter time"_s.arg(RehearsalPlan::mostChanges));
    plan.past = *std::move(past);
    plan.history = *std::move(history);
    plan.to = *to;
    return {};
}

Result<void> RehearsalWorker::readRule(RehearsalPlan &plan, const JsonValue &body, const Principal &caller)
{
    constexpr qint64 step = 10;
    if (body["rule"].isNull())
        return {};
    auto rule = m_previews.draft(body["rule"], caller);
    if (!rule)
        return tl::unexpected(rule.error());
    for (const auto &[uid, other] : plan.readable.rules) {
        if (other.folderUid == rule->folderUid && other.group == rule->group)
            rule->interval = other.interval;
    }
    const qint64 seconds = body["intervalSeconds"].isNull() ? rule->interval.count() : body["intervalSeconds"].integer();
    if (seconds <= 0 || seconds % step != 0 || seconds > RehearsalPlan::longestWindow / 1'000)
        return fail(ErrorCode::InvalidInput,
                    u"intervalSeconds is %1, expected a multiple of 10 up to a week"_s.arg(fromUtf8(body["intervalSeconds"].json())));
    rule->interval = std::chrono::seconds(seconds);
    const auto stored = plan.readable.rules.find(rule->uid);
    if (stored == plan.readable.rules.end())
        rule->uid = u"(new)"_s; // its own may be that of a rule which the caller must not see
    plan.rules.push_back({stored == plan.readable.rules.end() ? std::nullopt : std::optional(stored->second), *std::move(rule)});
    return {};
}

Result<void> RehearsalWorker::findSources(RehearsalPlan &plan, OrgId orgId)
{
    const auto find = [&](const AlertRule &rule) -> Result<void> {
        for (const AlertQuery &query : rule.data) {
            if (query.datasourceUid == "__expr__" || plan.sources.contains(query.datasourceUid))
                continue;
            const auto source = m_queries.source(orgId, {{}, query.datasourceUid});
            if (!source)
                return fail(source.error().code,
                            u"query %1 asks \"%2\": %3"_s.arg(fromUtf8(query.refId), fromUtf8(query.datasourceUid), source.error().detail));
            plan.sources.emplace(query.datasourceUid, *source);
        }
        return {};
    };
    for (RehearsalPlan::EditedRule &each : plan.rules) {
        if (!each.isEvaluated)
            continue;
        if (auto found = find(each.edited); !found)
            return found;
        if (each.stored && !find(*each.stored)) // which the edit mends
            each.stored->isPaused = true;
    }
    return {};
}

Reply RehearsalWorker::rehearse(const Request &request, const Principal &caller)
{
    const auto document = request.json();
    if (!document)
        return Result<Response>(tl::unexpected(document.error()));
    const JsonValue body = document->root();
    if (body["rule"].isNull() && body["policies"].isNull() && body["bulk"].isNull())
        return Result<Response>(fail(ErrorCode::InvalidInput, u"expected what is edited as rule, policies or bulk, got none of them"_s));
    const auto plan = std::make_shared<RehearsalPlan>();
    plan->rootUrl = m_rootUrl;
    const auto read =
        m_alerting.states.readable(caller)
            .map([&](ReadableAlerts readable) { plan->readable = std::move(readable); })
            .and_then(
                [&] { return m_previews.configWith({}, caller).map([&](NotificationConfig config) { plan->before = std::move(config); }); })
            .and_then([&] {
                return m_previews.configWith(body["policies"], caller).map([&](NotificationConfig config) {
                    plan->after = std::move(config);
                });
            })
            .and_then([&] { return readRule(*plan, body, caller); })
            .and_then([&] { return readRehearsedBulk(*plan, body["bulk"]); })
            .and_then([&] { return findSources(*plan, caller.orgId); })
            .and_then([&] { return readWindow(*plan, body, caller.orgId); });
    return read ? m_node.run(plan, request.isUnwanted) : Result<Response>(tl::unexpected(read.error()));
}

} // namespace mdash
