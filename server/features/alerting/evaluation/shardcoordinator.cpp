#include "features/alerting/evaluation/alertkeeper.h"

#include "features/alerting/rules/alertrulesstore.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_DECLARE_LOGGING_CATEGORY(lcEvaluation)

namespace {

constexpr Millis deletedEvery{60'000}; // a node that had not heard of it may have written of a deleted rule
constexpr std::size_t fewRules = 10; // whose states are read one by one

/// Who ends a deleted rule, whose group nobody knows any more.
int shardOfDeleted(const AlertRuleState &state)
{
    AlertRule rule;
    rule.orgId = state.orgId;
    rule.group = state.ruleUid;
    return AlertGrid::of(rule).shard;
}

} // namespace

AlertKeeper::AlertKeeper(Knowledge knowledge, const BootClock &clock, SettleSoon settleSoon)
    : m_knowledge(knowledge), m_clock(clock), m_settleSoon(std::move(settleSoon))
{}

Result<void> AlertKeeper::run(EvaluationGraph &graph, bool mayHold)
{
    const Millis asked = m_clock.now();
    const auto look = m_knowledge.shards.run(*graph.database, mayHold);
    if (!look)
        return tl::unexpected(look.error());
    m_knowledge.time.set(look->now, asked);
    if (std::exchange(m_configChange, look->configChange) != look->configChange)
        m_knowledge.share.configs.forget();
    const auto done = followRules(graph, *look)
                          .and_then([&] { return m_knowledge.shards.renewDue(*graph.database, recordedTo(*look)); })
                          .and_then([&] { return followShards(graph, *look); })
                          .and_then([&] { return mayHold ? m_blind.run(graph, *look) : Result<void>(); });
    const int held = m_knowledge.shards.heldCount();
    m_knowledge.metrics.setShards(held, m_knowledge.shards.highestEpoch());
    if (done && held < AlertGrid::shards) {
        if (const auto compared = compare(graph, look->now); !compared)
            return compared;
    }
    if (!done || held == 0 || m_clock.now() < m_lookedForDeletedAt + deletedEvery)
        return done;
    m_lookedForDeletedAt = m_clock.now();
    return endDeleted(graph, look->now);
}

Result<void> AlertKeeper::followRules(EvaluationGraph &graph, const AlertClusterLook &look)
{
    const bool areOld = m_areRulesOld.exchange(false);
    if (!areOld && look.rulesChange == m_rulesChange)
        return {};
    auto rules = AlertRulesStore(*graph.database).all();
    if (!rules) {
        m_areRulesOld = true;
        return tl::unexpected(rules.error());
    }
    m_knowledge.book.update(std::move(*rules));
    m_rulesChange = look.rulesChange;
    m_lookedForDeletedAt = m_clock.now() - deletedEvery;
    const auto known = m_knowledge.book.rules();
    m_knowledge.metrics.setRules(known->size(), m_knowledge.book.hash());
    for (const auto &rule : *known) {
        if (rule->rule()->rule.isPaused && rule->isHeld())
            m_settleSoon(rule);
    }
    return {};
}

Result<void> AlertKeeper::followShards(EvaluationGraph &graph, const AlertClusterLook &look)
{
    std::vector<std::shared_ptr<TrackedRule>> gained;
    const auto evaluatedTo = [&look](const TrackedRule &rule) {
        return look.shards[static_cast<std::size_t>(rule.rule()->grid.shard)].evaluatedTo;
    };
    const auto rules = m_knowledge.book.rules();
    for (const auto &rule : *rules) {
        const bool isMine = m_knowledge.shards.epochOf(rule->rule()->grid.shard) > 0;
        if (isMine && !rule->isHeld()) {
            gained.push_back(rule);
        } else if (!isMine) {
            if (rule->isHeld())
                rule->release();
            rule->forget(look.now, evaluatedTo(*rule));
        }
    }
    if (gained.empty())
        return {};
    AlertStatesStore store(*graph.database);
    std::map<std::pair<OrgId, QString>, AlertRuleState> states;
    if (gained.size() > fewRules) {
        auto all = store.all();
        if (!all)
            return tl::unexpected(all.error());
        for (AlertRuleState &state : *all)
            states.emplace(std::pair(state.orgId, state.ruleUid), std::move(state));
    }
    for (const auto &rule : gained) {
        const PreparedRulePtr prepared = rule->rule();
        const AlertRule &known = prepared->rule;
        std::optional<AlertRuleState> state;
        if (gained.size() <= fewRules) {
            auto found = store.find(known.orgId, known.uid);
            if (!found)
                return tl::unexpected(found.error());
            state = std::move(*found);
        } else if (const auto found = states.find({known.orgId, known.uid}); found != states.end()) {
            state = std::move(found->second);
        }
        if (const auto done = hold(graph, rule, std::move(state), evaluatedTo(*rule)); !done)
            return done;
    }
    return {};
}

Result<void> AlertKeeper::hold(EvaluationGraph &graph, const std::shared_ptr<TrackedRule> &rule, std::optional<AlertRuleState> state,
                               qint64 evaluatedTo)
{
    const PreparedRulePtr known = rule->rule();
    const int shard = known->grid.shard;
    if (state && state->epoch > m_knowledge.shards.epochOf(shard)) { // the rule came from another group
        if (const auto done = m_knowledge.shards.raise(*graph.database, shard, state->epoch); !done)
            return done;
    }
    if (state && state->ruleVersion > known->rule.version) {
        const auto adopted = graph.recorder.adopt(known->rule.orgId, known->rule.uid, known->rule.version);
        if (!adopted || !*adopted) {
            m_areRulesOld = true;
            return adopted.map([](bool) {});
        }
        state->ruleVersion = 0;
    }
    rule->hold(std::move(state), evaluatedTo);
    m_settleSoon(rule);
    return {};
}

Result<void> AlertKeeper::compare(EvaluationGraph &graph, qint64 now)
{
    constexpr qint64 every = 10'000, delay = 10'000, most = 1'000; // the holder writes a moment after the instant
    const qint64 to = now - delay;
    if (to < m_comparedTo + every)
        return {};
    const qint64 from = std::exchange(m_comparedTo, to);
    if (from == 0)
        return {};
    const auto changes = AlertStatesStore(*graph.database).changes(from, to, most);
    if (!changes)
        return tl::unexpected(changes.error());
    for (const auto &change : *changes) {
        const auto rule = m_knowledge.book.find(change.orgId, change.ruleUid);
        if (rule && !rule->isHeld() && !rule->agrees(change.tick, change.labelsHash, change.to).value_or(true))
            m_knowledge.metrics.countDivergence(change.ruleUid.toStdString());
    }
    return {};
}

/// A rule of this node's shards whose state it does not know yet is recorded as far as the shard was.
qint64 AlertKeeper::recordedTo(const AlertClusterLook &look) const
{
    qint64 to = look.now;
    const auto rules = m_knowledge.book.rules();
    for (const auto &rule : *rules) {
        const int shard = rule->rule()->grid.shard;
        if (m_knowledge.shards.epochOf(shard) > 0)
            to = std::min(to, rule->isHeld() ? rule->recordedTo() : look.shards[static_cast<std::size_t>(shard)].evaluatedTo);
    }
    return to;
}

Result<void> AlertKeeper::endDeleted(EvaluationGraph &graph, qint64 now)
{
    auto deleted = AlertStatesStore(*graph.database).withoutRule();
    if (!deleted)
        return tl::unexpected(deleted.error());
    for (AlertRuleState &state : *deleted) {
        if (m_knowledge.shards.epochOf(shardOfDeleted(state)) == 0)
            continue;
        const QString uid = state.ruleUid;
        const auto done = endDeleted(graph, std::move(state), now);
        if (done)
            continue;
        if (done.error().code == ErrorCode::Unavailable)
            return done;
        m_knowledge.metrics.countRecordFailure();
        qCCritical(lcEvaluation).noquote() << "the alerts of a deleted rule cannot be resolved"
                                           << "rule" << uid << "reason" << done.error().detail;
    }
    return {};
}

Result<void> AlertKeeper::endDeleted(EvaluationGraph &graph, AlertRuleState state, qint64 now)
{
    const int shard = shardOfDeleted(state);
    AlertInstances instances;
    for (AlertInstance &one : state.instances)
        instances.emplace(one.labelsHash, std::move(one));
    AlertProgress progress = endAll(std::move(instances), now, "RuleDeleted");
    qint64 version = state.version;
    if (!progress.transitions.empty()) {
        const auto config = m_knowledge.share.configs.find(state.orgId, graph.configs);
        if (!config)
            return tl::unexpected(config.error());
        if (state.epoch > m_knowledge.shards.epochOf(shard)) {
            if (const auto done = m_knowledge.shards.raise(*graph.database, shard, state.epoch); !done)
                return done;
        }
        AlertRecord record{state.orgId,
                           state.ruleUid,
                           state.ruleVersion,
                           std::max(now, state.lastTick + 1),
                           state.version,
                           "ok",
                           {},
                           {},
                           {},
                           std::move(progress.transitions),
                           (*config)->version > state.configVersion};
        const auto routes = AlertStatesStore(*graph.database).ownRoutes(state.orgId, state.ruleUid);
        if (!routes)
            return tl::unexpected(routes.error());
        record.routes = ownRoutesIn(*routes);
        for (const auto &[hash, one] : progress.instances)
            record.instances.push_back(&one);
        const auto written = graph.recorder.record({shard, m_knowledge.shards.epochOf(shard)}, record, **config);
        if (!written || !*written)
            return written.map([](bool) {}); // the next look tries again
        ++version;
    }
    return AlertStatesStore(*graph.database).remove(state.orgId, state.ruleUid, version);
}

} // namespace mdash
