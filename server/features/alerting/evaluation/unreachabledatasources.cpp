#include "features/alerting/evaluation/blindsources.h"

#include "base/utf8.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr int sourcesShard = 0; // whose holder writes the alerts of sources

const DataQuery *queryAtSource(const PreparedRule &rule, const std::string &sourceUid)
{
    const auto found = std::ranges::find(rule.queries, sourceUid, [](const PreparedRule::Query &each) { return each.query.datasourceUid; });
    return found == rule.queries.end() ? nullptr : &found->query;
}

QString blindSentence(const QString &name, const SourceReach &reach, qint64 since, std::size_t nodes, std::size_t rules)
{
    const QString whom = nodes > 1 ? u" %1 of %2 nodes"_s.arg(reach.failing.size()).arg(nodes) : QString();
    return u"%1 has not answered%2 since %3 UTC, %4 blind%5"_s.arg(
        name, whom, QDateTime::fromMSecsSinceEpoch(since, Qt::UTC).toString(u"HH:mm"),
        rules == 1 ? u"1 rule is"_s : u"%1 rules are"_s.arg(rules),
        reach.answered.empty() ? QString() : u" there and left to the nodes that reach it"_s);
}

/// The labels that the errors of all @p rules would share, and one route to each contact point that would hear of any.
std::pair<Labels, OwnRoutes> inPlaceOfErrors(const std::vector<PreparedRulePtr> &rules, const std::string &sourceUid,
                                             const NotificationConfig &config)
{
    Labels shared;
    std::map<QString, NotificationPolicy> byReceiver;
    for (const PreparedRulePtr &rule : rules) {
        const DataQuery *query = queryAtSource(*rule, sourceUid);
        const Labels labels = rule->troubleLabels(sourceUid, query ? query->refId : std::string(), errorAlertName);
        if (rule == rules.front())
            shared = labels;
        std::erase_if(shared, [&](const auto &label) { return !labels.contains(label.first) || labels.at(label.first) != label.second; });
        for (const AlertGroupKey &group : groupsOf(config, labels, rule->settings.routes, rule->rule.uid)) {
            const NotificationRoute &route = *group.route;
            const auto [known, isNew] = byReceiver.try_emplace(route.receiver, NotificationPolicy{.receiver = route.receiver,
                                                                                                  .groupBy = {"datasource_uid"},
                                                                                                  .groupWait = route.groupWait,
                                                                                                  .groupInterval = route.groupInterval,
                                                                                                  .repeatInterval = route.repeatInterval,
                                                                                                  .muteTimings = route.muteTimings,
                                                                                                  .activeTimings = route.activeTimings});
            if (known->second.muteTimings != route.muteTimings) // quiet only when all its routes are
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

BlindSources::Rules BlindSources::rulesOf(const AlertSource &source) const
{
    Rules rules;
    const auto all = m_book.rules();
    for (const auto &tracked : *all) {
        PreparedRulePtr rule = tracked->rule();
        if (rule->rule.orgId == source.first && !rule->rule.isPaused && queryAtSource(*rule, source.second))
            rules.push_back(std::move(rule));
    }
    return rules;
}

Result<void> BlindSources::run(EvaluationGraph &graph, const AlertClusterLook &look)
{
    auto done = m_share.watch.run(*graph.database, graph.queries, look, m_share.owner,
                                  [this](const AlertSource &source) { return !rulesOf(source).empty(); });
    std::map<AlertSource, std::set<int>> shards;
    for (const auto &[source, reach] : look.sources) {
        const Rules rules = rulesOf(source);
        for (const PreparedRulePtr &rule : rules)
            shards[source].insert(rule->grid.shard);
        if (done && m_shards.epochOf(sourcesShard) > 0)
            done = tell(graph, look, source, rules);
    }
    m_shards.setShardsOfSources(std::move(shards));
    std::erase_if(m_written, [&](const auto &each) { return !look.sources.contains(each.first); });
    return done;
}

Result<void> BlindSources::tell(EvaluationGraph &graph, const AlertClusterLook &look, const AlertSource &source, const Rules &rules)
{
    const SourceReach &reach = look.sources.at(source);
    qint64 since = look.now;
    for (const auto &[node, time] : reach.failing)
        since = std::min(since, time);
    const bool isOver = reach.failing.empty() && !reach.answered.empty();
    const std::array<qint64, 5> madeOf{m_shards.epochOf(sourcesShard), look.configChange, look.rulesChange, std::ssize(reach.failing),
                                       std::ssize(reach.answered)};
    if (!isOver && (look.now - since < toldAfter || rules.empty() || m_written[source] == madeOf))
        return {};
    const auto config = m_share.configs.find(source.first, graph.configs);
    if (!config)
        return tl::unexpected(config.error());
    const auto settings = graph.queries.source(source.first, {{}, source.second});
    const std::string name = settings ? (*settings)->name : source.second;
    auto [labels, routes] = inPlaceOfErrors(rules, source.second, **config);
    labels["datasource"] = name;
    const QString summary = isOver ? u"%1 answers again"_s.arg(fromUtf8(name))
                                   : blindSentence(fromUtf8(name), reach, since, look.evaluators.size(), rules.size());
    const AlertInstance alert{.orgId = source.first,
                              .ruleUid = sourceRuleUid(source.second),
                              .labelsHash = labelsHashOf({{"datasource_uid", source.second}}),
                              .labels = std::move(labels),
                              .annotations = {{"summary", summary.toStdString()}},
                              .state = isOver ? AlertState::Normal : AlertState::Error,
                              .startsAt = since,
                              .since = look.now,
                              .resolvedAt = isOver ? std::optional(look.now) : std::nullopt,
                              .lastTick = look.now};
    return graph.database->transact([&, own = routes](Transaction &) { return write(graph, source, alert, own, **config); }).map([&] {
        m_written[source] = madeOf;
    });
}

Result<void> BlindSources::write(EvaluationGraph &graph, const AlertSource &source, AlertInstance alert, OwnRoutes routes,
                                 const NotificationConfig &config)
{
    Database &database = *graph.database;
    const auto held = database.execute(u"UPDATE alert_shard SET epoch = epoch WHERE shard = ? AND owner = ? AND epoch = ?"_s,
                                       {sourcesShard, m_share.owner, m_shards.epochOf(sourcesShard)});
    if (!held || *held == 0)
        return held.map([](qint64) {});
    const auto former = AlertStatesStore(database).instance(alert.orgId, alert.ruleUid, alert.labelsHash);
    if (!former)
        return tl::unexpected(former.error());
    const bool wasFiring = *former && (*former)->isFiring();
    if (wasFiring) { // it stays the alert that people were told of
        alert.labels = (*former)->labels;
        alert.startsAt = (*former)->startsAt;
    }
    AlertRecord record{.orgId = alert.orgId,
                       .ruleUid = alert.ruleUid,
                       .tick = alert.lastTick,
                       .instances = {&alert},
                       .isRegrouped = wasFiring && alert.isFiring(),
                       .routes = std::move(routes)};
    if (wasFiring != alert.isFiring())
        record.transitions.push_back({alert.labelsHash, wasFiring ? AlertState::Error : AlertState::Normal, alert.state, {}, {}});
    auto written = wasFiring || alert.isFiring() ? graph.recorder.write(record, config) : Result<void>();
    if (!written || alert.isFiring())
        return written;
    return database
        .execute(u"DELETE FROM alert_source_reach WHERE org_id = ? AND source_uid = ?"_s, {source.first, SqlValue::text(source.second)})
        .map([](qint64) {});
}

} // namespace mdash
