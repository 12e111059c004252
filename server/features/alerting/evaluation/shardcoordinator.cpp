#include "features/alerting/evaluation/shardcoordinator.h"

#include "base/try.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_DECLARE_LOGGING_CATEGORY(lcEvaluation)

namespace {

constexpr Millis deletedCheckInterval{60'000}; // a node that had not seen the deletion may have written the rule's state

/// The shard that resolves the alerts of a deleted rule, whose group is no longer known.
int shardOfDeleted(const AlertRuleState &state)
{
    AlertRule rule;
    rule.orgId = state.orgId;
    rule.group = state.ruleUid;
    return EvaluationSchedule::of(rule).shard;
}

} // namespace

ShardCoordinator::ShardCoordinator(Caches caches, const BootClock &clock, SchedulePersist schedulePersist)
    : m_caches(caches), m_clock(clock), m_schedulePersist(std::move(schedulePersist))
{}

Result<void> ShardCoordinator::run(EvaluationContext &context, bool mayHold)
{
    const Millis requested = m_clock.now();
    const auto snapshot = TRY(m_caches.shards.run(*context.database, mayHold));
    m_caches.time.set(snapshot.now, requested);
    if (std::exchange(m_configChange, snapshot.configChange) != snapshot.configChange)
        m_caches.shared.configs.forget();
    const auto done = syncRules(context, snapshot)
                          .and_then([&] { return m_caches.shards.renewDue(*context.database, recordedTo(snapshot)); })
                          .and_then([&] { return syncShards(context, snapshot); })
                          .and_then([&] { return mayHold ? m_unreachable.run(context, snapshot) : Result<void>(); });
    const int held = m_caches.shards.heldCount();
    m_caches.metrics.setShards(held, m_caches.shards.highestEpoch());
    if (done && held < EvaluationSchedule::shards)
        TRY(compare(context, snapshot.now));
    if (!done || held == 0 || m_clock.now() < m_deletedCheckedAt + deletedCheckInterval)
        return done;
    m_deletedCheckedAt = m_clock.now();
    return resolveDeleted(context, snapshot.now);
}

Result<void> ShardCoordinator::syncRules(EvaluationContext &context, const AlertClusterSnapshot &snapshot)
{
    const bool areOld = m_areRulesStale.exchange(false);
    if (!areOld && snapshot.rulesChange == m_rulesChange)
        return {};
    if (const auto updated = m_caches.ruleRegistry.update(*context.database); !updated) {
        m_areRulesStale = true;
        return updated;
    }
    m_rulesChange = snapshot.rulesChange;
    m_deletedCheckedAt = m_clock.now() - deletedCheckInterval;
    const auto known = m_caches.ruleRegistry.rules();
    m_caches.metrics.setRules(known->size(), m_caches.ruleRegistry.hash());
    for (const auto &rule : *known) {
        if (rule->rule()->rule.isPaused && rule->isHeld())
            m_schedulePersist(rule);
    }
    return {};
}

Result<void> ShardCoordinator::syncShards(EvaluationContext &context, const AlertClusterSnapshot &snapshot)
{
    std::map<OrgId, QStringList> gained;
    const auto evaluatedTo = [&snapshot](const TrackedRule &rule) {
        return snapshot.shards[static_cast<std::size_t>(rule.shard())].evaluatedTo;
    };
    const auto rules = m_caches.ruleRegistry.rules();
    for (const auto &rule : *rules) {
        const bool isMine = m_caches.shards.epochOf(rule->shard()) > 0;
        if (isMine && !rule->isHeld()) {
            gained[rule->rule()->rule.orgId].append(rule->rule()->rule.uid);
        } else if (!isMine) {
            if (rule->isHeld())
                rule->release();
            rule->forget(snapshot.now, evaluatedTo(*rule));
        }
    }
    for (const auto &[orgId, uids] : gained) {
        auto stored = TRY(AlertStatesStore(*context.database).of(orgId, uids));
        QHash<QString, AlertRuleState *> states;
        for (AlertRuleState &state : stored)
            states.insert(state.ruleUid, &state);
        for (const QString &uid : uids) {
            const auto rule = m_caches.ruleRegistry.find(orgId, uid);
            AlertRuleState *state = states.value(uid);
            TRY(acquire(context, rule, state ? std::optional(std::move(*state)) : std::nullopt, evaluatedTo(*rule)));
        }
    }
    return {};
}

Result<void> ShardCoordinator::acquire(EvaluationContext &context, const std::shared_ptr<TrackedRule> &rule,
                                       std::optional<AlertRuleState> state, TimePoint evaluatedTo)
{
    const PreparedRulePtr known = rule->rule();
    const int shard = known->schedule.shard;
    if (state && state->epoch > m_caches.shards.epochOf(shard)) { // the rule was moved from another group
        TRY(m_caches.shards.raiseEpoch(*context.database, shard, state->epoch));
    }
    if (state && state->ruleVersion > known->rule.version) {
        const auto adopted = context.recorder.adopt(known->rule.orgId, known->rule.uid, known->rule.version);
        if (!adopted || !*adopted) {
            m_areRulesStale = true;
            return adopted.map([](bool) {});
        }
        state->ruleVersion = 0;
    }
    rule->acquire(std::move(state), evaluatedTo);
    m_schedulePersist(rule);
    return {};
}

Result<void> ShardCoordinator::compare(EvaluationContext &context, TimePoint now)
{
    constexpr Millis interval{10'000}, delay{10'000}; // the owner writes shortly after the evaluation time
    constexpr qint64 limit = 1'000;
    const TimePoint to = now - delay;
    if (to < m_comparedTo + interval)
        return {};
    const TimePoint from = std::exchange(m_comparedTo, to);
    if (from == TimePoint())
        return {};
    const auto changes = TRY(AlertStatesStore(*context.database).changes(from, to, limit));
    for (const auto &change : changes) {
        const auto rule = m_caches.ruleRegistry.find(change.orgId, change.ruleUid);
        if (rule && !rule->isHeld() && !rule->isConsistent(change.tick, change.labelsHash, change.to).value_or(true))
            m_caches.metrics.countDivergence(change.ruleUid.toStdString());
    }
    return {};
}

/// A rule in this node's shards whose state is not loaded yet counts as recorded as far as its shard was.
TimePoint ShardCoordinator::recordedTo(const AlertClusterSnapshot &snapshot) const
{
    TimePoint to = snapshot.now;
    const auto rules = m_caches.ruleRegistry.rules();
    for (const auto &rule : *rules) {
        const int shard = rule->shard();
        if (m_caches.shards.epochOf(shard) > 0)
            to = std::min(to, rule->isHeld() ? rule->recordedTo() : snapshot.shards[static_cast<std::size_t>(shard)].evaluatedTo);
    }
    return to;
}

Result<void> ShardCoordinator::resolveDeleted(EvaluationContext &context, TimePoint now)
{
    auto deleted = TRY(AlertStatesStore(*context.database).withoutRule());
    for (AlertRuleState &state : deleted) {
        if (m_caches.shards.epochOf(shardOfDeleted(state)) == 0)
            continue;
        const QString uid = state.ruleUid;
        const auto done = resolveDeleted(context, std::move(state), now);
        if (done)
            continue;
        if (done.error().code == ErrorCode::Unavailable)
            return done;
        m_caches.metrics.countRecordFailure();
        qCCritical(lcEvaluation).noquote() << "failed to resolve the alerts of a deleted rule"
                                           << "rule" << uid << "reason" << done.error().detail;
    }
    return {};
}

Result<void> ShardCoordinator::resolveDeleted(EvaluationContext &context, AlertRuleState state, TimePoint now)
{
    const int shard = shardOfDeleted(state);
    AlertInstances instances;
    for (AlertInstance &one : state.instances)
        instances.emplace(one.labelsHash, std::move(one));
    AlertStateUpdate update = resolveAll(std::move(instances), now, "RuleDeleted");
    qint64 version = state.version;
    if (!update.transitions.empty()) {
        const auto config = TRY(m_caches.shared.configs.find(state.orgId, context.configs));
        if (state.epoch > m_caches.shards.epochOf(shard))
            TRY(m_caches.shards.raiseEpoch(*context.database, shard, state.epoch));
        AlertRecord record{state.orgId,
                           state.ruleUid,
                           state.ruleVersion,
                           std::max(now, state.lastTick + Millis(1)),
                           state.version,
                           "ok",
                           {},
                           {},
                           {},
                           std::move(update.transitions),
                           config->version > state.configVersion};
        const auto routes = TRY(AlertStatesStore(*context.database).ownRoutes(state.orgId, state.ruleUid));
        record.routes = ownRoutesIn(routes);
        for (const auto &[hash, one] : update.instances)
            record.instances.push_back(&one);
        const auto written = TRY(context.recorder.record({shard, m_caches.shards.epochOf(shard)}, record, *config));
        if (!written)
            return {}; // the next poll retries
        ++version;
    }
    return AlertStatesStore(*context.database).remove(state.orgId, state.ruleUid, version);
}

} // namespace mdash
