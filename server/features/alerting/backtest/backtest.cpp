#include "features/alerting/backtest/backtest.h"
#include "features/alerting/evaluation/replicaoutcome.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/backtest/historicalresults.h"
#include "features/alerting/backtest/notificationreplay.h"
#include "features/alerting/evaluation/alertstateupdate.h"
#include "features/alerting/integrations/notificationpayload.h"
#include "features/alerting/integrationtypes/integrationname.h"
#include "features/datasources/queries/resultmemory.h"
#include "panels/sourcetypes/sourcetype.h"
#include "platform/work/continuation.h"

#include <deque>
#include <future>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t maxBacktestMessages = 2'000; // listed per side; the counts include all

/// Synthetic data puts no load on another server.
bool isSyntheticSource(const DataSourceSettings &source)
{
    return sourceTypeOf(source.type).has(SourceCapability::Synthetic);
}

/// @p instance as it would be with the labels of @p edit.
AlertInstance relabelled(AlertInstance instance, const BacktestPlan::EditedRule &edit)
{
    if (!edit.stored || edit.stored->labels == edit.edited.labels)
        return instance;
    const Labels previous = instance.labels;
    std::erase_if(instance.labels, [&](const auto &label) {
        return edit.stored->labels.contains(label.first) && !edit.edited.labels.contains(label.first);
    });
    for (const auto &[name, text] : edit.edited.labels) {
        if (!edit.stored->labels.contains(name) || edit.stored->labels.at(name) != text)
            instance.labels[name] = AlertTemplate(text).expand(previous, {});
    }
    instance.labelsHash = labelsHashOf(instance.labels);
    return instance;
}

void markDifferences(std::vector<SimulatedNotification> &messages, const std::vector<SimulatedNotification> &others)
{
    const auto keyOf = [](const SimulatedNotification &each) {
        return u"%1 %2 %3 %4 "_s.arg(each.at).arg(each.firing).arg(each.resolved).arg(each.integration) + each.title;
    };
    std::set<QString> known;
    for (const SimulatedNotification &each : others)
        known.insert(keyOf(each));
    for (SimulatedNotification &each : messages)
        each.differs = !known.contains(keyOf(each));
}

class Backtest
{
public:
    Backtest(const BacktestPlan &plan, const QueryBackends &backends, const std::function<Result<void>()> &shouldContinue)
        : m_plan(plan), m_backends(backends), m_shouldContinue(shouldContinue),
          m_report{epochMillisOf(plan.past.at), epochMillisOf(plan.to)}
    {
        for (const BacktestPlan::EditedRule &each : plan.rules)
            m_edits.emplace(each.edited.uid, &each);
    }

    Result<BacktestReport> run();

private:
    using Changes = std::vector<ReplayedChange>;
    /// Replays the stored or the edited version of a rule over the window.
    struct RuleReplay
    {
        PreparedRulePtr rule;
        Changes &changes;
        AlertInstances instances;
        std::vector<HistoricalResults *> results; // by query
    };

    void takeHistory(const PastInstance &past);
    void addRuleReplay(const AlertRule &rule, Changes &changes);
    Result<void> shareQueries();
    Result<void> replay();
    Result<void> step(RuleReplay &replay, TimePoint tick);
    Result<QueryResult> runQuery(DataQuery query);
    Result<void> notify(const NotificationConfig &config, const Changes &changes, std::vector<SimulatedNotification> &messages,
                        qint64 BacktestReceiver::*count);
    [[nodiscard]] bool concerns(const QString &uid) const { return m_edits.empty() ? m_plan.readable.has(uid) : m_edits.contains(uid); }

    struct SharedQuery
    {
        HistoricalResults results;
        qint64 ticks = 0; // 0: its queries are free
    };

    const BacktestPlan &m_plan;
    const QueryBackends &m_backends;
    const std::function<Result<void>()> &m_shouldContinue;
    BacktestReport m_report;
    std::map<QString, const BacktestPlan::EditedRule *> m_edits;
    std::map<std::string, SharedQuery> m_requested; // identical queries on the same schedule run once
    std::deque<RuleReplay> m_replays;
    const MemoryCharge m_memory{MemoryBudget(MemoryBudget::Owner::Request)}; // for the changes
    Changes m_before, m_after;
    std::map<QString, BacktestReceiver> m_receivers;
};

void Backtest::takeHistory(const PastInstance &past)
{
    if (m_plan.readable.predecessors.contains(past.instance.ruleUid) && !m_plan.readable.has(past.instance))
        return;
    const auto found = m_edits.find(past.instance.ruleUid);
    const BacktestPlan::EditedRule *edit = found == m_edits.end() ? nullptr : found->second;
    if (edit && edit->isEvaluated && past.instance.since > m_plan.past.at)
        return;
    m_before.push_back({past.instance, m_plan.readable.routesOf(past.instance.ruleUid, past.routes)});
    if (!edit)
        m_after.push_back(m_before.back());
    else if (!edit->edited.isPaused)
        m_after.push_back({relabelled(past.instance, *edit), settingsOf(edit->edited).value_or(RuleSettings()).routes});
}

