// What TrackedRule hands to a StateWriter, and what it makes of the result.
#include "features/alerting/evaluation/trackedrule.h"

#include "platform/cluster/workmonitor.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_DECLARE_LOGGING_CATEGORY(lcEvaluation)

/// While a slow rule holds back the progress of the shard, only the rule's own row can tell the next owner that its timers have run.
bool TrackedRule::hasUnrecordedPendingTime() const
{
    const TimePoint shardTo = m_shardEvaluatedTo;
    return shardTo > TimePoint() && m_state->tick() - shardTo > LocalRuleState::toleratedGap &&
           std::ranges::any_of(m_state->instances(), [](const auto &each) { return each.second.state == AlertState::Pending; });
}

void TrackedRule::setUnstored(std::shared_ptr<const UnstoredRule> unstored)
{
    const std::lock_guard lock(m_mutex);
    m_activity.unstored = std::move(unstored);
}

bool TrackedRule::hasStaleGroups(qint64 configVersion) const
{
    return m_isHeld && m_stored.version > 0 && (configVersion > m_stored.configVersion || m_hasOtherRoutes) &&
           m_state->hasActiveInstances();
}

bool TrackedRule::mustRegroup(qint64 configVersion)
{
    const std::unique_lock lock(m_stateMutex, std::try_to_lock); // applying a result can take long, and is followed by a write
    return lock && hasStaleGroups(configVersion);
}

std::optional<TrackedRule::Change> TrackedRule::findChange(qint64 configVersion, bool isConfigReadable, TimePoint now)
{
    const std::lock_guard lock(m_stateMutex);
    const PreparedRulePtr known = rule();
    if (!m_isHeld || m_isWriting) {
        putOff();
        return std::nullopt;
    }
    const bool isRetry = m_retry.failingSince.has_value();
    if (known->rule.isPaused && (m_state->hasActiveInstances() || isRetry)) {
        const TimePoint tick = std::max(now, m_state->tick() + Millis(1));
        m_state->advance(tick, known->rule.version, [&](AlertInstances before) { return resolveAll(std::move(before), tick, "Paused"); });
        m_newestResult = tick;
        putOff(); // no evaluation follows that would retry it
    }
    if (m_retry.isPermanent) // an alert that cannot be stored must not fail the rule after it has ended
        m_state->backlog().dropEnded();
    const bool backsOff = now < m_retry.at && known->rule.version == m_retry.ruleVersion;
    if (isRetry && !backsOff && m_state->tick() > m_stored.lastTick)
        return Change::Retry;
    if (isRetry) // the next evaluation may be hours away
        putOff();
    if (!backsOff && isConfigReadable && hasStaleGroups(configVersion)) {
        m_regroupsAt = now;
        return Change::Groups;
    }
    if (m_state->tick() <= m_appliedTo.load())
        return std::nullopt;
    if (!backsOff && (!isConfigReadable || m_state->needsWrite(m_stored, configVersion) || hasUnrecordedPendingTime()))
        return m_state->changesGroups(m_stored, configVersion) ? Change::Groups : Change::OwnRows;
    m_appliedTo = m_state->tick(); // the other rules of the shard must not wait for one that backs off either
    return std::nullopt;
}

std::optional<StateWrite> TrackedRule::beginWrite(const ShardLease &lease, NotificationConfigPtr config)
{
    const std::unique_lock lock(m_stateMutex, std::try_to_lock); // applying a result can take long
    if (!lock || !m_isHeld || m_isWriting) {
        putOff();
        return std::nullopt;
    }
    const qint64 configVersion = config->version;
    const bool isEvaluated = m_state->tick() > m_stored.lastTick && m_state->hasAdvanced();
    if (!isEvaluated && !hasStaleGroups(configVersion))
        return std::nullopt;
    const bool hasOtherRoutes = m_hasOtherRoutes.exchange(false); // before rule(), so that a further change is not missed
    const PreparedRulePtr known = rule();
    AlertRecord record{.orgId = known->rule.orgId,
                       .ruleUid = known->rule.uid,
                       .version = m_stored.version,
                       .isRegrouped = hasOtherRoutes || m_state->isRegrouped(m_stored, configVersion),
                       .routes = known->settings.routes,
                       .isMissingNormal = known->settings.missingEvaluations == 1};
    m_state->fill(record);
    record.regroupedAt = std::exchange(m_regroupsAt, {});
    if (!isEvaluated) {
        record.tick = m_stored.lastTick + Millis(1); // a write needs a later one
        std::tie(record.health, record.error, record.errorReason) = std::tie(m_stored.health, m_stored.lastError, m_stored.errorReason);
    }
    m_isWriting = true;
    return StateWrite{lease, std::move(record), std::move(config), configVersion, known->workLabel};
}

