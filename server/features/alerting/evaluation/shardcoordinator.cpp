#include "features/alerting/evaluation/shardcoordinator.h"

#include "base/try.h"
#include "features/alerting/evaluation/ownprogress.h"
#include "features/alerting/evaluation/peerevaluation.h"
#include "features/alerting/evaluation/serieswriter.h"
#include "features/alerting/states/outagerecovery.h"
#include "platform/cluster/lostcommits.h"
#include "platform/storage/sqlfailure.h"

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

void handOverUnstored(Database &database, const RuleRegistry::Rules &rules)
{
    for (const auto &rule : rules) {
        const auto handover = rule->isHeld() ? rule->handOver() : std::nullopt;
        if (!handover)
            continue;
        const PreparedRulePtr known = rule->rule();
        const auto stored = storeHandover(database, known->rule.orgId, known->rule.uid, *handover);
        if (stored)
            continue;
        qCWarning(lcEvaluation).noquote() << "failed to hand over alerts that are not stored"
                                          << "rule" << known->rule.uid << "reason" << stored.error().detail;
        if (stored.error().code == ErrorCode::Unavailable)
            return;
    }
}

/// The former owner of a moved rule reports it as unstored until it has handed it over, unless that node has failed.
bool awaitsHandover(const AlertRule &rule, const AlertClusterSnapshot &snapshot)
{
    const auto isSame = [&](const UnstoredRule &each) { return each.orgId == rule.orgId.value && each.uid == rule.uid; };
    return std::chrono::abs(snapshot.now - rule.updatedAt) < std::chrono::seconds(15) &&
           std::ranges::any_of(snapshot.unstoredRules, isSame);
}

} // namespace

ShardCoordinator::ShardCoordinator(Caches caches, const BootClock &clock, SchedulePersist schedulePersist)
    : m_caches(caches), m_clock(clock), m_schedulePersist(std::move(schedulePersist))
{}

Result<AlertClusterSnapshot> ShardCoordinator::sync(EvaluationContext &context, bool mayHold)
{
    const Millis requested = m_clock.now();
    ShardSet unstored;
    for (const EvaluationReport last = report(); const UnstoredRule &each : last.unstored) {
        if (const auto rule = m_caches.ruleRegistry.find(OrgId{each.orgId}, each.uid))
            unstored.set(static_cast<std::size_t>(rule->shard()));
    }
    if (!mayHold && m_caches.shards.heldCount() > 0) // the shards are released next
        handOverUnstored(*context.database, *m_caches.ruleRegistry.rules());
    auto snapshot = TRY(m_caches.shards.run(*context.database, mayHold, unstored));
    m_caches.time.set(snapshot.now, requested);
    TRY(syncRules(context, snapshot));
    TRY(verifyStates(context, snapshot));
    TRY(m_caches.shards.renewDue(*context.database, recordedTo(snapshot)));
    TRY(syncShards(context, snapshot, mayHold));
    regroupAfterEdits(snapshot);
    EvaluationReport report = evaluationReportOf(*m_caches.ruleRegistry.rules(), snapshot.now);
    const std::lock_guard lock(m_reportMutex);
    m_report = std::move(report);
    return snapshot;
}

void ShardCoordinator::regroupAfterEdits(const AlertClusterSnapshot &snapshot)
{
    const std::pair changes(snapshot.configChange, snapshot.rulesChange);
    if (changes == m_regroupedFor)
        return;
    m_regroupedFor = changes;
    const auto rules = m_caches.ruleRegistry.rules();
    for (const auto &rule : *rules) {
        if (rule->isHeld() && rule->mustRegroup(m_caches.shared.configs.known(rule->rule()->rule.orgId).config->version))
            m_schedulePersist(rule);
    }
}

EvaluationReport ShardCoordinator::report() const
{
    const std::lock_guard lock(m_reportMutex);
    return m_report;
}