void Backtest::addRuleReplay(const AlertRule &rule, Changes &changes)
{
    const auto prepared = std::make_shared<const PreparedRule>(rule, PreparedRule::Purpose::Request);
    if (rule.isPaused || prepared->settings.recording)
        return;
    RuleReplay &replay = m_replays.emplace_back(RuleReplay{prepared, changes});
    const EvaluationSchedule &schedule = prepared->schedule;
    for (const ReplayedChange &each : changes) {
        if (each.instance.ruleUid == rule.uid && each.instance.state != AlertState::Normal)
            (replay.instances[each.instance.labelsHash] = each.instance).lastTick = schedule.newest(m_plan.past.at);
    }
    for (const PreparedRule::Query &one : prepared->queries) {
        const DataSourceSettings &source = *m_plan.sources.at(one.query.datasourceUid);
        const TimePoint last = schedule.newest(m_plan.to);
        const qint64 ticks = isSyntheticSource(source) ? 0 : (last - schedule.newest(m_plan.past.at)) / schedule.interval;
        const std::string key = one.key + '\n' + std::to_string(schedule.interval.count()) + '\n' + std::to_string(schedule.offset.count());
        replay.results.push_back(
            &m_requested.try_emplace(key, SharedQuery{{one.query, source, schedule, last}, ticks}).first->second.results);
    }
}

/// Queries each tick separately, as evaluation does, if the query budget allows it.
Result<void> Backtest::shareQueries()
{
    qint64 ticks = 0, stretches = 0;
    for (const auto &[key, requested] : m_requested) {
        ticks += requested.ticks;
        stretches += (requested.ticks + requested.results.ticksOfChunk() - 1) / requested.results.ticksOfChunk();
    }
    if (stretches > BacktestPlan::maxQueries) {
        return fail(ErrorCode::InvalidInput,
                    userText("backtest.tooManyQueries",
                             u"the backtest needs %1 queries, and the limit is %2: choose a shorter time range or fewer rules"_s, stretches,
                             BacktestPlan::maxQueries));
    }
    for (auto &[key, requested] : m_requested) {
        if (ticks <= BacktestPlan::maxQueries || requested.ticks == 0)
            requested.results.queryEachTick();
        if (!requested.results.isExact())
            m_report.notes.append(userText("backtest.longRangesQueried",
                                           u"Each query fetched the data for many evaluations at once. "
                                           "Results may differ for a query that aggregates over its whole range."_s));
    }
    return {};
}

Result<QueryResult> Backtest::runQuery(DataQuery query)
{
    const DataSourceSettings &source = *m_plan.sources.at(query.datasourceUid);
    DataSourceBackend *backend = m_backends.find(source.type);
    if (!backend)
        return fail(ErrorCode::InvalidInput,
                    userText("backtest.unsupportedDataSource", u"rules cannot query data sources of type \"%1\""_s, source.type));
    if (const SourceType &type = sourceTypeOf(source.type); type.has(SourceCapability::Billed) || type.has(SourceCapability::CurrentOnly))
        return fail(ErrorCode::InvalidInput,
                    userText("backtest.noHistory",
                             u"data sources of type \"%1\" are not backtested, because they have no history or charge for each request"_s,
                             source.type));
    if (!isSyntheticSource(source) && ++m_report.queries > BacktestPlan::maxQueries)
        return fail(ErrorCode::InvalidInput,
                    userText("backtest.tooManySeries", u"the rule has too many series for %1 queries: choose a shorter time range"_s,
                             BacktestPlan::maxQueries));
    const auto isUnwanted = std::make_shared<std::atomic<bool>>(false);
    query.isUnwanted = isUnwanted;
    const auto promise = std::make_shared<std::promise<QueryResults>>();
    auto result = promise->get_future();
    whenFinished(backend->query(source, {query}), [promise](const QueryResults &results) { promise->set_value(results); });
    while (result.wait_for(Millis(100)) != std::future_status::ready) {
        if (const auto allowed = m_shouldContinue(); !allowed) {
            *isUnwanted = true;
            return tl::unexpected(allowed.error());
        }
    }
    return std::move(result.get()[query.refId]);
}

