#include "features/alerting/evaluation/unreachabledatasources.h"

#include "base/try.h"
#include "base/utf8.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr int sourcesShard = 0; // its owner writes the data source alerts

const DataQuery *queryAtSource(const PreparedRule &rule, const std::string &sourceUid)
{
    const auto found = std::ranges::find(rule.queries, sourceUid, [](const PreparedRule::Query &each) { return each.query.datasourceUid; });
    return found == rule.queries.end() ? nullptr : &found->query;
}

QString unreachableMessage(const QString &name, const SourceConnectivity &connectivity, TimePoint since, std::size_t nodes,
                           std::size_t rules)
{
    const QString whom = nodes > 1 ? u" from %1 of %2 nodes"_s.arg(connectivity.failing.size()).arg(nodes) : QString();
    return u"Data source %1 is unreachable%2 since %3 UTC; %4 %5"_s.arg(
        name, whom, QDateTime::fromMSecsSinceEpoch(epochMillisOf(since), Qt::UTC).toString(u"HH:mm"),
        rules == 1 ? u"1 rule"_s : u"%1 rules"_s.arg(rules),
        connectivity.responded.empty() ? u"cannot be evaluated"_s : u"can be evaluated only by the other nodes"_s);
}

/// Whether @p receiver is a contact point of its own for the heartbeat @p rule. Any notification would keep such a dead man's switch alive.
bool isDeadMansSwitch(const QString &receiver, const PreparedRule &rule, const NotificationConfig &config)
{
    return rule.isHeartbeat() && receiver != config.root.receiver &&
           std::ranges::any_of(groupsOf(config, rule.labelsFor({}, {}), rule.settings.routes, rule.rule.uid),
                               [&](const AlertGroupKey &group) { return group.route->receiver == receiver; });
}

/// The labels that the error alerts of all @p rules would share, and one route to each contact point that any of them would notify
/// after failing for @p lasted.
std::pair<Labels, OwnRoutes> replaceErrors(const std::vector<PreparedRulePtr> &rules, const std::string &sourceUid,
                                           const NotificationConfig &config, Millis lasted)
{
    Labels shared;
    std::map<QString, NotificationPolicy> byReceiver;
    for (const PreparedRulePtr &rule : rules) {
        const DataQuery *query = queryAtSource(*rule, sourceUid);
        const Labels labels = rule->errorLabels(sourceUid, query ? query->refId : std::string(), errorAlertName);
        if (rule == rules.front())
            shared = labels;
        std::erase_if(shared, [&](const auto &label) { return !labels.contains(label.first) || labels.at(label.first) != label.second; });
        if (lasted < rule->failurePendingFor())
            continue;
        for (const AlertGroupKey &group : groupsOf(config, labels, rule->settings.routes, rule->rule.uid)) {
            const NotificationRoute &route = *group.route;
            if (isDeadMansSwitch(route.receiver, *rule, config))
                continue;
            const auto [known, isNew] = byReceiver.try_emplace(route.receiver, NotificationPolicy{.receiver = route.receiver,
                                                                                                  .groupBy = {"datasource_uid"},
                                                                                                  .groupWait = route.groupWait,
                                                                                                  .groupInterval = route.groupInterval,
                                                                                                  .repeatInterval = route.repeatInterval,
                                                                                                  .muteTimings = route.muteTimings,
                                                                                                  .activeTimings = route.activeTimings});
            if (known->second.muteTimings != route.muteTimings) // muted only when all its routes are muted
                known->second.muteTimings.clear();
            if (known->second.activeTimings != route.activeTimings)
                known->second.activeTimings.clear();
        }
    }
    std::vector<NotificationPolicy> routes;
    for (auto &[receiver, policy] : byReceiver)
        routes.push_back(std::move(policy));
    return {std::move(shared), std::move(routes)};
}

} // namespace

UnreachableDataSources::Rules UnreachableDataSources::rulesOf(const AlertSource &source) const
{
    Rules rules;
    const auto all = m_ruleRegistry.rules();
    for (const auto &tracked : *all) {
        PreparedRulePtr rule = tracked->rule();
        if (rule->rule.orgId == source.first && !rule->rule.isPaused && queryAtSource(*rule, source.second))
            rules.push_back(std::move(rule));
    }
    return rules;
}