Result<void> ShardCoordinator::readOnly(EvaluationContext &context)
{
    const AlertClusterSnapshot snapshot = TRY(readAlertClusterSnapshot(*context.database));
    if (m_reporter.isWaiting()) // reads do not show that the leases can be written again
        TRY(context.database->execute(u"UPDATE alert_shard SET epoch = epoch WHERE owner = ? OR lease_until < DBNOW"_s,
                                      {m_caches.shared.owner}));
    return syncRules(context, snapshot);
}

bool ShardCoordinator::mayOnlyRead() const
{
    const WorkMonitor &work = *m_caches.shared.work;
    return work.isSuspended || work.isFailing(WorkMonitor::Work::States);
}

void ShardCoordinator::leave(Database &database)
{
    handOverUnstored(database, *m_caches.ruleRegistry.rules());
    static_cast<void>(m_caches.shards.releaseAll(database));
}

Result<void> ShardCoordinator::keepLeases(EvaluationContext &context)
{
    return mayOnlyRead() ? Result<void>() : m_caches.shards.keepLeases(*context.database);
}

void ShardCoordinator::setDisconnected(bool isDisconnected)
{
    m_caches.shared.isDatabaseAvoided = isDisconnected;
    m_caches.shared.watch.setIsolated(isDisconnected);
    if (isDisconnected)
        m_caches.shards.markDisconnected();
}

Result<void> ShardCoordinator::run(EvaluationContext &context, bool mayHold)
{
    m_reporter.watch(*context.database);
    reportBacklog();
    if (mayOnlyRead()) {
        setDisconnected(true);
        auto read = readOnly(context);
        m_reporter.report(read);
        return read;
    }
    auto synced = sync(context, mayHold);
    m_reporter.report(synced);
    const int held = m_caches.shards.heldCount();
    m_caches.metrics.setShards(held, m_caches.shards.highestEpoch());
    setDisconnected(!synced && synced.error().code == ErrorCode::Unavailable);
    const AlertClusterSnapshot snapshot = TRY(std::move(synced));
    TRY(catchUp(context, snapshot));
    if (const EvaluationSharedState &shared = m_caches.shared; mayHold)
        TRY(m_sourceAlerts.run(context, shared.copy && shared.peers ? shared.peers->merge(snapshot, shared.owner) : snapshot));
    if (held < EvaluationSchedule::shards)
        TRY(compare(context, snapshot.now));
    if (held == 0 || m_clock.now() < m_deletedCheckedAt + deletedCheckInterval)
        return {};
    m_deletedCheckedAt = m_clock.now();
    return resolveDeleted(context, snapshot.now);
}

Result<void> ShardCoordinator::syncInputs(EvaluationContext &context, const AlertClusterSnapshot &snapshot)
{
    const bool haveRulesChanged = TRY(m_definitions.run(*context.database, m_clock.now()));
    m_hasAllRules &= !haveRulesChanged;
    if (std::exchange(m_configChange, snapshot.configChange) != snapshot.configChange) {
        m_caches.shared.configs.forget();
        m_definitions.noteLoad();
    }
    TRY(m_caches.shared.configs.refresh(context.configs, *context.database));
    return m_caches.shared.sources.refresh(context.sources);
}

Result<void> ShardCoordinator::loadInputsOf(EvaluationContext &context, const PreparedRule &rule)
{
    EvaluationSharedState &shared = m_caches.shared;
    if (!shared.configs.origins(rule.rule.orgId))
        TRY(shared.configs.refresh(context.configs, *context.database));
    for (const PreparedRule::Query &each : rule.queries)
        TRY(shared.sources.load(context.sources, rule.rule.orgId, each.query.datasourceUid));
    return shared.sources.load(context.sources, rule.rule.orgId, writeTargetOf(rule, shared.recordingTarget));
}

Result<void> ShardCoordinator::requireRules(EvaluationContext &context)
{
    return m_missingRules.run(*context.database, m_caches.shared.copy ? nullptr : m_caches.shared.gate.get());
}