Result<void> Backtest::step(RuleReplay &replay, TimePoint tick)
{
    const PreparedRule &rule = *replay.rule;
    QueryResults data;
    for (std::size_t i = 0; i < rule.queries.size(); ++i) {
        auto result = TRY(replay.results[i]->at(tick, [this](const DataQuery &query) { return runQuery(query); }));
        data.emplace(rule.queries[i].query.refId, std::move(result));
    }
    AlertStateUpdate progress = advance(rule, std::move(replay.instances), evaluateResults(rule, tick, data));
    replay.instances = std::move(progress.instances);
    for (const AlertTransition &each : progress.transitions) {
        const AlertInstance &changed = replay.instances.at(each.labelsHash);
        TRY(m_memory.add(sizeOf(changed.labels) + sizeOf(changed.annotations) + changed.value.size()));
        replay.changes.push_back({changed, rule.settings.routes});
    }
    if (std::ssize(replay.changes) > BacktestPlan::maxChanges)
        return fail(ErrorCode::InvalidInput,
                    userText("backtest.tooManyChanges", u"alerts change state more than %1 times: choose a shorter time range"_s,
                             BacktestPlan::maxChanges));
    return m_shouldContinue();
}

Result<void> Backtest::replay()
{
    std::multimap<TimePoint, RuleReplay *> due;
    for (RuleReplay &replay : m_replays)
        due.emplace(replay.rule->schedule.newest(m_plan.past.at) + replay.rule->schedule.interval, &replay);
    while (!due.empty() && due.begin()->first <= m_plan.to) {
        const auto [tick, replay] = *due.begin();
        due.erase(due.begin());
        TRY(step(*replay, tick));
        due.emplace(tick + replay->rule->schedule.interval, replay);
    }
    return {};
}

Result<void> Backtest::notify(const NotificationConfig &config, const Changes &changes, std::vector<SimulatedNotification> &messages,
                              qint64 BacktestReceiver::*count)
{
    const auto onMessage = [&](const AlertGroupKey &group, const FlushInput &input, const IntegrationFlush &flush) {
        const NotificationContent &content = *flush.message;
        const auto isConcerned = [&](std::size_t position) { return concerns(input.instances[position].ruleUid); };
        const auto [point, integration] = findIntegration(config, flush.integrationUid);
        if (!point || (std::ranges::none_of(content.firing, isConcerned) && std::ranges::none_of(content.resolved, isConcerned)))
            return;
        ++(m_receivers.try_emplace(point->name, BacktestReceiver{point->name}).first->second.*count);
        if (messages.size() == maxBacktestMessages)
            return;
        const bool isReadable = std::ranges::all_of(
            input.instances, [&](const AlertInstance &each) { return concerns(each.ruleUid) || m_plan.readable.has(each.ruleUid); });
        const NotificationSubject subject{.orgId = config.orgId,
                                          .receiver = point->name,
                                          .groupLabels = group.labels,
                                          .rootUrl = m_plan.rootUrl,
                                          .config = &config,
                                          .integration = integration};
        messages.push_back({epochMillisOf(input.now), point->name, flush.integrationUid, flush.kind(),
                            isReadable ? notificationPayload(subject, input.instances, content).title : QString(),
                            std::ssize(content.firing), std::ssize(content.resolved), false, integrationNameOf(*point, *integration)});
        if (messages.size() == maxBacktestMessages)
            m_report.notes.append(userText("backtest.notificationsTruncated",
                                           u"Only the first %1 notifications are listed. The counts include all of them."_s,
                                           maxBacktestMessages));
    };
    return replayNotifications(config, m_plan.past, changes, m_plan.to,
                               {[this](const QString &uid) { return concerns(uid); }, onMessage, m_shouldContinue});
}

Result<BacktestReport> Backtest::run()
{
    for (const auto *all : {&m_plan.past.instances, &m_plan.history}) {
        for (const PastInstance &each : *all)
            takeHistory(each);
    }
    for (const BacktestPlan::EditedRule &each : m_plan.rules) {
        if (each.isEvaluated && each.stored)
            addRuleReplay(*each.stored, m_before);
        if (each.isEvaluated)
            addRuleReplay(each.edited, m_after);
    }
    TRY(shareQueries());
    TRY(replay());
    TRY(notify(m_plan.before, m_before, m_report.before, &BacktestReceiver::before));
    TRY(notify(m_plan.after, m_after, m_report.after, &BacktestReceiver::after));
    markDifferences(m_report.before, m_report.after);
    markDifferences(m_report.after, m_report.before);
    for (const auto &[name, receiver] : m_receivers)
        m_report.receivers.push_back(receiver);
    if (m_plan.past.document.version != m_plan.before.version)
        m_report.notes.append(
            userText("backtest.policiesChanged",
                     u"Policies or contact points have changed since the start of this time range. \"Before\" uses the current ones."_s));
    m_report.notes = withoutDuplicates(m_report.notes);
    return std::move(m_report);
}

} // namespace

Result<BacktestReport> runBacktest(const BacktestPlan &plan, const QueryBackends &backends,
                                   const std::function<Result<void>()> &shouldContinue)
{
    return Backtest(plan, backends, shouldContinue).run();
}

} // namespace mdash
