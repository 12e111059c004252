#include "features/alerting/evaluation/sourcerules.h"

#include "base/try.h"
#include "features/alerting/rules/alertrulesstore.h"

namespace mdash {

namespace {

/// Whether @p receiver is a contact point of its own for the heartbeat @p rule. Any notification would keep such a dead man's switch alive.
bool isDeadMansSwitch(const QString &receiver, const PreparedRule &rule, const NotificationConfig &config)
{
    return rule.isHeartbeat() && receiver != config.root.receiver &&
           std::ranges::any_of(groupsOf(config, rule.labelsFor({}, {}), rule.settings.routes, rule.rule.uid),
                               [&](const AlertGroupKey &group) { return group.route->receiver == receiver; });
}

} // namespace

std::vector<NotificationPolicy> SourceRules::routesAfter(Millis lasted) const
{
    std::vector<NotificationPolicy> routes;
    for (const auto &[name, route] : receivers) {
        if (lasted >= route.second)
            routes.push_back(route.first);
    }
    return routes;
}

void SourceRulesReader::addRoute(const NotificationRoute &route, Millis pending)
{
    NotificationPolicy first{.receiver = route.receiver,
                             .groupBy = {"datasource_uid"},
                             .groupWait = route.groupWait,
                             .groupInterval = route.groupInterval,
                             .repeatInterval = route.repeatInterval,
                             .muteTimings = route.muteTimings,
                             .activeTimings = route.activeTimings};
    if (m_alertName != errorAlertName)
        first.groupBy = {"alertname", "datasource_uid"};
    auto &[policy, shortest] = m_next.receivers.try_emplace(route.receiver, std::move(first), pending).first->second;
    shortest = std::min(shortest, pending);
    if (policy.muteTimings != route.muteTimings) // muted only when all its routes are muted
        policy.muteTimings.clear();
    if (policy.activeTimings != route.activeTimings)
        policy.activeTimings.clear();
}

void SourceRulesReader::add(const PreparedRule &rule, const NotificationConfig &config)
{
    const auto query =
        std::ranges::find(rule.queries, m_source.second, [](const PreparedRule::Query &each) { return each.query.datasourceUid; });
    if (rule.rule.isPaused || query == rule.queries.end())
        return;
    Labels labels = rule.errorLabels(m_source.second, query->query.refId, m_alertName);
    if (m_alertName != errorAlertName) // which goes where the error alerts of the rules would have gone
        labels["datasource"] = m_next.sourceName;
    if (m_next.count++ == 0)
        m_next.labels = labels;
    std::erase_if(m_next.labels,
                  [&](const auto &label) { return !labels.contains(label.first) || labels.at(label.first) != label.second; });
    const Millis twoEvaluations = rule.schedule.interval + std::chrono::seconds(30);
    const Millis pending = std::min<Millis>(rule.rule.pendingFor, m_alertName == errorAlertName ? Millis::max() : twoEvaluations);
    m_next.shards.insert(rule.schedule.shard);
    m_next.shortestInterval = std::min(m_next.shortestInterval, rule.schedule.interval);
    m_next.shortestPending = std::min(m_next.shortestPending, pending);
    for (const AlertGroupKey &group : groupsOf(config, labels, rule.settings.routes, rule.rule.uid)) {
        if (!isDeadMansSwitch(group.route->receiver, rule, config))
            addRoute(*group.route, pending);
    }
}

Result<bool> SourceRulesReader::update(EvaluationContext &context, const AlertClusterSnapshot &snapshot, const NotificationConfig &config)
{
    constexpr int pagesPerRound = 10;
    AlertRulesStore store(*context.database);
    if (const std::pair changes(snapshot.rulesChange, snapshot.configChange); m_pages.empty()) {
        if (m_changes == changes)
            return false;
        m_pages = TRY(store.pagesOf(m_source.first, {.mayQuery = m_source.second}));
        std::ranges::reverse(m_pages);
        m_changes = changes;
        const auto settings = context.queries.source(m_source.first, {{}, m_source.second}, withoutSession);
        m_next.sourceName = settings ? (*settings)->name : m_source.second;
    }
    for (int page = 0; page < pagesPerRound && !m_pages.empty(); ++page, m_pages.pop_back()) {
        auto rules = TRY(store.readPage(m_pages.back()));
        for (AlertRule &rule : rules)
            add(PreparedRule(std::move(rule)), config);
    }
    if (m_pages.empty())
        m_result = std::exchange(m_next, {});
    return m_pages.empty();
}

} // namespace mdash