Result<void> ShardCoordinator::syncRules(EvaluationContext &context, const AlertClusterSnapshot &snapshot)
{
    TRY(syncInputs(context, snapshot));
    const bool hasIncompleteRules = std::ranges::any_of(snapshot.troubledSources, &SourceProgress::incomplete);
    TRY(m_caches.shared.unrecorded.update(
        *context.database, snapshot.now, snapshot.rulesChange, [&] { return keepLeases(context); }, hasIncompleteRules));
    const bool areOld = m_areRulesStale.exchange(false);
    ShardSet shards = m_caches.shards.mode() == EvaluationMode::Shard ? m_caches.shards.held() : ShardSet().set();
    if (mayOnlyRead()) // their leases may have expired, but their results are still to be stored
        shards |= m_loadedShards;
    if (areOld || snapshot.rulesChange != m_rulesChange || shards != m_loadedShards)
        m_definitions.noteLoad();
    else if (m_hasAllRules)
        return {};
    m_hasAllRules = false; // also if the update fails
    if (areOld)
        m_rulesChange = -1;
    TRY(requireRules(context));
    RuleRegistry::Rules moved = *m_caches.ruleRegistry.rules(); // in another shard, a rule is tracked anew
    m_hasAllRules = TRY(m_caches.ruleRegistry.update(
        *context.database, shards, [&] { return keepLeases(context); },
        std::bind_front(&ShardCoordinator::loadInputsOf, this, std::ref(context))));
    std::erase_if(moved, [&](const std::shared_ptr<TrackedRule> &each) {
        return m_caches.ruleRegistry.find(each->rule()->rule.orgId, each->rule()->rule.uid) == each;
    });
    handOverUnstored(*context.database, moved);
    m_loadedShards = shards;
    if (std::exchange(m_rulesChange, snapshot.rulesChange) != snapshot.rulesChange) {
        m_areStatesVerified = false; // a repair from the delivery journal announces itself as a change of the rules
        m_deletedCheckedAt = m_clock.now() - deletedCheckInterval;
    }
    const auto known = m_caches.ruleRegistry.rules();
    m_caches.metrics.setRules(known->size(), m_caches.ruleRegistry.hash());
    for (const auto &rule : *known) {
        if (rule->rule()->rule.isPaused && rule->isHeld())
            m_schedulePersist(rule);
    }
    return {};
}

Result<void> ShardCoordinator::verifyStates(EvaluationContext &context, const AlertClusterSnapshot &snapshot)
{
    bool hasResumed = std::exchange(m_connectedAt, m_caches.shards.connectedAt()) != m_caches.shards.connectedAt();
    for (std::size_t i = 0; i < m_epochs.size(); ++i) {
        const AlertClusterSnapshot::Shard &shard = snapshot.shards[i];
        hasResumed |= std::exchange(m_epochs[i], shard.epoch) != shard.epoch && shard.owner == m_caches.shared.owner;
    }
    if (hasResumed) {
        m_acquiredAt = m_clock.now();
        m_areStatesVerified = false;
    }
    if (m_areStatesVerified)
        return {};
    std::vector<std::pair<TrackedRule *, qint64>> held; // with their versions before the read, because writes continue
    const auto rules = m_caches.ruleRegistry.rules();
    for (const auto &rule : *rules) {
        if (rule->isHeld())
            held.emplace_back(rule.get(), rule->storedVersion());
    }
    TRY(keepLeases(context));
    auto versions = TRY(AlertStatesStore(*context.database).versions());
    bool hasLostCommits = false;
    for (const auto &[rule, before] : held) {
        const qint64 stored = versions[{rule->rule()->rule.orgId, rule->rule()->rule.uid}];
        // The state of a rule that was deleted, or deleted and created again, is gone for another reason.
        hasLostCommits |= stored > 0 && stored < before && m_caches.shards.epochOf(rule->shard()) > 0;
        if (stored < before || stored > rule->storedVersion())
            rule->release();
    }
    m_areStatesVerified = true;
    return hasLostCommits ? recordLostCommits(*context.database, u"an alert state"_s) : Result<void>();
}

