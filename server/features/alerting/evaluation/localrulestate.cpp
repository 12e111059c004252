#include "features/alerting/evaluation/localrulestate.h"

namespace mdash {
namespace {

constexpr Millis valueWriteInterval{60'000};

AlertInstance normalInstanceOf(const AlertRuleState &stored, const Labels &labels, TimePoint tick)
{
    return {.orgId = stored.orgId,
            .ruleUid = stored.ruleUid,
            .labelsHash = labelsHashOf(labels),
            .labels = labels,
            .since = tick,
            .lastTick = tick};
}

AlertInstances activeInstancesOf(const AlertRuleState &stored, TimePoint tick)
{
    AlertInstances active;
    for (const AlertInstance &one : stored.instances) {
        if (one.state != AlertState::Normal) // evaluations without a change wrote nothing
            active.emplace(one.labelsHash, one).first->second.lastTick = std::max(one.lastTick, tick);
    }
    return active;
}

} // namespace

LocalRuleState::LocalRuleState(const AlertRuleState &stored, TimePoint storedTo, BacklogBudget &budget)
    : m_current{.instances = activeInstancesOf(stored, storedTo)}, m_backlog(budget), m_tick(storedTo), m_ruleVersion(stored.ruleVersion)
{
    for (const Labels &labels : stored.normal.labels) {
        AlertInstance one = normalInstanceOf(stored, labels, storedTo);
        m_current.instances.emplace(one.labelsHash, std::move(one));
    }
}

bool LocalRuleState::hasActiveInstances() const
{
    return std::ranges::any_of(m_current.instances, [](const auto &entry) { return entry.second.state != AlertState::Normal; });
}

void LocalRuleState::skip(Millis gap)
{
    if (gap <= Millis(0))
        return;
    m_gapFrom = m_gapFrom.value_or(m_tick);
    if (gap <= toleratedGap)
        return;
    for (auto &[hash, one] : m_current.instances) {
        if (one.state != AlertState::Pending)
            continue;
        one.since = (gap > maxGap ? m_tick : one.since) + gap;
        m_current.changed.insert(hash);
        m_hasMovedTimers = true;
    }
}

void LocalRuleState::advance(TimePoint tick, int ruleVersion, const std::function<AlertStateUpdate(AlertInstances)> &step)
{
    AlertStateUpdate update = step(std::move(m_current.instances));
    for (AlertTransition &transition : std::exchange(update.transitions, {})) {
        AlertInstance &one = update.instances.at(transition.labelsHash);
        transition.tick = tick;
        m_backlog.add(std::move(transition), one);
        const AlertInstance &kept = m_backlog.entries().at(one.labelsHash).instance;
        one.startsAt = kept.startsAt;
        one.resolvedAt = kept.resolvedAt;
    }
    m_backlog.limit(update.instances);
    update.changed.merge(m_current.changed);
    std::erase_if(update.changed, [&](const std::string &hash) { return !update.instances.contains(hash); });
    update.hasOtherNormal = update.hasOtherNormal || m_current.hasOtherNormal;
    update.hasOtherWitnesses |= m_current.hasOtherWitnesses;
    m_current = std::move(update);
    m_hasAdvanced = true;
    m_tick = tick;
    m_ruleVersion = ruleVersion;
}

void LocalRuleState::rebase(const AlertRuleState &stored, TimePoint storedTo)
{
    m_backlog.dropUpTo(storedTo);
    AlertInstances before = activeInstancesOf(stored, m_tick);
    for (const auto &[hash, entry] : m_backlog.entries())
        before.try_emplace(hash, normalInstanceOf(stored, entry.instance.labels, m_tick));
    for (const auto &[hash, one] : m_current.instances) {
        if (one.state != AlertState::Normal)
            before.try_emplace(hash, normalInstanceOf(stored, one.labels, m_tick));
    }
    m_current.changed.clear();
    for (const auto &[hash, one] : before)
        rebaseInstance(one, storedTo, m_gapFrom && stored.lastTick > *m_gapFrom);
    m_gapFrom.reset();
}

/// The two states differ at @p storedTo if nodes got different query results, or if the database has lost commits. This node's state is
/// newer and wins, unless the node has missed evaluations, or would resolve an alert only because its own timer started later or its
/// query fails.
void LocalRuleState::rebaseInstance(const AlertInstance &stored, TimePoint storedTo, bool hasMissedWrites)
{
    const std::string &hash = stored.labelsHash;
    const auto [found, isGone] = m_current.instances.try_emplace(hash, stored);
    AlertInstance &own = found->second;
    if (isGone)
        own.state = AlertState::Normal;
    const auto entry = m_backlog.entries().find(hash);
    const bool hasChanged = entry != m_backlog.entries().end();
    const AlertState then = hasChanged ? entry->second.transitions.front().from : own.state;
    const bool hasEnded = hasChanged && (entry->second.transitions.size() > 1 || isFiringState(then) || own.state == AlertState::Normal);
    const bool isUndecided = !hasEnded && !own.isFiring() && (own.state == AlertState::Pending || m_current.health == "error");
    if ((hasMissedWrites && (then != stored.state || then == AlertState::Pending)) || (stored.isFiring() && isUndecided)) {
        own = stored;
        m_backlog.drop(hash);
        return;
    }
    if (hasChanged) {
        m_backlog.startFrom(hash, stored.state);
    } else if (then != stored.state) {
        const TimePoint tick = storedTo + Millis(1);
        if (stored.isFiring() && !own.isFiring()) {
            own.startsAt = stored.startsAt;
            own.resolvedAt = own.since = own.resolvedAt > stored.startsAt ? own.resolvedAt.value_or(tick) : tick;
        }
        m_backlog.add({hash, stored.state, own.state, own.reason, own.value, tick}, own);
    }
    if (stored.isFiring() && own.isFiring() && !m_backlog.entries().contains(hash))
        own.startsAt = stored.startsAt;
    if (own.state != AlertState::Normal)
        m_current.changed.insert(hash);
}

void LocalRuleState::inherit(const Handover &handover)
{
    for (const TransitionBacklog::Entry &entry : handover.entries) {
        AlertInstance &one = m_current.instances[entry.instance.labelsHash] = entry.instance;
        one.lastTick = m_tick;
        for (const AlertTransition &transition : entry.transitions)
            m_backlog.add(transition, one);
    }
    m_ruleVersion = handover.ruleVersion;
}

bool LocalRuleState::needsWrite(const AlertRuleState &stored, qint64 configVersion) const
{
    if (stored.version == 0 || !m_backlog.entries().empty() || m_hasMovedTimers || m_current.hasOtherWitnesses ||
        m_current.health != stored.health || m_ruleVersion != stored.ruleVersion || m_current.error.empty() != stored.lastError.empty())
        return true;
    if (configVersion > stored.configVersion && hasActiveInstances())
        return true;
    const bool hasChanges = m_current.hasOtherNormal || !m_current.changed.empty() || m_current.error != stored.lastError ||
                            m_current.errorReason != stored.errorReason;
    return hasChanges && m_tick - stored.lastTick >= valueWriteInterval;
}

bool LocalRuleState::isRegrouped(const AlertRuleState &stored, qint64 configVersion) const
{
    return stored.version > 0 && (configVersion > stored.configVersion || m_ruleVersion != stored.ruleVersion);
}

bool LocalRuleState::changesGroups(const AlertRuleState &stored, qint64 configVersion) const
{
    const auto changesFiring = [](const auto &each) {
        return each.second.hasFired() || std::ranges::any_of(each.second.transitions, &AlertTransition::endsFiring);
    };
    return (isRegrouped(stored, configVersion) && hasActiveInstances()) || std::ranges::any_of(m_backlog.entries(), changesFiring);
}

NormalInstances LocalRuleState::normal() const
{
    NormalInstances normal;
    for (const auto &[hash, one] : m_current.instances) {
        if (one.state == AlertState::Normal)
            normal.labels.push_back(one.labels);
    }
    normal.count = std::ssize(normal.labels);
    return normal;
}

void LocalRuleState::fill(AlertRecord &record) const
{
    record.ruleVersion = m_ruleVersion;
    record.tick = m_tick;
    record.health = m_current.health;
    record.error = m_current.error;
    record.errorReason = m_current.errorReason;
    record.normal = normal();
    for (const auto &[hash, entry] : m_backlog.entries()) {
        const auto present = m_current.instances.find(hash);
        const bool isActive = present != m_current.instances.end() && present->second.state != AlertState::Normal;
        record.instances.push_back(isActive ? &present->second : &entry.instance);
        record.transitions.insert(record.transitions.end(), entry.transitions.begin(), entry.transitions.end());
    }
    for (const std::string &hash : m_current.changed) {
        if (!m_backlog.entries().contains(hash))
            record.instances.push_back(&m_current.instances.at(hash));
    }
}

void LocalRuleState::markStored()
{
    m_backlog.dropUpTo(TimePoint::max());
    m_current.changed.clear();
    m_current.hasOtherNormal = m_current.hasOtherWitnesses = m_hasMovedTimers = false;
    m_gapFrom.reset();
}

} // namespace mdash
