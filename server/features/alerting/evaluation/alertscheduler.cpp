#include "features/alerting/evaluation/alertscheduler.h"

#include "features/alerting/evaluation/remotewrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t maxRulesPerRun = 100; // so that several threads share the work of one evaluation time
constexpr Millis maxSchedulerPause{10'000}; // what became due longer ago is caught up gradually

} // namespace

AlertScheduler::AlertScheduler(ShardCoordinator::Caches caches, EvaluationMode mode, EvaluationRun::Limits limits, const BootClock &clock,
                               Post post)
    : m_caches(caches), m_mode(mode), m_limits(limits), m_clock(clock), m_post(std::move(post))
{}

void AlertScheduler::close()
{
    for (const auto &run : m_runs)
        run->close();
    m_runs.clear();
}

void AlertScheduler::run()
{
    std::erase_if(m_runs, [](const auto &run) { return run->isOver(); });
    for (const auto &run : m_runs) {
        if (run->follow())
            m_post([run](EvaluationContext &context) { run->runQueries(context.queries); });
    }
    const auto now = m_caches.time.now();
    if (!now || std::chrono::floor<std::chrono::seconds>(*now) == std::chrono::floor<std::chrono::seconds>(m_polledAt))
        return; // rules are due at whole seconds
    const TimePoint before = std::exchange(m_polledAt, *now);
    std::size_t allowance = catchUpAllowance();
    for (auto &[tick, rules] : dueRules(*now)) {
        const bool isNewlyDue = before != TimePoint() && tick > before;
        if (!isNewlyDue || *now - tick > maxSchedulerPause) {
            rules.resize(std::min(rules.size(), allowance));
            allowance -= rules.size();
        }
        const TimePoint dueAt = isNewlyDue ? tick : *now; // a new rule could not have started earlier, so it is not late
        begin(tick, dueAt, claim(rules, tick, dueAt));
    }
}

AlertScheduler::DueRules AlertScheduler::dueRules(TimePoint now) const
{
    DueRules due;
    const auto known = m_caches.ruleRegistry.rules(); // keeps the list alive, because the coordinator's thread may replace it
    for (const auto &tracked : *known) {
        const bool isOwned = m_caches.shards.epochOf(tracked->shard()) > 0;
        if (!isOwned && m_mode != EvaluationMode::All)
            continue;
        if (const auto tick = tracked->dueTick(now); tick && (isOwned || !tracked->rule()->settings.recording))
            due[*tick].push_back(tracked);
    }
    return due;
}

/// After a start or a takeover, all rules are due. Starting them together would delay the punctual ones and make queries time out.
std::size_t AlertScheduler::catchUpAllowance() const
{
    constexpr std::size_t atLeast = 100, atMost = 500;
    std::size_t running = 0;
    for (const auto &run : m_runs)
        running += run->ruleCount();
    return atMost - std::min(running, atMost - atLeast);
}

std::vector<EvaluationRun::Rule> AlertScheduler::claim(const RuleRegistry::Rules &rules, TimePoint tick, TimePoint dueAt)
{
    std::vector<EvaluationRun::Rule> claimed;
    for (const auto &tracked : rules) {
        const auto started = tracked->begin(tick);
        if (started == TrackedRule::Begin::Now)
            claimed.push_back({tracked, tracked->rule(), dueAt});
        else if (started == TrackedRule::Begin::Busy)
            m_caches.metrics.countMissed();
    }
    return claimed;
}

void AlertScheduler::begin(TimePoint tick, TimePoint dueAt, std::vector<EvaluationRun::Rule> rules)
{
    for (std::size_t first = 0; first < rules.size(); first += maxRulesPerRun) {
        const auto from = rules.begin() + static_cast<std::ptrdiff_t>(first);
        const auto to = rules.begin() + static_cast<std::ptrdiff_t>(std::min(rules.size(), first + maxRulesPerRun));
        const auto run = std::make_shared<EvaluationRun>(
            tick, std::vector(std::make_move_iterator(from), std::make_move_iterator(to)), m_limits, m_clock,
            [this, startedAt = m_clock.now()](const EvaluationRun::Rule &rule, TimePoint at, EvaluationRun::Results results) {
                rule.tracked->setDuration(m_clock.now() - startedAt);
                scheduleEvaluation(rule, at, std::move(results));
            });
        m_runs.push_back(run);
        m_post([this, run, dueAt](EvaluationContext &context) {
            m_caches.metrics.setBehind(std::chrono::duration<double>(m_caches.time.now().value_or(dueAt) - dueAt).count());
            run->runQueries(context.queries);
        });
    }
}