void ShardCoordinator::noteUnstoredRules(const AlertClusterSnapshot &snapshot)
{
    constexpr Millis lag = TrackedRule::resultsRetention; // longer than a report takes to arrive, and than a takeover
    for (const UnstoredRule &rule : snapshot.unstoredRules)
        m_unstored.try_emplace({rule.orgId, rule.uid}, Unstored{snapshot.now - lag, {}}).first->second.reportedAt = snapshot.now;
    std::erase_if(m_unstored, [&](const auto &each) { return each.second.reportedAt < snapshot.now - lag; });
}

TimePoint ShardCoordinator::storedToOf(const TrackedRule &rule, const AlertClusterSnapshot &snapshot) const
{
    const TimePoint shardTo = snapshot.shards[static_cast<std::size_t>(rule.shard())].evaluatedTo;
    if (m_unstored.empty() || rule.isHeld())
        return shardTo;
    const PreparedRulePtr known = rule.rule();
    const auto found = m_unstored.find({known->rule.orgId.value, known->rule.uid});
    return found == m_unstored.end() ? shardTo : std::min(shardTo, found->second.storedTo);
}

Result<void> ShardCoordinator::syncShards(EvaluationContext &context, const AlertClusterSnapshot &snapshot, bool mayHold)
{
    noteUnstoredRules(snapshot);
    const bool evaluatesAll = m_caches.shards.mode() == EvaluationMode::All;
    std::map<OrgId, QStringList> needed;
    const auto rules = m_caches.ruleRegistry.rules();
    for (const auto &rule : *rules) {
        const bool isMine = m_caches.shards.epochOf(rule->shard()) > 0;
        rule->setShardEvaluatedTo(storedToOf(*rule, snapshot));
        if (!isMine)
            rule->release();
        if (isMine ? !rule->isHeld() && !awaitsHandover(rule->rule()->rule, snapshot) : mayHold && evaluatesAll && rule->needsStoredState())
            needed[rule->rule()->rule.orgId].append(rule->rule()->rule.uid);
        else if (!isMine && !evaluatesAll)
            rule->clear();
    }
    for (const auto &[orgId, uids] : needed) {
        for (qsizetype first = 0; first < uids.size(); first += RuleRegistry::pageSize)
            TRY(loadStates(context, snapshot, orgId, uids.mid(first, RuleRegistry::pageSize)));
    }
    return {};
}

Result<void> ShardCoordinator::loadStates(EvaluationContext &context, const AlertClusterSnapshot &snapshot, OrgId orgId,
                                          const QStringList &uids)
{
    TRY(keepLeases(context));
    auto stored = TRY(AlertStatesStore(*context.database).of(orgId, uids));
    const auto handovers = findHandovers(*context.database, orgId).value_or(std::map<QString, Handover>()); // must not stop all rules
    QHash<QString, AlertRuleState *> states;
    for (AlertRuleState &state : stored)
        states.insert(state.ruleUid, &state);
    for (const QString &uid : uids) {
        const auto rule = m_caches.ruleRegistry.find(orgId, uid);
        const TimePoint evaluatedTo = storedToOf(*rule, snapshot);
        auto state = states.contains(uid) ? std::optional(std::move(*states.value(uid))) : std::nullopt;
        if (m_caches.shards.epochOf(rule->shard()) == 0) {
            rule->follow(std::move(state), evaluatedTo);
            continue;
        }
        const auto handover = handovers.find(uid);
        TRY(acquire(context, rule, std::move(state), evaluatedTo, handover == handovers.end() ? nullptr : &handover->second));
    }
    return {};
}

