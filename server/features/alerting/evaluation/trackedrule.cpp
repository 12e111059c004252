#include "features/alerting/evaluation/trackedrule.h"

#include "features/alerting/evaluation/originchange.h"
#include "features/alerting/routing/originbranches.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/datasources/queries/completeness.h"
#include "platform/work/cpulimit.h"
#include "platform/work/knowncrashes.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcEvaluation, "mdash.evaluation")

namespace {

/// Everything that determines which instances a rule has and when they fire.
std::string semanticsOf(const PreparedRule &prepared)
{
    AlertRule rule = prepared.rule;
    rule.annotations = prepared.labelsFor({}, {});
    rule.otherSettings = std::to_string(rule.id);
    rule.labels.erase(originLabel);
    rule.annotations.erase(originLabel);
    return definitionOf(rule);
}

} // namespace

PreparedRulePtr TrackedRule::rule() const
{
    const std::lock_guard lock(m_mutex);
    return m_rule;
}

void TrackedRule::change(PreparedRulePtr rule)
{
    const std::lock_guard lock(m_mutex);
    if (semanticsOf(*rule) != semanticsOf(*m_rule))
        m_sameSemanticsSince = rule->rule.version;
    m_schedule = rule->schedule;
    m_isPaused = rule->rule.isPaused;
    m_hasOtherRoutes = m_hasOtherRoutes || ownRoutesText(rule->settings.routes) != ownRoutesText(m_rule->settings.routes);
    m_rule = std::move(rule);
    m_results.clear();
    replicas.dropOutcomes();
    m_newestResult = m_computedTo.load();
    m_mayDiffer = true;
    m_startedTick = TimePoint();
    m_activity.timeouts = 0;
}

std::optional<TimePoint> TrackedRule::dueTick(TimePoint now) const
{
    const std::lock_guard lock(m_mutex);
    const TimePoint tick = m_schedule.newest(now);
    return tick <= m_startedTick || m_isPaused ? std::nullopt : std::optional(tick);
}

std::optional<TimePoint> TrackedRule::nextMissedTick(TimePoint now) const
{
    constexpr int maxMissed = 6;
    const std::lock_guard lock(m_mutex);
    const EvaluationSchedule &schedule = m_rule->schedule;
    const TimePoint next = schedule.newest(std::max(m_startedTick, m_computedTo.load())) + schedule.interval;
    const TimePoint tick = std::max<TimePoint>(next, schedule.newest(now) - maxMissed * schedule.interval);
    return tick > now || !m_isHeld || m_activity.isRunning || m_rule->rule.isPaused ? std::nullopt : std::optional(tick);
}

TrackedRule::Begin TrackedRule::begin(TimePoint tick, TimePoint dueAt)
{
    const std::lock_guard lock(m_mutex);
    if (tick <= m_startedTick || m_rule->rule.isPaused)
        return Begin::Done;
    m_startedTick = tick;
    if (std::exchange(m_activity.isRunning, true)) {
        m_busyTo = tick;
        m_activity.isOverloaded |= m_activity.isWaiting && tick - m_dueAt >= m_rule->schedule.interval;
        return m_activity.isWaiting ? Begin::Waiting : Begin::Busy;
    }
    m_busyToAtStart = m_busyTo;
    m_claimedTick = tick;
    m_dueAt = std::max(tick, dueAt);
    m_activity.isWaiting = true;
    return Begin::Now;
}

TimePoint TrackedRule::nextTurn(TimePoint dueAt) const
{
    const std::lock_guard lock(m_mutex);
    return m_admittedAt == TimePoint() ? dueAt : std::min(m_admittedAt, dueAt) + m_rule->schedule.interval;
}

TimePoint TrackedRule::admit(TimePoint now)
{
    const std::lock_guard lock(m_mutex);
    m_admittedAt = now;
    m_activity.isWaiting = false;
    return std::max(m_claimedTick, m_startedTick);
}

void TrackedRule::setDuration(Millis duration, std::size_t slowestQuery, bool hasTimedOut)
{
    m_durationMs = duration.count();
    const std::lock_guard lock(m_mutex);
    m_activity.timeouts = hasTimedOut ? m_activity.timeouts + 1 : 0;
    m_slowestQuery = m_activity.isOverloaded ? slowestQuery : SIZE_MAX;
}