void AlertScheduler::scheduleEvaluation(const EvaluationRun::Rule &rule, TimePoint tick, EvaluationRun::Results responses)
{
    m_post([this, rule, tick, responses = std::move(responses)](EvaluationContext &context) {
        const QueryResults results = responses.copied();
        AlertOutcome outcome = evaluateResults(*rule.rule, tick, results);
        const auto cause = outcome.error ? results.find(outcome.error->refId) : results.end();
        const std::optional<Error> error = cause == results.end() ? std::nullopt : cause->second.error;
        // this server's own database, so not a failure of the rule
        if (error && error->messageId == QLatin1StringView("database.unavailable"))
            rule.tracked->drop();
        else if (error && isConnectivityError(*error))
            diagnose(rule, std::move(outcome));
        else if (rule.rule->settings.recording && !(outcome.error && outcome.error->isError))
            writeSamples(rule, std::move(outcome), context);
        else
            finish(rule, std::move(outcome), context);
    });
}

void AlertScheduler::diagnose(const EvaluationRun::Rule &rule, AlertOutcome outcome)
{
    m_caches.shared.watch.reportFailure({rule.rule->rule.orgId, outcome.error->datasourceUid}, outcome.tick,
                                        [this, rule, outcome](DataSourceMonitor::FailureCause cause) mutable {
                                            outcome.error->isUnreachable = cause == DataSourceMonitor::FailureCause::Source;
                                            if (cause == DataSourceMonitor::FailureCause::Node)
                                                rule.tracked->drop();
                                            else
                                                scheduleFinish(rule, std::move(outcome));
                                        });
}

void AlertScheduler::writeSamples(const EvaluationRun::Rule &rule, AlertOutcome outcome, EvaluationContext &context)
{
    const EvaluationSharedState &shared = m_caches.shared;
    std::string target = rule.rule->settings.recording->targetUid;
    if (target.empty())
        target = shared.recordingTarget.empty() && !rule.rule->queries.empty() ? rule.rule->queries.front().query.datasourceUid
                                                                               : shared.recordingTarget;
    const auto current = std::make_shared<const WrittenSeries>(writtenSeriesOf(target, outcome));
    std::vector<std::string> ended;
    if (const auto previous = rule.tracked->written(); previous && previous->targetUid == target)
        std::ranges::set_difference(previous->labels, current->labels, std::back_inserter(ended));
    if (outcome.error && ended.empty())
        return finish(rule, std::move(outcome), context);
    const auto end = [this, rule, current, tick = outcome.tick, noData = outcome.error](const Result<EgressResponse> &response) {
        AlertOutcome written{tick, {}, noData};
        if (const auto result = remoteWriteResult(response); result) {
            rule.tracked->setWritten(current);
        } else {
            const UserText text =
                userText("evaluation.writeFailed", u"failed to write to %1: %2"_s, current->targetUid, result.error().detail);
            written.error = {true, rule.rule->condition(), current->targetUid, text, false, result.error().reason};
        }
        scheduleFinish(rule, std::move(written));
        return true;
    };
    auto request = context.queries.source(rule.rule->rule.orgId, {{}, target}, withoutSession).and_then([&](const auto &source) {
        return remoteWriteRequest(*source, outcome, ended);
    });
    if (!request)
        end(tl::unexpected(request.error()));
    else if (shared.egress)
        thenOn(shared.executor, shared.egress->send(*std::move(request)), end);
}

void AlertScheduler::scheduleFinish(const EvaluationRun::Rule &rule, AlertOutcome outcome)
{
    m_post([this, rule, outcome = std::move(outcome)](EvaluationContext &context) { finish(rule, outcome, context); });
}

void AlertScheduler::finish(const EvaluationRun::Rule &rule, AlertOutcome outcome, EvaluationContext &context)
{
    m_caches.metrics.countEvaluation(outcome.error && outcome.error->isError);
    rule.tracked->add(rule.rule, std::move(outcome));
    persistResults(*rule.tracked, context);
    m_caches.metrics.observeLateness(m_caches.time.now().value_or(rule.dueAt) - rule.dueAt);
}

void AlertScheduler::schedulePersist(std::shared_ptr<TrackedRule> rule)
{
    m_post([this, rule = std::move(rule)](EvaluationContext &context) { persistResults(*rule, context); });
}

void AlertScheduler::persistResults(TrackedRule &rule, EvaluationContext &context)
{
    if (!rule.isHeld())
        return;
    const PreparedRulePtr known = rule.rule();
    const auto config = m_caches.shared.configs.find(known->rule.orgId, context.configs);
    const auto now = m_caches.time.now();
    if (!now || (!config && config.error().code == ErrorCode::Unavailable))
        return; // the results stay buffered
    const ShardLease lease{known->schedule.shard, m_caches.shards.epochOf(known->schedule.shard)};
    const auto persistResult =
        config ? rule.persistResults(lease, context.recorder, **config, *now) : rule.reject(lease, context.recorder, config.error());
    if (persistResult == TrackedRule::PersistResult::Failed)
        m_caches.metrics.countRecordFailure();
    if (persistResult == TrackedRule::PersistResult::Fenced) {
        m_caches.metrics.countFenced();
        m_caches.shared.configs.forget(); // the cached policies may be what is stale
    }
}

} // namespace mdash