Result<void> ShardCoordinator::catchUp(EvaluationContext &context, const AlertClusterSnapshot &snapshot)
{
    constexpr Millis firstResultsTime{5'000}; // a slow data source must not delay all notifications
    TimePoint resumedAt;
    for (const AlertClusterSnapshot::Shard &shard : snapshot.shards) {
        if (shard.owner == m_caches.shared.owner && shard.leaseUntil >= snapshot.now)
            resumedAt = std::max(resumedAt, shard.resumedAt);
    }
    const bool waitsForResults = m_clock.now() < m_acquiredAt + firstResultsTime;
    bool isCurrent = true;
    const auto rules = m_caches.ruleRegistry.rules();
    for (const auto &rule : *rules) {
        if (m_caches.shards.epochOf(rule->shard()) == 0)
            continue;
        if (rule->takePutOff())
            m_schedulePersist(rule);
        if (resumedAt > TimePoint() && rule->recordedTo() < resumedAt && (waitsForResults || rule->hasUnrecordedResults()))
            isCurrent = false;
    }
    return resumedAt > TimePoint() && isCurrent ? OutageRecovery(*context.database).finish(m_caches.shared.owner) : Result<void>();
}

void ShardCoordinator::reportBacklog()
{
    BacklogBudget &budget = BacklogBudget::ofProcess();
    const qint64 transitions = budget.droppedTransitions.exchange(0), alerts = budget.droppedAlerts.exchange(0);
    m_caches.metrics.updateBacklog(budget.bytes, transitions, alerts);
    if (transitions > 0 && !std::exchange(m_hasWarnedOfDrops, true))
        qCWarning(lcEvaluation) << "dropping alert state changes that could not be stored; the state history will be incomplete";
    if (budget.bytes == 0)
        m_hasWarnedOfDrops = false;
}

Result<void> ShardCoordinator::acquire(EvaluationContext &context, const std::shared_ptr<TrackedRule> &rule,
                                       std::optional<AlertRuleState> state, TimePoint evaluatedTo, const Handover *handover)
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
    if (m_caches.shards.mode() != EvaluationMode::All && state && state->ruleVersion == known->rule.version)
        rule->skipTo(std::max(state->lastTick, evaluatedTo));
    const AlertRuleState handedOver = handover && state ? *state : AlertRuleState{known->rule.orgId, known->rule.uid};
    rule->acquire(std::move(state), evaluatedTo);
    if (handover)
        rule->inherit(handedOver, *handover);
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
    TimePoint to = m_hasAllRules ? snapshot.now : TimePoint();
    const auto rules = m_caches.ruleRegistry.rules();
    for (const auto &rule : *rules) {
        const int shard = rule->shard();
        if (m_caches.shards.epochOf(shard) > 0)
            to = std::min(to, rule->isHeld() ? rule->settledTo() : snapshot.shards[static_cast<std::size_t>(shard)].evaluatedTo);
    }
    return to;
}

Result<void> ShardCoordinator::resolveDeleted(EvaluationContext &context, TimePoint now)
{
    TRY(keepLeases(context));
    TRY(requireRules(context));
    auto deleted = TRY(AlertStatesStore(*context.database).withoutRule());
    for (AlertRuleState &state : deleted) {
        if (m_caches.shards.epochOf(shardOfDeleted(state)) == 0)
            continue;
        TRY(keepLeases(context)); // the last rule may have waited for a lock
        const QString uid = state.ruleUid;
        const auto done = resolveDeleted(context, std::move(state), now);
        if (done)
            continue;
        if (done.error().code == ErrorCode::Unavailable && !isLocked(done.error()))
            return done;
        TRY(keepLeases(context));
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
        const StateWrite write{
            {shard, m_caches.shards.epochOf(shard)}, std::move(record), config, config->version, makeLabel({.object = "deleted-rule"})};
        const auto claims = TRY(context.recorder.recordAll({&write}));
        if (claims.front() != StateClaim::Stored)
            return {}; // the next poll retries
        ++version;
    }
    return AlertStatesStore(*context.database).remove(state.orgId, state.ruleUid, version);
}

} // namespace mdash
