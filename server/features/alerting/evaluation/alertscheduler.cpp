#include "features/alerting/evaluation/alertscheduler.h"

#include "base/commontexts.h"
#include "features/alerting/evaluation/grouporder.h"
#include "features/alerting/evaluation/peerevaluation.h"
#include "features/alerting/evaluation/remotewrite.h"
#include "features/alerting/evaluation/serieswriter.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t maxRulesPerRun = 100; // so that several threads share the work of one evaluation time
constexpr Millis maxSchedulerPause{10'000}; // what became due longer ago is caught up gradually

bool isInSameGroup(const AlertRule &a, const AlertRule &b)
{
    return a.orgId == b.orgId && a.folderUid == b.folderUid && a.group == b.group;
}

bool runsInOrder(const EvaluationRun::Rule &rule)
{
    return rule.rule->kind == RuleKind::Prometheus;
}

void dropEvaluation(const EvaluationRun::Rule &rule)
{
    rule.tracked->drop();
    rule.onDone();
}

} // namespace

AlertScheduler::AlertScheduler(ShardCoordinator::Caches caches, EvaluationMode mode, EvaluationRun::Limits limits, const BootClock &clock,
                               Post post)
    : m_caches(caches), m_mode(mode), m_limits(limits), m_clock(clock), m_post(std::move(post))
{}

void AlertScheduler::close()
{
    const std::lock_guard lock(m_mutex);
    m_isClosed = true;
    for (const auto &run : m_runs)
        run->close();
    m_runs.clear();
}

void AlertScheduler::followRuns()
{
    const std::lock_guard lock(m_mutex);
    std::erase_if(m_runs, [](const auto &run) { return run->isOver(); });
    for (const auto &run : m_runs) {
        if (run->follow())
            m_post([run](EvaluationContext &context) { run->runQueries(context.queries); });
    }
}

void AlertScheduler::adoptPeerResults()
{
    for (PeerEvaluation::Evaluated &result : m_caches.shared.peers->takeReceived()) {
        auto rule = m_caches.ruleRegistry.find(result.orgId, result.ruleUid);
        if (rule && rule->adopt(result.ruleVersion, std::move(result.outcome)))
            schedulePersist(std::move(rule));
    }
}

void AlertScheduler::run()
{
    followRuns();
    if (m_caches.shared.peers)
        adoptPeerResults();
    const auto now = m_caches.time.now();
    if (!now || std::chrono::floor<std::chrono::seconds>(*now) == std::chrono::floor<std::chrono::seconds>(m_polledAt))
        return; // rules are due at whole seconds
    const TimePoint before = std::exchange(m_polledAt, *now);
    std::size_t allowance = catchUpAllowance();
    for (auto &[tick, groups] : dueRules(*now)) {
        const bool isNewlyDue = before != TimePoint() && tick > before;
        const bool isCatchUp = !isNewlyDue || *now - tick > maxSchedulerPause;
        const TimePoint dueAt = isNewlyDue ? tick : *now; // a new rule could not have started earlier, so it is not late
        Rules ready;
        for (Rules &group : groups) {
            if (isCatchUp && allowance == 0)
                break;
            if (isCatchUp && group.size() > allowance && std::ranges::none_of(group, runsInOrder))
                group.resize(allowance);
            const std::size_t claimed = claimGroup(group, tick, dueAt, ready);
            if (isCatchUp)
                allowance -= std::min(allowance, claimed);
        }
        begin(tick, std::move(ready));
    }
}

bool AlertScheduler::owns(const TrackedRule &rule) const
{
    return m_caches.shards.epochOf(rule.shard()) > 0 || rule.isHeld(); // held rules continue during a database outage
}