std::string TrackedRule::slowestSource() const
{
    const std::lock_guard lock(m_mutex);
    const std::size_t query = m_rule->sourceUids().size() == 1 ? 0 : m_slowestQuery;
    return query < m_rule->queries.size() ? m_rule->queries[query].query.datasourceUid : std::string();
}

void TrackedRule::setWaiting(bool isWaiting)
{
    const std::lock_guard lock(m_mutex);
    m_activity.isWaiting = isWaiting;
}

qint64 TrackedRule::ticksBefore(TimePoint tick) const
{
    const std::lock_guard lock(m_mutex);
    return m_startedTick == TimePoint() ? 0 : std::max<qint64>(0, (tick - m_startedTick) / m_rule->schedule.interval - 1);
}

void TrackedRule::skipTo(TimePoint time)
{
    const std::lock_guard lock(m_mutex);
    m_startedTick = std::max(m_startedTick, m_rule->schedule.newest(time));
}

TrackedRule::Activity TrackedRule::activity() const
{
    const std::lock_guard lock(m_mutex);
    return m_activity;
}

void TrackedRule::add(const PreparedRulePtr &rule, AlertOutcome outcome)
{
    const std::lock_guard lock(m_mutex);
    const Millis waited = m_activity.isRunning ? std::max<Millis>(outcome.tick - m_claimedTick, Millis(0)) : Millis(0);
    const bool isUnreachable = outcome.error && outcome.error->isUnreachable;
    if (isUnreachable)
        m_slowestQuery = SIZE_MAX;
    m_activity = {.isOverloaded =
                      !isUnreachable && m_activity.isOverloaded && m_busyTo > m_claimedTick && (m_activity.isWaiting || waited > Millis(0)),
                  .hasFailedAtPeer = m_activity.hasFailedAtPeer,
                  .incompleteSource = outcome.error && outcome.error->isIncomplete ? outcome.error->datasourceUid : std::string(),
                  .timeouts = m_activity.timeouts,
                  .unstored = m_activity.unstored};
    if (rule != m_rule)
        return;
    m_newestResult = outcome.tick;
    m_displacedTo = m_busyTo;
    m_results.push_back({std::move(outcome), m_busyToAtStart, waited});
}

bool TrackedRule::adopt(int ruleVersion, AlertOutcome outcome)
{
    const std::lock_guard lock(m_mutex);
    m_activity.hasFailedAtPeer = ruleVersion != m_rule->rule.version;
    if (m_activity.hasFailedAtPeer || m_rule->rule.isPaused || outcome.tick <= m_newestResult.load())
        return false;
    m_activity.isOverloaded = false;
    m_activity.incompleteSource.clear();
    m_newestResult = outcome.tick;
    m_results.push_back({std::move(outcome), m_busyTo});
    return true;
}

void TrackedRule::drop()
{
    const std::lock_guard lock(m_mutex);
    m_activity.isRunning = m_activity.isWaiting = m_activity.isOverloaded = false;
}

void TrackedRule::load(AlertRuleState stored, TimePoint evaluatedTo)
{
    const TimePoint storedTo = std::max(stored.lastTick, evaluatedTo);
    const bool isOfDeletedRule = stored.version > 0 && stored.ruleVersion == 0;
    if (m_state && m_state->tick() > storedTo && m_state->ruleVersion() >= stored.ruleVersion && !isOfDeletedRule && m_state->hasAdvanced())
        m_state->rebase(stored, storedTo);
    else
        m_state = std::make_unique<LocalRuleState>(stored, storedTo, m_budget);
    stored.instances = std::vector<AlertInstance>();
    stored.normal = {};
    m_stored = std::move(stored);
    m_storedVersion = m_stored.version;
    m_retry = {};
    setUnstored(nullptr);
    m_appliedTo = storedTo;
    m_computedTo = m_state->tick();
    m_mayDiffer = false;
}