Result<void> UnreachableDataSources::run(EvaluationContext &context, const AlertClusterSnapshot &snapshot)
{
    auto done = m_shared.watch.run(*context.database, context.queries, snapshot, m_shared.owner,
                                   [this](const AlertSource &source) { return !rulesOf(source).empty(); });
    std::map<AlertSource, std::set<int>> shards;
    m_startedAt = m_startedAt.value_or(snapshot.now);
    const bool knowsPeers = !m_shared.copy || snapshot.now - *m_startedAt >= notifyAfter; // one of them may still fail
    for (const auto &[source, connectivity] : snapshot.sources) {
        const Rules rules = rulesOf(source);
        for (const PreparedRulePtr &rule : rules)
            shards[source].insert(rule->schedule.shard);
        if (done && knowsPeers && m_shards.epochOf(sourcesShard) > 0)
            done = report(context, snapshot, source, rules);
    }
    m_shards.setShardsOfSources(std::move(shards));
    std::erase_if(m_written, [&](const auto &each) { return !snapshot.sources.contains(each.first); });
    return done;
}

Result<void> UnreachableDataSources::report(EvaluationContext &context, const AlertClusterSnapshot &snapshot, const AlertSource &source,
                                            const Rules &rules)
{
    const SourceConnectivity &connectivity = snapshot.sources.at(source);
    TimePoint since = snapshot.now;
    for (const auto &[node, time] : connectivity.failing)
        since = std::min(since, time);
    const bool isOver = connectivity.failing.empty() && !connectivity.responded.empty();
    const Millis lasted = isOver ? Millis::max() : snapshot.now - since;
    const qint64 dueRules = std::ranges::count_if(rules, [&](const PreparedRulePtr &rule) { return lasted >= rule->failurePendingFor(); });
    const std::array<qint64, 6> createdFrom{m_shards.epochOf(sourcesShard),
                                            snapshot.configChange,
                                            snapshot.rulesChange,
                                            std::ssize(connectivity.failing),
                                            std::ssize(connectivity.responded),
                                            dueRules};
    if (!isOver && (lasted < notifyAfter || dueRules == 0 || m_written[source] == createdFrom))
        return {};
    const auto config = TRY(m_shared.configs.find(source.first, context.configs));
    const auto settings = context.queries.source(source.first, {{}, source.second}, withoutSession);
    const std::string name = settings ? (*settings)->name : source.second;
    auto [labels, routes] = replaceErrors(rules, source.second, *config, lasted);
    labels["datasource"] = name;
    const QString summary = isOver ? u"Data source %1 is reachable again"_s.arg(fromUtf8(name))
                                   : unreachableMessage(fromUtf8(name), connectivity, since, snapshot.evaluators.size(), rules.size());
    const AlertInstance alert{.orgId = source.first,
                              .ruleUid = sourceRuleUid(source.second),
                              .labelsHash = labelsHashOf({{"datasource_uid", source.second}}),
                              .labels = std::move(labels),
                              .annotations = {{"summary", summary.toStdString()}},
                              .state = isOver ? AlertState::Normal : AlertState::Error,
                              .startsAt = since,
                              .since = snapshot.now,
                              .resolvedAt = isOver ? std::optional(snapshot.now) : std::nullopt,
                              .lastTick = snapshot.now};
    return context.database->transact([&, own = routes](Transaction &) { return write(context, source, alert, own, *config); }).map([&] {
        m_written[source] = createdFrom;
    });
}

Result<void> UnreachableDataSources::write(EvaluationContext &context, const AlertSource &source, AlertInstance alert, OwnRoutes routes,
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
    if (!written || alert.isFiring())
        return written;
    TRY(database.execute(u"DELETE FROM alert_source_reach WHERE org_id = ? AND source_uid = ?"_s,
                         {source.first, SqlValue::text(source.second)}));
    return {};
}

} // namespace mdash