/// A lock or a timeout usually passes, so it is retried for a while first, and later more often than a refusal.
std::optional<StateWrite> TrackedRule::blame(const StateWrite &write, const Error &error, Millis bootTime)
{
    constexpr int maxDoublings = 5;
    const std::lock_guard lock(m_stateMutex);
    const PreparedRulePtr known = rule();
    m_retry.isPermanent = error.code != ErrorCode::Unavailable;
    m_retry.failingSince = m_retry.failingSince.value_or(bootTime);
    if (!m_retry.isPermanent && bootTime - *m_retry.failingSince < WorkMonitor::patience)
        return std::nullopt;
    const Millis longest = m_retry.isPermanent ? maxBackoff : 3 * WorkMonitor::patience;
    const Millis pause = std::min(longest, known->schedule.interval * (1 << std::min(m_retry.failures++, maxDoublings)));
    const AlertRecord &failed = write.record;
    m_retry.at = std::max(failed.tick, known->rule.version == m_retry.ruleVersion ? m_retry.at : TimePoint()) + pause;
    m_retry.ruleVersion = known->rule.version;
    const UserText cause = causeOfFailedWork(error);
    const UnstoredRule unstored{failed.orgId.value, failed.ruleUid, known->rule.title, cause};
    setUnstored(std::make_shared<const UnstoredRule>(unstored));
    qCCritical(lcEvaluation).noquote() << "failed to store alert rule state" << "org" << failed.orgId.value << "rule" << failed.ruleUid
                                       << "retry_seconds" << pause.count() / 1'000 << "reason" << cause;
    const TimePoint tick = std::max(m_stored.lastTick + Millis(1), failed.tick - Millis(1'000)); // a retry needs a later one
    return StateWrite{.lease = write.lease,
                      .record = {failed.orgId, failed.ruleUid, m_stored.ruleVersion, tick, failed.version, "error",
                                 unstored.explanation().toStdString(), failed.normal},
                      .configVersion = m_stored.configVersion};
}

void TrackedRule::endWrite(const StateWrite &write, StateClaim claim)
{
    const std::lock_guard lock(m_stateMutex);
    const AlertRecord &record = write.record;
    m_isWriting = false;
    if (claim == StateClaim::Fenced) {
        if (const std::lock_guard results(m_mutex); m_rule->rule.version == m_state->ruleVersion())
            m_results.splice(m_results.begin(), m_lastResult);
        return release();
    }
    m_lastResult.clear();
    m_appliedTo = m_state->tick();
    if (!write.config)
        putOff();
    if (claim == StateClaim::Locked)
        return;
    m_stored = {.orgId = record.orgId,
                .ruleUid = record.ruleUid,
                .version = record.version + 1,
                .epoch = write.lease.epoch,
                .lastTick = record.tick,
                .ruleVersion = record.ruleVersion,
                .configVersion = write.configVersion,
                .health = record.health,
                .lastError = record.error,
                .errorReason = record.errorReason};
    m_storedVersion = m_stored.version;
    if (!write.config)
        return;
    m_state->markStored();
    m_retry = {};
    setUnstored(nullptr);
}

std::optional<Handover> TrackedRule::handOver()
{
    const std::lock_guard lock(m_stateMutex);
    if (!m_isHeld)
        return std::nullopt;
    Handover handover{m_stored.version, m_state->ruleVersion(), m_state->tick()};
    for (const auto &[hash, entry] : m_state->backlog().entries()) {
        if (entry.hasFired())
            handover.entries.push_back(entry);
    }
    return handover.entries.empty() ? std::nullopt : std::optional(std::move(handover));
}

void TrackedRule::inherit(const AlertRuleState &stored, const Handover &handover)
{
    const int ruleVersion = rule()->rule.version;
    const std::lock_guard lock(m_stateMutex);
    const bool isCurrent =
        handover.stateVersion == stored.version && handover.ruleVersion <= ruleVersion && handover.tick > stored.lastTick;
    if (!m_isHeld || m_isWriting || !isCurrent || handover.tick == m_inheritedTick)
        return;
    if (m_state->hasAdvanced() && m_state->tick() >= handover.tick) // its own results reach further
        return;
    m_inheritedTick = handover.tick;
    m_state = std::make_unique<LocalRuleState>(stored, std::max(handover.tick, m_appliedTo.load()), m_budget);
    m_state->inherit(handover);
    m_computedTo = m_appliedTo = m_state->tick();
}

void TrackedRule::abandonWrite()
{
    const std::lock_guard lock(m_stateMutex);
    m_isWriting = false;
    putOff();
}

} // namespace mdash
