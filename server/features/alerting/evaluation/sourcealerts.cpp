#include "features/alerting/evaluation/sourcealerts.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/states/evaluationprogress.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr int sourcesShard = 0; // its owner writes the data source alerts

QString unreachableMessage(const QString &name, const SourceConnectivity &connectivity, TimePoint since, std::size_t nodes,
                           std::size_t rules)
{
    const QString whom = nodes > 1 ? u" from %1 of %2 nodes"_s.arg(connectivity.failing.size()).arg(nodes) : QString();
    return u"Data source %1 is unreachable%2 since %3 UTC; %4 %5"_s.arg(
        name, whom, QDateTime::fromMSecsSinceEpoch(epochMillisOf(since), Qt::UTC).toString(u"HH:mm"),
        rules == 1 ? u"1 rule"_s : u"%1 rules"_s.arg(rules),
        connectivity.responded.empty() ? u"cannot be evaluated"_s : u"can be evaluated only by the other nodes"_s);
}

/// The annotations of the alert @p alertName about the data source @p name, which responds.
Labels describeTrouble(std::string_view alertName, const std::string &name, std::size_t rules, bool isOver)
{
    const std::string source = "Data source " + name;
    if (isOver)
        return {{"summary",
                 source + (alertName == overloadAlertName ? " is no longer reported as overloaded" : " no longer reports missing data")}};
    if (alertName == overloadAlertName)
        return {{"summary", source + " cannot keep up with its " + std::to_string(rules) + " rules, so they are evaluated late"},
                {"description", overloadAdvice().toStdString()}};
    return {{"summary", source + " returns incomplete results, so the alerts of the affected rules neither fire nor resolve"},
            {"description",
             "The errors of those rules name what is missing. Repair that, or allow partial results in the data source's settings."}};
}

} // namespace

SourceAlerts::Problem &SourceAlerts::problemOf(const Key &key, TimePoint now)
{
    return m_problems.try_emplace(key, Problem{{key.first, key.second}, now, now}).first->second;
}

Result<void> SourceAlerts::adoptStored(Database &database, const AlertClusterSnapshot &snapshot)
{
    const std::pair at(m_shards.epochOf(sourcesShard), snapshot.rulesChange);
    if (at == m_adoptedAt)
        return {};
    TRY(database.forEach(u"SELECT org_id, labels FROM alert_instance WHERE state = 'Error' AND rule_uid LIKE '(source:%'"_s, {},
                         [&](const Row &row) {
                             Labels labels = readLabels(row.utf8(1));
                             for (const std::string_view name : {overloadAlertName, incompleteAlertName}) {
                                 if (labels["alertname"] == name)
                                     problemOf({{row.id<OrgId>(0), labels["datasource_uid"]}, name}, snapshot.now).isFiring = true;
                             }
                         }));
    m_adoptedAt = at;
    return {};
}

void SourceAlerts::noteUnreachable(const AlertClusterSnapshot &snapshot)
{
    for (const auto &[source, connectivity] : snapshot.sources) {
        Problem &problem = problemOf({source, errorAlertName}, snapshot.now);
        problem.since = problem.seenAt = snapshot.now;
        for (const auto &[node, time] : connectivity.failing)
            problem.since = std::min(problem.since, time);
        problem.isOver = connectivity.failing.empty() && !connectivity.responded.empty();
    }
}

/// A problem ends some time after its last report, so that neither a takeover nor one good evaluation resolves the alert.
void SourceAlerts::noteReported(const AlertClusterSnapshot &snapshot)
{
    for (const SourceProgress &each : snapshot.troubledSources) {
        const AlertSource source{OrgId{each.orgId}, each.uid};
        if (each.overloaded > 0 && m_shared.hasOverloadAlerts && !snapshot.sources.contains(source))
            problemOf({source, overloadAlertName}, snapshot.now).seenAt = snapshot.now;
        if (each.incomplete > 0)
            problemOf({source, incompleteAlertName}, snapshot.now).seenAt = snapshot.now;
    }
    const bool wasAway = std::chrono::abs(snapshot.now - std::exchange(m_reportsReadAt, snapshot.now)) > timers::shardLease;
    for (auto &[key, problem] : m_problems) {
        if (wasAway && problem.isFiring) // the other nodes have not reported again yet
            problem.seenAt = snapshot.now;
        const auto &rules = problem.rules.result();
        if (key.second == errorAlertName || !rules)
            continue;
        const Millis untilNoticed = key.second == overloadAlertName && rules->count > 0 ? 2 * rules->shortestInterval : Millis(0);
        problem.isOver = snapshot.now - problem.seenAt >= 2 * timers::shardLease + untilNoticed;
    }
}

