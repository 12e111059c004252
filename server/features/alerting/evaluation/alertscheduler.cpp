#include "features/alerting/evaluation/alertscheduler.h"

#include "base/commontexts.h"
#include "features/alerting/evaluation/grouporder.h"
#include "features/alerting/evaluation/peerevaluation.h"
#include "features/alerting/evaluation/remotewrite.h"
#include "features/alerting/evaluation/replicaoutcome.h"
#include "features/alerting/evaluation/serieswriter.h"
#include "panels/sourcetypes/sourcetype.h"
#include "platform/work/knowncrashes.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr Millis maxSchedulerPause{10'000}; // what became due longer ago is caught up gradually
constexpr Millis maxFreezeWithoutTakeover{20'000};

bool isInSameGroup(const AlertRule &a, const AlertRule &b)
{
    return a.orgId == b.orgId && a.folderUid == b.folderUid && a.group == b.group;
}

bool runsInOrder(const EvaluationRun::Rule &rule)
{
    return rule.rule->kind == RuleKind::Prometheus;
}

} // namespace

AlertScheduler::AlertScheduler(ShardCoordinator::Caches caches, EvaluationMode mode, EvaluationRun::Limits limits, const BootClock &clock,
                               Post post)
    : m_caches(caches), m_mode(mode), m_limits(limits), m_clock(clock), m_post(std::move(post))
{}

void AlertScheduler::close()
{
    std::unique_lock lock(m_mutex);
    m_isClosed = true;
    const auto runs = std::exchange(m_runs, {});
    lock.unlock();
    for (const auto &run : runs)
        run->close();
}

void AlertScheduler::followRuns()
{
    std::unique_lock lock(m_mutex);
    std::erase_if(m_runs, [](const auto &run) { return run->isOver(); });
    const auto runs = m_runs;
    lock.unlock(); // a result frees a place in the queue
    for (const auto &run : runs) {
        if (run->follow())
            m_post([this, run] { run->runQueries(m_caches.shared.queries); });
    }
}

void AlertScheduler::adoptPeerResults()
{
    for (PeerEvaluation::Evaluated &result : m_caches.shared.peers->takeReceived()) {
        auto rule = m_caches.ruleRegistry.find(result.orgId, result.ruleUid);
        const TimePoint tick = result.outcome.tick;
        if (rule)
            m_caches.shared.unrecorded.protect(*rule->rule(), result.outcome);
        if (!rule || !rule->adopt(result.ruleVersion, std::move(result.outcome)))
            continue;
        if (!runsOnEveryNode(*rule))
            rule->skipTo(tick);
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
    if (*now - before > maxSchedulerPause && *now - before < maxFreezeWithoutTakeover)
        m_frozeAt = before;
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
        enqueue(std::move(ready));
    }
}

bool AlertScheduler::owns(const TrackedRule &rule) const
{
    return m_caches.shards.epochOf(rule.shard()) > 0 || rule.isHeld(); // held rules continue during a database outage
}