/// Outage mode begins with the evaluations since the copy was made, so that timers continue and short alerts are not lost.
std::optional<TimePoint> AlertScheduler::dueTickOf(const TrackedRule &rule, TimePoint now) const
{
    constexpr Millis replayTime{12'000};
    if (m_caches.shared.copy && m_clock.now() < m_startedAt + replayTime && !rule.rule()->settings.recording)
        return rule.nextMissedTick(now);
    return m_mode == EvaluationMode::All || owns(rule) ? rule.dueTick(now) : std::nullopt;
}

AlertScheduler::DueRules AlertScheduler::dueRules(TimePoint now) const
{
    DueRules due;
    const auto known = m_caches.ruleRegistry.rules(); // keeps the list alive, because the coordinator's thread may replace it
    for (const auto &tracked : *known) {
        const auto tick = dueTickOf(*tracked, now);
        if (!tick)
            continue;
        PreparedRulePtr rule = tracked->rule();
        std::vector<Rules> &groups = due[*tick];
        if (groups.empty() || !isInSameGroup(groups.back().front().rule->rule, rule->rule))
            groups.emplace_back();
        groups.back().push_back({tracked, std::move(rule)});
    }
    return due;
}

/// After a start or a takeover, all rules are due. Starting them together would delay the punctual ones and make queries time out.
std::size_t AlertScheduler::catchUpAllowance() const
{
    constexpr std::size_t atLeast = 100, atMost = 500;
    std::size_t running = 0;
    const std::lock_guard lock(m_mutex);
    for (const auto &run : m_runs)
        running += run->ruleCount();
    return atMost - std::min(running, atMost - atLeast);
}

bool AlertScheduler::claim(TrackedRule &rule, TimePoint tick)
{
    const auto started = rule.begin(tick);
    if (started == TrackedRule::Begin::Busy)
        m_caches.metrics.countMissed();
    return started == TrackedRule::Begin::Now;
}

/// Only the owner writes series, so only the owner can evaluate the rules that read them in the right order.
std::size_t AlertScheduler::claimGroup(const Rules &group, TimePoint tick, TimePoint dueAt, Rules &ready)
{
    std::vector<PreparedRulePtr> prepared;
    std::ranges::transform(group, std::back_inserter(prepared), &EvaluationRun::Rule::rule);
    const std::vector<GroupPosition> positions = orderInGroup(prepared);
    const bool isOwned = owns(*group.front().tracked);
    const auto stages = std::make_shared<Stages>();
    stages->tick = tick;
    std::size_t claimed = 0;
    for (std::size_t i = 0; i < group.size(); ++i) {
        const bool needsOwner = prepared[i]->settings.recording || positions[i].readsGroup;
        const bool isLeftToPeer = prepared[i]->settings.recording && !m_caches.shared.mayWriteSeries();
        if ((needsOwner && !isOwned) || isLeftToPeer || !claim(*group[i].tracked, tick))
            continue;
        ++claimed;
        const std::optional<std::size_t> stage = positions[i].stage;
        (stage ? stages->waiting[*stage] : ready).push_back({group[i].tracked, group[i].tracked->rule(), dueAt});
    }
    std::ranges::move(takeStage(stages), std::back_inserter(ready));
    return claimed;
}

AlertScheduler::Rules AlertScheduler::takeStage(const std::shared_ptr<Stages> &stages)
{
    if (stages->waiting.empty())
        return {};
    Rules rules = std::move(stages->waiting.extract(stages->waiting.begin()).mapped());
    stages->running = rules.size();
    for (EvaluationRun::Rule &rule : rules) {
        rule.onDone = [this, stages] {
            if (--stages->running == 0)
                begin(stages->tick, takeStage(stages));
        };
    }
    return rules;
}

void AlertScheduler::begin(TimePoint tick, Rules rules)
{
    const std::lock_guard lock(m_mutex);
    for (std::size_t first = 0; first < rules.size() && !m_isClosed; first += maxRulesPerRun) {
        const TimePoint dueAt = rules[first].dueAt;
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
            dropEvaluation(rule);
        else if (error && isConnectivityError(*error))
            diagnose(rule, std::move(outcome));
        else if (rule.rule->settings.recording && !(outcome.error && outcome.error->isError))
            writeSamples(rule, outcome, SeriesWriter(m_caches.shared, context, rule.tracked, rule.rule).ticksWrittenElsewhere(tick),
                         context);
        else
            finish(rule, std::move(outcome), context);
    });
}

void AlertScheduler::diagnose(const EvaluationRun::Rule &rule, AlertOutcome outcome)
{
    const AlertSource source{rule.rule->rule.orgId, outcome.error->datasourceUid};
    if (m_caches.shared.peers && m_caches.shared.peers->isLeftToPeers(source))
        return dropEvaluation(rule);
    m_caches.shared.watch.reportFailure(source, outcome.tick, [this, rule, outcome](DataSourceMonitor::FailureCause cause) mutable {
        outcome.error->isUnreachable = cause == DataSourceMonitor::FailureCause::Source;
        if (cause == DataSourceMonitor::FailureCause::Node)
            dropEvaluation(rule);
        else
            scheduleFinish(rule, std::move(outcome));
    });
}