Result<void> SourceAlerts::run(EvaluationContext &context, const AlertClusterSnapshot &snapshot)
{
    TRY(m_shared.watch.run(*context.database, context.queries, snapshot, m_shared.owner, [this](const AlertSource &source) {
        const auto known = m_problems.find({source, errorAlertName});
        return known == m_problems.end() || !known->second.rules.result() || known->second.rules.result()->count > 0;
    }));
    m_startedAt = m_startedAt.value_or(snapshot.now);
    const bool knowsPeers = !m_shared.copy || snapshot.now - *m_startedAt >= notifyAfter; // one of them may still fail
    const bool writes = knowsPeers && m_shards.epochOf(sourcesShard) > 0;
    std::erase_if(m_problems, [&](const auto &each) {
        const auto &[key, problem] = each;
        return key.second == errorAlertName ? !snapshot.sources.contains(key.first) : !writes || (problem.isOver && !problem.isFiring);
    });
    noteUnreachable(snapshot);
    if (writes) {
        TRY(adoptStored(*context.database, snapshot));
        noteReported(snapshot);
    }
    AlertShards::ShardsOfSources shards;
    for (auto &[key, problem] : m_problems) {
        const auto found = m_shared.configs.find(key.first.first, context.configs);
        const NotificationConfigPtr config = found.value_or(m_shared.configs.lastKnown(key.first.first));
        const bool hasNewRules = TRY(problem.rules.update(context, snapshot, *config));
        if (hasNewRules)
            problem.writtenFrom = {};
        if (!problem.rules.result())
            continue;
        if (key.second == errorAlertName && problem.rules.result()->count > 0)
            shards[key.first] = problem.rules.result()->shards;
        if (writes && found)
            TRY(report(context, snapshot, key, problem, *config));
    }
    m_shards.setShardsOfSources(std::move(shards));
    return {};
}

Result<void> SourceAlerts::report(EvaluationContext &context, const AlertClusterSnapshot &snapshot, const Key &key, Problem &problem,
                                  const NotificationConfig &config)
{
    const AlertSource &source = key.first;
    const SourceRules &rules = *problem.rules.result();
    const bool isUnreachable = key.second == errorAlertName, isOver = problem.isOver;
    const SourceConnectivity connectivity = isUnreachable ? snapshot.sources.at(source) : SourceConnectivity();
    const Millis lasted = isOver ? Millis::max() : problem.seenAt - problem.since;
    const auto routes = rules.routesAfter(isUnreachable ? lasted : Millis::max());
    const std::array<qint64, 4> inputs{m_shards.epochOf(sourcesShard), std::ssize(connectivity.failing), std::ssize(connectivity.responded),
                                       std::ssize(routes)};
    if (!isOver && (lasted < std::max(notifyAfter, rules.shortestPending) || problem.writtenFrom == inputs))
        return {};
    const std::string &name = rules.sourceName;
    const QString summary = isOver
                                ? u"Data source %1 is reachable again"_s.arg(fromUtf8(name))
                                : unreachableMessage(fromUtf8(name), connectivity, problem.since, snapshot.evaluators.size(), rules.count);
    AlertInstance alert{
        .orgId = source.first,
        .ruleUid = sourceRuleUid(source.second, isUnreachable ? std::string_view() : key.second),
        .labelsHash =
            labelsHashOf(isUnreachable ? Labels{{"datasource_uid", source.second}} : Labels{{std::string(key.second), source.second}}),
        .labels = rules.labels,
        .annotations = isUnreachable ? Labels{{"summary", summary.toStdString()}} : describeTrouble(key.second, name, rules.count, isOver),
        .state = isOver ? AlertState::Normal : AlertState::Error,
        .startsAt = problem.since,
        .since = snapshot.now,
        .resolvedAt = isOver ? std::optional(snapshot.now) : std::nullopt,
        .lastTick = snapshot.now};
    alert.labels["datasource"] = name;
    TRY(context.database->transact([&](Transaction &) { return write(context, source, alert, routes, config); }));
    problem.writtenFrom = inputs;
    problem.isFiring = !isOver;
    return {};
}

Result<void> SourceAlerts::write(EvaluationContext &context, const AlertSource &source, AlertInstance alert, OwnRoutes routes,
                                 const NotificationConfig &config)
{
    Database &database = *context.database;
    const auto held = TRY(database.execute(u"UPDATE alert_shard SET epoch = epoch WHERE shard = ? AND owner = ? AND epoch = ?"_s,
                                           {sourcesShard, m_shared.owner, m_shards.epochOf(sourcesShard)}));
    if (held == 0)
        return {};
    const auto previous = TRY(AlertStatesStore(database).instance(alert.orgId, alert.ruleUid, alert.labelsHash));
    const bool wasFiring = previous && previous->isFiring();
    if (wasFiring) { // keeps the identity of the alert that was already notified
        alert.labels = previous->labels;
        alert.startsAt = previous->startsAt;
    }
    AlertRecord record{.orgId = alert.orgId,
                       .ruleUid = alert.ruleUid,
                       .tick = alert.lastTick,
                       .instances = {&alert},
                       .isRegrouped = wasFiring && alert.isFiring(),
                       .routes = std::move(routes)};
    if (wasFiring != alert.isFiring())
        record.transitions.push_back({alert.labelsHash, wasFiring ? AlertState::Error : AlertState::Normal, alert.state, {}, {}});
    auto written = wasFiring || alert.isFiring() ? context.recorder.write(record, config) : Result<void>();
    if (!written || alert.isFiring() || alert.ruleUid != sourceRuleUid(source.second))
        return written;
    TRY(database.execute(u"DELETE FROM alert_source_reach WHERE org_id = ? AND source_uid = ?"_s,
                         {source.first, SqlValue::text(source.second)}));
    return {};
}

} // namespace mdash