void TrackedRule::follow(std::optional<AlertRuleState> state, TimePoint evaluatedTo)
{
    const PreparedRulePtr known = rule();
    const std::lock_guard lock(m_stateMutex);
    if (!m_isWriting) // otherwise the next round tries again
        load(std::move(state).value_or(AlertRuleState{known->rule.orgId, known->rule.uid}), evaluatedTo);
}

void TrackedRule::acquire(std::optional<AlertRuleState> state, TimePoint evaluatedTo)
{
    if (state && state->health == "error" && mentionsMissingData(state->lastError) && m_newestResult.load() == TimePoint()) {
        const std::lock_guard lock(m_mutex); // the data source's alert must not end because another node has taken over
        for (const PreparedRule::Query &each : m_rule->queries) {
            if (state->lastError.starts_with("query " + each.query.refId + ':'))
                m_activity.incompleteSource = each.query.datasourceUid;
        }
    }
    if (state && !state->lastError.empty() && rule()->settings.recording)
        replicas.recall(state->lastError);
    follow(std::move(state), evaluatedTo);
    const std::lock_guard lock(m_stateMutex);
    m_isHeld = m_state && !m_mayDiffer && !m_isWriting;
}

void TrackedRule::release()
{
    if (m_isHeld.exchange(false))
        m_mayDiffer = true;
}

void TrackedRule::clear()
{
    const std::unique_lock persisting(m_stateMutex, std::try_to_lock);
    if (!persisting || m_isWriting)
        return;
    m_state.reset();
    const std::lock_guard lock(m_mutex);
    m_results.clear();
    m_newestResult = TimePoint();
}

AlertInstances TrackedRule::instances()
{
    const std::lock_guard lock(m_stateMutex);
    return m_isHeld ? m_state->instances() : AlertInstances();
}

bool TrackedRule::isStillFiring(const std::string &labelsHash)
{
    const std::unique_lock lock(m_stateMutex, std::try_to_lock);
    if (!lock || !m_state || (!m_isHeld && !hasUnrecordedResults()))
        return false;
    const auto found = m_state->instances().find(labelsHash);
    return found != m_state->instances().end() && found->second.isFiring() &&
           (rule()->rule.keepFiringFor > Millis(0) || isConsistent(m_newestResult, labelsHash, found->second.state).value_or(true));
}

TimePoint TrackedRule::recordedTo() const
{
    const std::lock_guard lock(m_mutex);
    if (m_isPaused)
        return TimePoint::max();
    return m_isHeld ? m_schedule.after(m_appliedTo) - Millis(1) : TimePoint();
}

TimePoint TrackedRule::settledTo() const
{
    const TimePoint displacedTo = m_displacedTo, recorded = recordedTo();
    return displacedTo > recorded && m_isHeld && !hasUnrecordedResults() ? rule()->schedule.after(displacedTo) - Millis(1) : recorded;
}

std::optional<bool> TrackedRule::isConsistent(TimePoint tick, const std::string &labelsHash, AlertState written) const
{
    const std::lock_guard lock(m_mutex);
    const auto buffered = std::ranges::find(m_results, tick, [](const BufferedResult &each) { return each.outcome.tick; });
    if (buffered == m_results.end() || buffered->outcome.error)
        return std::nullopt;
    const AlertOutcome *result = &buffered->outcome;
    const auto series = std::ranges::find(result->series, labelsHash, &AlertOutcome::Series::labelsHash);
    if (series != result->series.end() && series->isRecovered)
        return std::nullopt; // depends on the previous state
    const bool fires = series != result->series.end() && series->condition == AlertOutcome::Condition::Alerting;
    if (!fires && !result->servers.empty())
        return std::nullopt; // depends on the witnesses
    if (written == AlertState::Pending || written == AlertState::Alerting)
        return fires;
    return written == AlertState::Normal || written == AlertState::Recovering ? std::optional(!fires) : std::nullopt;
}

std::shared_ptr<const WrittenSeries> TrackedRule::written() const
{
    const std::lock_guard lock(m_mutex);
    return m_written;
}

void TrackedRule::setWritten(std::shared_ptr<const WrittenSeries> written)
{
    const std::lock_guard lock(m_mutex);
    m_written = std::move(written);
}