void AlertScheduler::writeSamples(const EvaluationRun::Rule &rule, const AlertOutcome &outcome, std::set<TimePoint> past,
                                  EvaluationContext &context)
{
    SeriesWriter writer(m_caches.shared, context, rule.tracked, rule.rule);
    if (!past.empty()) {
        const TimePoint first = past.extract(past.begin()).value();
        return writer.adoptRecorded(
            first, std::bind_front(m_post, std::bind_front(&AlertScheduler::writeSamples, this, rule, outcome, std::move(past))));
    }
    const auto done = [this, rule, tick = outcome.tick, noData = outcome.error](const std::optional<AlertOutcome::EvaluationError> &error) {
        scheduleFinish(rule, {tick, {}, error ? error : noData});
    };
    writer.write(outcome, done);
}

void AlertScheduler::scheduleFinish(const EvaluationRun::Rule &rule, AlertOutcome outcome)
{
    m_post([this, rule, outcome = std::move(outcome)](EvaluationContext &context) { finish(rule, outcome, context); });
}

void AlertScheduler::finish(const EvaluationRun::Rule &rule, AlertOutcome outcome, EvaluationContext &context)
{
    const bool hasFailed = outcome.error && outcome.error->isError;
    const TimePoint tick = outcome.tick;
    m_caches.metrics.countEvaluation(hasFailed);
    SeriesWriter writer(m_caches.shared, context, rule.tracked, rule.rule);
    const bool writesAlerts = !hasFailed && writer.writesAlerts();
    if (writesAlerts) {
        writer.adoptAlerts();
        if (const UserText problem = rule.tracked->written()->problem; !problem.isEmpty())
            outcome.warning = withLabel(alertsMetric, problem).toStdString();
    } else {
        rule.onDone();
    }
    if (m_caches.shared.peers)
        m_caches.shared.peers->offer(*rule.rule, outcome);
    rule.tracked->add(rule.rule, std::move(outcome));
    persistResults(*rule.tracked, context);
    if (writesAlerts)
        writer.writeAlerts(tick, [onDone = rule.onDone](const auto &) { onDone(); });
    m_caches.metrics.observeLateness(m_caches.time.now().value_or(rule.dueAt) - rule.dueAt);
}

void AlertScheduler::schedulePersist(std::shared_ptr<TrackedRule> rule)
{
    m_post([this, rule = std::move(rule)](EvaluationContext &context) {
        SeriesWriter writer(m_caches.shared, context, rule, rule->rule());
        const bool writesAlerts = writer.writesAlerts();
        if (writesAlerts)
            writer.adoptAlerts();
        persistResults(*rule, context);
        if (const auto now = m_caches.time.now(); now && writesAlerts && rule->rule()->rule.isPaused)
            writer.writeAlerts(*now, [](const auto &) {});
    });
}

void AlertScheduler::persistResults(TrackedRule &rule, EvaluationContext &context)
{
    EvaluationSharedState &shared = m_caches.shared;
    const OrgId orgId = rule.rule()->rule.orgId;
    const bool isAvoided = shared.isDatabaseAvoided;
    const auto config = isAvoided ? shared.configs.lastKnown(orgId) : shared.configs.find(orgId, context.configs);
    const bool isUnavailable = !config && config.error().code == ErrorCode::Unavailable;
    const auto avoidDatabase = [&] {
        shared.isDatabaseAvoided = true;
        context.checkConnection();
    };
    if (isUnavailable)
        avoidDatabase();
    const auto now = m_caches.time.now();
    const ShardLease lease{rule.shard(), m_caches.shards.epochOf(rule.shard())};
    if (isAvoided || isUnavailable || !now || !rule.isHeld() || lease.epoch == 0) {
        rule.applyResults(*shared.configs.lastKnown(orgId));
        return rule.putOff();
    }
    const auto persistResult =
        config ? rule.persistResults(lease, context.recorder, **config, *now) : rule.reject(lease, context.recorder, config.error());
    if (persistResult == TrackedRule::PersistResult::RetryLater) {
        rule.putOff();
        avoidDatabase();
    }
    if (persistResult == TrackedRule::PersistResult::Failed)
        m_caches.metrics.countRecordFailure();
    if (persistResult == TrackedRule::PersistResult::Fenced) {
        m_caches.metrics.countFenced();
        m_caches.shared.configs.forget(); // the cached policies may be what is stale
    }
}

} // namespace mdash
