#include "features/alerting/evaluation/trackedrule.h"

#include "features/alerting/rules/alertruledefinition.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcEvaluation, "mdash.evaluation")

namespace {

NormalInstances normalOf(const AlertInstances &instances)
{
    NormalInstances normal;
    for (const auto &[hash, one] : instances) {
        if (one.state == AlertState::Normal)
            normal.labels.push_back(one.labels);
    }
    normal.count = static_cast<qint64>(normal.labels.size());
    return normal;
}

/// Everything that determines which instances a rule has and when they fire.
std::string semanticsOf(const PreparedRule &prepared)
{
    AlertRule rule = prepared.rule;
    rule.annotations = prepared.labelsFor({}, {});
    rule.otherSettings = std::to_string(rule.id);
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
    m_rule = std::move(rule);
    m_results.clear();
    m_startedTick = TimePoint();
}

std::optional<TimePoint> TrackedRule::dueTick(TimePoint now) const
{
    const std::lock_guard lock(m_mutex);
    const TimePoint tick = m_rule->schedule.newest(now);
    return tick <= m_startedTick || m_rule->rule.isPaused ? std::nullopt : std::optional(tick);
}

TrackedRule::Begin TrackedRule::begin(TimePoint tick)
{
    const std::lock_guard lock(m_mutex);
    if (tick <= m_startedTick || m_rule->rule.isPaused)
        return Begin::Done;
    m_startedTick = tick;
    return std::exchange(m_isRunning, true) ? Begin::Busy : Begin::Now;
}

void TrackedRule::add(const PreparedRulePtr &rule, AlertOutcome outcome)
{
    const std::lock_guard lock(m_mutex);
    m_isRunning = false;
    if (rule == m_rule)
        m_results.push_back(std::move(outcome));
}

void TrackedRule::drop()
{
    const std::lock_guard lock(m_mutex);
    m_isRunning = false;
}

void TrackedRule::acquire(std::optional<AlertRuleState> state, TimePoint evaluatedTo)
{
    OwnedState ownedState;
    if (state)
        ownedState.state = std::move(*state);
    const TimePoint appliedTo = std::max(ownedState.state.lastTick, evaluatedTo);
    for (AlertInstance &one : ownedState.state.instances) {
        one.lastTick = std::max(one.lastTick, appliedTo); // evaluations without a change wrote nothing
        if (one.state != AlertState::Normal)
            ownedState.instances.emplace(one.labelsHash, std::move(one));
    }
    for (const Labels &labels : ownedState.state.normal.labels) {
        AlertInstance one;
        one.orgId = ownedState.state.orgId;
        one.ruleUid = ownedState.state.ruleUid;
        one.labelsHash = labelsHashOf(labels);
        one.labels = labels;
        one.since = one.lastTick = appliedTo;
        ownedState.instances.emplace(one.labelsHash, std::move(one));
    }
    ownedState.state.instances.clear();
    const std::lock_guard lock(m_persistMutex);
    m_ownedState = std::move(ownedState);
    m_appliedTo = appliedTo;
    m_isHeld = true;
}

bool TrackedRule::release()
{
    const std::unique_lock lock(m_persistMutex, std::try_to_lock);
    if (!lock)
        return false;
    m_ownedState.reset();
    m_isHeld = false;
    return true;
}

TimePoint TrackedRule::recordedTo() const
{
    const PreparedRulePtr known = rule();
    if (known->rule.isPaused)
        return TimePoint::max();
    return m_isHeld ? known->schedule.newest(m_appliedTo) + known->schedule.interval - Millis(1) : TimePoint();
}

void TrackedRule::forget(TimePoint now, TimePoint evaluatedTo)
{
    constexpr Millis comparedFor{30'000}; // how long results are compared with what the owner wrote
    const std::lock_guard lock(m_mutex);
    while (!m_results.empty() && (m_results.front().tick < now - resultsRetention || m_results.front().tick < evaluatedTo - comparedFor))
        m_results.pop_front();
}

std::optional<bool> TrackedRule::isConsistent(TimePoint tick, const std::string &labelsHash, AlertState written) const
{
    const std::lock_guard lock(m_mutex);
    const auto result = std::ranges::find(m_results, tick, &AlertOutcome::tick);
    if (result == m_results.end() || result->error)
        return std::nullopt;
    const auto series = std::ranges::find(result->series, labelsHash, &AlertOutcome::Series::labelsHash);
    if (series != result->series.end() && series->isRecovered)
        return std::nullopt; // depends on the previous state
    const bool fires = series != result->series.end() && series->condition == AlertOutcome::Condition::Alerting;
    if (written == AlertState::Pending || written == AlertState::Alerting)
        return fires;
    return written == AlertState::Normal || written == AlertState::Recovering ? std::optional(!fires) : std::nullopt;
}

std::optional<AlertOutcome> TrackedRule::takeResult()
{
    const std::lock_guard lock(m_mutex);
    if (m_results.empty())
        return std::nullopt;
    AlertOutcome first = std::move(m_results.front());
    m_results.pop_front();
    return first;
}

std::optional<AlertOutcome> TrackedRule::takeDueResult(const AlertRule &rule)
{
    while (auto outcome = takeResult()) {
        if (outcome->tick <= m_appliedTo.load())
            continue;
        if (outcome->tick >= m_ownedState->retryAt || rule.version != m_ownedState->failedVersion)
            return outcome;
        m_appliedTo = outcome->tick; // the other rules of the shard must not wait for this one
    }
    return std::nullopt;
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

bool TrackedRule::shouldRecord(const WriteContext &writeContext, const AlertStateUpdate &update, TimePoint tick) const
{
    const AlertRuleState &state = m_ownedState->state;
    if (state.version == 0 || !update.transitions.empty() || update.health != state.health ||
        state.ruleVersion != writeContext.rule->rule.version || m_ownedState->failures > 0)
        return true;
    const auto isActive = [](const auto &entry) { return entry.second.state != AlertState::Normal; };
    if (writeContext.config.version > state.configVersion && std::ranges::any_of(update.instances, isActive))
        return true;
    const bool hasChanges = m_ownedState->hasChanges || update.hasOtherNormal || !update.changed.empty() ||
                            update.error != state.lastError || update.errorReason != state.errorReason;
    return hasChanges && tick - state.lastTick >= valueWriteInterval;
}

/// Returns false if the node is fenced.
Result<bool> TrackedRule::apply(const WriteContext &writeContext, AlertStateUpdate update, TimePoint tick)
{
    OwnedState &ownedState = *m_ownedState;
    const AlertRule &rule = writeContext.rule->rule;
    const bool isRecorded = shouldRecord(writeContext, update, tick);
    ownedState.unwritten.insert(update.changed.begin(), update.changed.end());
    ownedState.hasChanges = ownedState.hasChanges || update.hasOtherNormal || !update.changed.empty();
    if (isRecorded) {
        AlertRecord record{rule.orgId,
                           rule.uid,
                           rule.version,
                           tick,
                           ownedState.state.version,
                           update.health,
                           update.error,
                           normalOf(update.instances),
                           {},
                           std::move(update.transitions),
                           ownedState.state.version > 0 && (writeContext.config.version > ownedState.state.configVersion ||
                                                            rule.version != ownedState.state.ruleVersion),
                           writeContext.rule->settings.routes,
                           writeContext.rule->settings.missingEvaluations == 1,
                           update.errorReason};
        for (const std::string &hash : ownedState.unwritten) {
            if (const auto one = update.instances.find(hash); one != update.instances.end())
                record.instances.push_back(&one->second);
        }
        const auto written = writeContext.recorder.record(writeContext.lease, record, writeContext.config);
        if (!written || !*written)
            return written;
        ownedState.unwritten.clear();
        ownedState.hasChanges = false;
        ownedState.rejections = ownedState.failures = 0;
        ownedState.state = {record.orgId,
                            record.ruleUid,
                            record.version + 1,
                            writeContext.lease.epoch,
                            tick,
                            record.ruleVersion,
                            writeContext.config.version,
                            std::move(record.health),
                            std::move(record.error),
                            {},
                            {},
                            std::move(record.errorReason)};
    }
    ownedState.instances = std::move(update.instances);
    m_appliedTo = tick;
    return true;
}

TrackedRule::PersistResult TrackedRule::ended(const Result<bool> &applied)
{
    if (!applied)
        return PersistResult::RetryLater;
    if (*applied)
        return PersistResult::Done;
    m_ownedState.reset();
    m_isHeld = false;
    return PersistResult::Fenced;
}

/// A statement that always times out also looks like an unavailable database, so that counts as the rule's failure if other writes succeed.
TrackedRule::PersistResult TrackedRule::ended(const WriteContext &writeContext, const Result<bool> &applied, TimePoint tick)
{
    constexpr int maxRejections = 3;
    if (applied)
        return ended(applied);
    if (applied.error().code == ErrorCode::Unavailable) {
        const AlertRule &rule = writeContext.rule->rule;
        m_ownedState->rejections = writeContext.recorder.isWritable(rule.orgId, rule.uid) ? m_ownedState->rejections + 1 : 0;
        if (m_ownedState->rejections < maxRejections)
            return PersistResult::RetryLater;
    }
    return backOff(*writeContext.rule, writeContext.lease, writeContext.recorder, applied.error(), tick);
}

TrackedRule::PersistResult TrackedRule::backOff(const PreparedRule &prepared, const ShardLease &lease, AlertRecorder &recorder,
                                                const Error &error, TimePoint tick)
{
    constexpr int maxDoublings = 5;
    const AlertRule &rule = prepared.rule;
    AlertRuleState &state = m_ownedState->state;
    const std::string text = userText("evaluation.stateNotStored", u"Failed to store the rule's state: %1"_s, error.detail).toStdString();
    const AlertRecord record{
        rule.orgId, rule.uid, state.ruleVersion, tick, state.version, "error", text, normalOf(m_ownedState->instances)};
    const auto written = recorder.recordHealth(lease, record, state.configVersion);
    if (written ? !*written : written.error().code == ErrorCode::Unavailable)
        return ended(written);
    if (written) {
        ++state.version;
        state.lastTick = tick;
        state.health = record.health;
        state.lastError = text;
        state.errorReason.clear();
    }
    const Millis pause = std::min(maxBackoff, prepared.schedule.interval * (1 << std::min(m_ownedState->failures++, maxDoublings)));
    m_ownedState->retryAt = tick + pause;
    m_ownedState->failedVersion = rule.version;
    m_appliedTo = tick;
    qCCritical(lcEvaluation).noquote() << "failed to store alert rule state"
                                       << "org" << rule.orgId.value << "rule" << rule.uid << "retry_seconds" << pause.count() / 1'000
                                       << "reason" << error.detail;
    return PersistResult::Failed;
}

TrackedRule::PersistResult TrackedRule::reject(const ShardLease &lease, AlertRecorder &recorder, const Error &error)
{
    const std::lock_guard lock(m_persistMutex);
    const PreparedRulePtr known = rule();
    const auto outcome = m_ownedState && lease.epoch != 0 ? takeDueResult(known->rule) : std::nullopt;
    return outcome ? backOff(*known, lease, recorder, error, outcome->tick) : PersistResult::Done;
}

TrackedRule::PersistResult TrackedRule::persistResults(const ShardLease &lease, AlertRecorder &recorder, const NotificationConfig &config,
                                                       TimePoint now)
{
    const std::lock_guard lock(m_persistMutex);
    const WriteContext writeContext{rule(), lease, recorder, config};
    if (!m_ownedState || lease.epoch == 0)
        return PersistResult::Done;
    if (writeContext.rule->rule.isPaused) {
        AlertStateUpdate update = resolveAll(m_ownedState->instances, now, "Paused");
        return update.transitions.empty() ? PersistResult::Done : ended(writeContext, apply(writeContext, std::move(update), now), now);
    }
    const auto isChanged = [&] { return m_ownedState->state.version > 0 && m_ownedState->state.ruleVersion < m_sameSemanticsSince; };
    while (auto outcome = takeDueResult(writeContext.rule->rule)) {
        const auto go = isChanged() ? advanceChanged : advance;
        const auto applied = apply(writeContext, go(*writeContext.rule, m_ownedState->instances, *outcome), outcome->tick);
        if (const PersistResult persistResult = ended(writeContext, applied, outcome->tick); persistResult != PersistResult::Done) {
            const std::lock_guard results(m_mutex);
            if (writeContext.rule == m_rule && persistResult != PersistResult::Failed)
                m_results.push_front(std::move(*outcome));
            return persistResult;
        }
    }
    return PersistResult::Done;
}

} // namespace mdash