/// Outage mode begins with the evaluations since the copy was made, so that timers continue and short alerts are not lost. An owner that
/// was briefly frozen also makes up for what it has missed, because the results of other nodes count only in a takeover.
std::optional<TimePoint> AlertScheduler::dueTickOf(const TrackedRule &rule, TimePoint now) const
{
    constexpr Millis replayTime{12'000}, replayTimeAfterFreeze{5'000};
    if (m_caches.shared.copy && m_clock.now() < m_startedAt + replayTime && !rule.rule()->settings.recording)
        return rule.nextMissedTick(now);
    const bool hasThawed = !m_caches.shared.copy && now > m_frozeAt && now < m_frozeAt + maxFreezeWithoutTakeover + replayTimeAfterFreeze;
    if (hasThawed && rule.isHeld() && !rule.rule()->settings.recording) {
        if (const auto missed = rule.nextMissedTick(now); !missed || *missed > m_frozeAt)
            return missed;
    }
    return rule.isHeld() || runsOnEveryNode(rule) ? rule.dueTick(now) : std::nullopt;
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

/// After a start or a takeover, all rules are due. Starting them together would delay the punctual ones.
std::size_t AlertScheduler::catchUpAllowance() const
{
    const std::size_t atLeast = 100, atMost = std::max<std::size_t>(500, m_caches.ruleRegistry.rules()->size() / 30);
    std::size_t running = 0;
    const std::lock_guard lock(m_mutex);
    for (const auto &run : m_runs)
        running += run->ruleCount();
    return atMost - std::min(running, atMost - atLeast);
}

void AlertScheduler::countSkipped(Skip reason, qint64 count)
{
    m_caches.metrics.countSkipped(reason, count);
    if (m_caches.shared.copy && m_caches.shared.peers)
        m_caches.shared.peers->skippedOnCopy += count;
}

void AlertScheduler::skip(const EvaluationRun::Rule &rule, Skip reason)
{
    countSkipped(reason);
    rule.tracked->drop();
    rule.onDone();
}

bool AlertScheduler::claim(TrackedRule &rule, TimePoint tick, TimePoint dueAt, bool isBlocked)
{
    using enum TrackedRule::Begin;
    const qint64 unnoticed = rule.ticksBefore(tick);
    const auto started = isBlocked && !rule.activity().isRunning ? Busy : rule.begin(tick, dueAt);
    if (started == Done)
        return false;
    rule.skipTo(tick);
    m_caches.metrics.countDue(unnoticed + 1);
    countSkipped(Skip::NodeLate, unnoticed);
    if (started != Now)
        countSkipped(started == Waiting ? Skip::Overload : Skip::StillRunning);
    return started == Now;
}

/// Only the owner writes series, so only the owner can evaluate the rules that read them in the right order.
bool AlertScheduler::isLeftToOthers(const EvaluationRun::Rule &rule, const GroupPosition &position, TimePoint tick) const
{
    constexpr Millis peerDelay{30'000};
    const EvaluationSharedState &shared = m_caches.shared;
    if (rule.rule->settings.recording || position.readsGroup)
        return !owns(*rule.tracked) || (rule.rule->settings.recording && !shared.mayWriteSeries());
    return shared.copy && shared.peers && !position.stage && shared.peers->isEvaluatedByPeer(*rule.rule) &&
           !rule.tracked->activity().hasFailedAtPeer && tick - rule.tracked->newestResult() <= rule.rule->schedule.interval + peerDelay;
}

/// As in Prometheus, the ordered rules of a group start again only when all of them have finished.
std::size_t AlertScheduler::claimGroup(const Rules &group, TimePoint tick, TimePoint dueAt, Rules &ready)
{
    std::vector<PreparedRulePtr> prepared;
    std::ranges::transform(group, std::back_inserter(prepared), &EvaluationRun::Rule::rule);
    const std::vector<GroupPosition> positions = orderInGroup(prepared);
    bool isOrderBusy = false;
    TimePoint groupTurn = TimePoint::max();
    for (std::size_t i = 0; i < group.size(); ++i) {
        if (!positions[i].stage)
            continue;
        isOrderBusy = isOrderBusy || group[i].tracked->activity().isRunning;
        groupTurn = std::min(groupTurn, group[i].tracked->nextTurn(dueAt));
    }
    const auto stages = std::make_shared<Stages>();
    const auto ordered = std::make_shared<EvaluationRun::Ordered>();
    std::size_t claimed = 0;
    for (std::size_t i = 0; i < group.size(); ++i) {
        const std::optional<std::size_t> stage = positions[i].stage;
        if (isLeftToOthers(group[i], positions[i], tick) || !claim(*group[i].tracked, tick, dueAt, stage && isOrderBusy))
            continue;
        ++claimed;
        group[i].tracked->setWaiting(!stage);
        (stage ? stages->waiting[*stage] : ready)
            .push_back({.tracked = group[i].tracked,
                        .rule = group[i].tracked->rule(),
                        .dueAt = dueAt,
                        .ordered = stage ? ordered : nullptr,
                        .waitsSince = stage ? groupTurn : group[i].tracked->nextTurn(dueAt)});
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
        rule.tracked->setWaiting(true);
        rule.onDone = [this, stages] {
            if (--stages->running == 0)
                enqueue(takeStage(stages));
        };
    }
    return rules;
}

void AlertScheduler::enqueue(Rules rules)
{
    if (rules.empty())
        return;
    std::unique_lock lock(m_mutex);
    for (EvaluationRun::Rule &rule : rules) {
        const EvaluationQueue::Cost cost{Millis(rule.tracked->durationMs()), rule.tracked->activity().timeouts};
        m_queue.add(std::move(rule), cost);
    }
    lock.unlock();
    scheduleAdmission();
}

void AlertScheduler::noteDurations(const EvaluationRun::Rule &rule, Millis took, const EvaluationRun::Results &results)
{
    const auto durationOf = [&](const PreparedRule::Query &each) {
        const QueryResult &result = *results.at(each.query.refId);
        return result.error && result.error->code == ErrorCode::Timeout ? Millis::max() : result.took;
    };
    const auto &queries = rule.rule->queries;
    const auto slowest = std::ranges::max_element(queries, {}, durationOf);
    const bool hasTimedOut = slowest != queries.end() && durationOf(*slowest) == Millis::max();
    rule.tracked->setDuration(took, static_cast<std::size_t>(slowest - queries.begin()), hasTimedOut);
    const std::lock_guard lock(m_mutex);
    m_queue.adapt(rule, took, hasTimedOut);
}

void AlertScheduler::leaveQueue(const EvaluationRun::Rule &rule)
{
    std::unique_lock lock(m_mutex);
    const bool isAwaited = m_queue.leave(rule);
    lock.unlock();
    if (isAwaited)
        scheduleAdmission();
}

void AlertScheduler::scheduleAdmission()
{
    if (const std::lock_guard lock(m_mutex); m_isClosed || std::exchange(m_isAdmissionScheduled, true))
        return;
    m_post(std::bind_front(&AlertScheduler::admit, this));
}

void AlertScheduler::admit()
{
    std::unique_lock lock(m_mutex);
    m_isAdmissionScheduled = false;
    Rules admitted = m_queue.admit();
    lock.unlock();
    std::map<TimePoint, Rules> byTick;
    for (EvaluationRun::Rule &rule : admitted) {
        if (rule.lateServer) {
            beginLate(std::move(rule));
            continue;
        }
        if (m_mode == EvaluationMode::All)
            markIfBilled(*rule.rule);
        if (divertIfOutdated(rule)) {
            leaveQueue(rule);
            continue;
        }
        Rules &ofTick = byTick[takeTurn(rule)];
        ofTick.push_back(std::move(rule));
    }
    for (auto &[tick, rules] : byTick)
        begin(tick, std::move(rules));
}

void AlertScheduler::markIfBilled(const PreparedRule &rule) const
{
    rule.isBilled = std::ranges::any_of(rule.queries, [&](const PreparedRule::Query &each) {
        const auto source = m_caches.shared.queries.source(rule.rule.orgId, {{}, each.query.datasourceUid}, withoutSession);
        return source && sourceTypeOf((*source)->type).has(SourceCapability::Billed);
    });
    if (rule.isBilled && m_caches.shared.peers)
        m_caches.shared.peers->hasBilledRules = true;
}

bool AlertScheduler::divertIfOutdated(const EvaluationRun::Rule &rule)
{
    const PreparedRulePtr current = rule.tracked->rule();
    if (!runsOnEveryNode(*rule.tracked) && !owns(*rule.tracked))
        skip(rule, Skip::OtherNode);
    else if (current->rule.isPaused || m_caches.ruleRegistry.find(current->rule.orgId, current->rule.uid) != rule.tracked)
        skip(rule, Skip::Changed);
    else if (current != rule.rule) // it keeps its turn, also for another data source
        enqueue({{rule.tracked, current, rule.dueAt, rule.onDone, rule.ordered, rule.waitsSince}});
    else if (const auto allowed = KnownCrashes::ofProcess().allow(*current->workLabel); !allowed)
        scheduleFinish(rule, notEvaluated(takeTurn(rule), allowed.error()));
    else
        return false;
    return true;
}

TimePoint AlertScheduler::takeTurn(const EvaluationRun::Rule &rule)
{
    const TimePoint tick = rule.tracked->admit(m_caches.time.now().value_or(rule.dueAt));
    const std::lock_guard lock(m_mutex);
    return rule.ordered ? rule.ordered->tick.emplace(rule.ordered->tick.value_or(tick)) : tick;
}

void AlertScheduler::begin(TimePoint tick, Rules rules)
{
    const TimePoint dueAt = rules.front().dueAt;
    const auto run = std::make_shared<EvaluationRun>(
        tick, std::move(rules), m_limits, m_clock,
        [this, startedAt = m_clock.now()](const EvaluationRun::Rule &rule, TimePoint at, EvaluationRun::Results results) {
            noteDurations(rule, m_clock.now() - startedAt, results);
            scheduleEvaluation(rule, at, std::move(results));
            leaveQueue(rule);
        });
    std::unique_lock lock(m_mutex);
    if (m_isClosed)
        return;
    m_runs.push_back(run);
    lock.unlock();
    m_caches.metrics.setBehind(std::chrono::duration<double>(m_caches.time.now().value_or(dueAt) - dueAt).count());
    run->runQueries(m_caches.shared.queries);
}

void AlertScheduler::failWaiting(const AlertSource &source, const Error &error)
{
    std::unique_lock lock(m_mutex);
    const Rules waiting = m_queue.takeWaitingFor(source);
    lock.unlock();
    for (const EvaluationRun::Rule &rule : waiting) {
        m_post([this, rule, source, error] {
            if (divertIfOutdated(rule))
                return;
            QueryResults results;
            for (const PreparedRule::Query &each : rule.rule->queries)
                results[each.query.refId].error = each.query.datasourceUid == source.second ? std::optional(error) : std::nullopt;
            const auto evaluated =
                contained(rule.rule->workLabel, [&] { return Result<AlertOutcome>(evaluateResults(*rule.rule, rule.dueAt, results)); });
            AlertOutcome outcome = evaluated ? *evaluated : notEvaluated(rule.dueAt, evaluated.error());
            if (!outcome.error || !outcome.error->isError || outcome.error->datasourceUid != source.second)
                return enqueue({rule}); // its condition does not need that data source
            outcome.tick = takeTurn(rule);
            diagnose(rule, std::move(outcome), std::nullopt);
        });
    }
}

} // namespace mdash