std::optional<TrackedRule::BufferedResult> TrackedRule::takeResult(const PreparedRulePtr &rule, Millis age)
{
    const std::lock_guard lock(m_mutex);
    if (rule != m_rule || m_results.empty() || std::chrono::abs(m_results.back().outcome.tick - m_results.front().outcome.tick) < age)
        return std::nullopt;
    BufferedResult first = std::move(m_results.front());
    m_results.pop_front();
    return first;
}

/// As in Prometheus, evaluations that a slow data source displaced are not a gap.
Millis TrackedRule::gapBefore(const BufferedResult &result, const EvaluationSchedule &schedule) const
{
    constexpr Millis slowestQuery = std::chrono::minutes(2);
    const TimePoint observedTo = std::max(
        {m_state->tick(), std::min(result.busyTo, m_state->tick() + slowestQuery), m_isHeld ? m_shardEvaluatedTo.load() : TimePoint()});
    return schedule.newest(result.outcome.tick) - schedule.after(observedTo) - result.waited;
}

void TrackedRule::apply(const PreparedRule &rule, const BufferedResult &result, const NotificationConfig &config)
{
    const Computation computation({.cpuTime = cpuTimeLimit});
    const bool isChanged = (m_stored.version > 0 || m_state->hasAdvanced()) && m_state->ruleVersion() < m_sameSemanticsSince;
    m_state->skip(gapBefore(result, rule.schedule));
    const Millis unobserved = std::max<Millis>(result.outcome.tick - rule.schedule.after(m_state->tick()), Millis(0));
    m_state->advance(result.outcome.tick, rule.rule.version, [&](AlertInstances before) {
        if (!result.outcome.isDefect())
            workFailPoint(FailPoint::WorkState);
        for (auto &[hash, one] : before) // a series cannot be missing from evaluations that were skipped
            one.lastTick += unobserved;
        return advanceKeepingOrigin(rule, std::move(before), result.outcome, config, isChanged);
    });
}

std::optional<TrackedRule::BufferedResult> TrackedRule::advanceState(const PreparedRulePtr &rule, const NotificationConfig &config)
{
    std::optional<BufferedResult> last;
    while (auto result = takeResult(rule, m_isHeld ? Millis(0) : resultsRetention)) {
        if (!m_state || result->outcome.tick <= m_state->tick())
            continue;
        if (const auto allowed = KnownCrashes::ofProcess().allow(*rule->workLabel); !allowed) // since the result was buffered
            result->outcome = notEvaluated(result->outcome.tick, allowed.error());
        else if (m_pause && m_pause->ruleVersion == rule->rule.version && result->outcome.tick < m_pause->until)
            result->outcome = notEvaluated(result->outcome.tick, m_pause->error);
        if (const auto applied = Work().withLabel(rule->workLabel).attempt([&] { apply(*rule, *result, config); }); !applied) {
            if (applied.error().messageId == Computation::tooSlow)
                m_pause =
                    std::make_unique<Pause>(Pause{applied.error(), result->outcome.tick + std::chrono::minutes(15), rule->rule.version});
            release(); // half of the state may be gone, so the stored one must be read again
            m_state.reset();
            m_mayDiffer = true;
            result->outcome = notEvaluated(result->outcome.tick, applied.error());
            const std::lock_guard lock(m_mutex);
            m_results.push_front(*std::move(result));
            return std::nullopt;
        }
        m_computedTo = m_state->tick();
        if (m_state->hasGap())
            m_mayDiffer = true;
        last = std::move(result);
    }
    return last;
}

void TrackedRule::applyResults(const NotificationConfig &config)
{
    const std::lock_guard lock(m_stateMutex);
    if (m_isWriting)
        return putOff();
    auto last = advanceState(rule(), config);
    if (!last)
        return;
    m_lastResult.clear();
    if (!m_isHeld)
        m_state->backlog().dropUpTo(m_shardEvaluatedTo);
    else if (m_state->needsWrite(m_stored, config.version))
        m_lastResult.push_back(*std::move(last));
}

} // namespace mdash
