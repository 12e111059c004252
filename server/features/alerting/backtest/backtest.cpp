#include "features/alerting/rehearsal/rehearsal.h"

#include "base/utf8.h"
#include "features/alerting/evaluation/alertprogress.h"
#include "features/alerting/integrations/messagepayload.h"
#include "features/alerting/rehearsal/messagereplay.h"
#include "features/alerting/rehearsal/pastanswers.h"
#include "features/alerting/routing/integrationname.h"
#include "features/queries/resultmemory.h"
#include "platform/work/continuation.h"

#include <deque>
#include <future>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t mostRehearsedMessages = 2'000; // listed of each side; all are counted

/// Made-up data costs no other server anything.
bool isMadeUpSource(const DataSourceSettings &source)
{
    return source.type.find("testdata") != std::string::npos;
}

/// @p instance as it would be with the labels of @p edit.
AlertInstance relabelled(AlertInstance instance, const RehearsalPlan::EditedRule &edit)
{
    if (!edit.stored || edit.stored->labels == edit.edited.labels)
        return instance;
    const Labels former = instance.labels;
    std::erase_if(instance.labels, [&](const auto &label) {
        return edit.stored->labels.contains(label.first) && !edit.edited.labels.contains(label.first);
    });
    for (const auto &[name, text] : edit.edited.labels) {
        if (!edit.stored->labels.contains(name) || edit.stored->labels.at(name) != text)
            instance.labels[name] = AlertTemplate(text).expand(former, {});
    }
    instance.labelsHash = labelsHashOf(instance.labels);
    return instance;
}

void markDifferences(std::vector<RehearsedMessage> &messages, const std::vector<RehearsedMessage> &others)
{
    const auto keyOf = [](const RehearsedMessage &each) {
        return u"%1 %2 %3 %4 "_s.arg(each.at).arg(each.firing).arg(each.resolved).arg(each.integration) + each.title;
    };
    std::set<QString> known;
    for (const RehearsedMessage &each : others)
        known.insert(keyOf(each));
    for (RehearsedMessage &each : messages)
        each.differs = !known.contains(keyOf(each));
}

class Rehearsal
{
public:
    Rehearsal(const RehearsalPlan &plan, const QueryBackends &backends, const std::function<Result<void>()> &mayGoOn)
        : m_plan(plan), m_backends(backends), m_mayGoOn(mayGoOn), m_report{plan.past.at, plan.to}
    {
        for (const RehearsalPlan::EditedRule &each : plan.rules)
            m_edits.emplace(each.edited.uid, &each);
    }

    Result<RehearsalReport> run();

private:
    using Changes = std::vector<ReplayedChange>;
    /// A rule as it is stored or as it is edited, on its way through the window.
    struct Walker
    {
        PreparedRulePtr rule;
        Changes &changes;
        AlertInstances instances;
        std::vector<PastAnswers *> answers; // by query
    };

    void takeHistory(const PastInstance &past);
    void addWalker(const AlertRule &rule, Changes &changes);
    Result<void> shareQueries();
    Result<void> walk();
    Result<void> step(Walker &walker, qint64 tick);
    Result<QueryResult> ask(DataQuery query);
    Result<void> tell(const NotificationConfig &config, const Changes &changes, std::vector<RehearsedMessage> &messages,
                      qint64 RehearsedReceiver::*count);
    [[nodiscard]] bool concerns(const QString &uid) const { return m_edits.empty() ? m_plan.readable.has(uid) : m_edits.contains(uid); }

    struct Asked
    {
        PastAnswers answers;
        qint64 ticks = 0; // 0: they cost nothing
    };

    const RehearsalPlan &m_plan;
    const QueryBackends &m_backends;
    const std::function<Result<void>()> &m_mayGoOn;
    RehearsalReport m_report;
    std::map<QString, const RehearsalPlan::EditedRule *> m_edits;
    std::map<std::string, Asked> m_asked; // equal queries on one grid are asked once
    std::deque<Walker> m_walkers;
    const MemoryCharge m_memory{MemoryBudget(MemoryBudget::Owner::Request)}; // of the changes
    Changes m_before, m_after;
    std::map<QString, RehearsedReceiver> m_receivers;
};

void Rehearsal::takeHistory(const PastInstance &past)
{
    if (m_plan.readable.predecessors.contains(past.instance.ruleUid) && !m_plan.readable.has(past.instance))
        return;
    const auto found = m_edits.find(past.instance.ruleUid);
    const RehearsalPlan::EditedRule *edit = found == m_edits.end() ? nullptr : found->second;
    if (edit && edit->isEvaluated && past.instance.since > m_plan.past.at)
        return;
    m_before.push_back({past.instance, m_plan.readable.routesOf(past.instance.ruleUid, past.routes)});
    if (!edit)
        m_after.push_back(m_before.back());
    else if (!edit->edited.isPaused)
        m_after.push_back({relabelled(past.instance, *edit), settingsOf(edit->edited).value_or(RuleSettings()).routes});
}

void Rehearsal::addWalker(const AlertRule &rule, Changes &changes)
{
    const auto prepared = std::make_shared<const PreparedRule>(rule, PreparedRule::Purpose::Backtest);
    if (rule.isPaused || prepared->settings.recording)
        return;
    Walker &walker = m_walkers.emplace_back(Walker{prepared, changes});
    const AlertGrid &grid = prepared->grid;
    for (const ReplayedChange &each : changes) {
        if (each.instance.ruleUid == rule.uid && each.instance.state != AlertState::Normal)
            (walker.instances[each.instance.labelsHash] = each.instance).lastTick = grid.newest(m_plan.past.at);
    }
    for (const PreparedRule::Query &one : prepared->queries) {
        const DataSourceSettings &source = *m_plan.sources.at(one.query.datasourceUid);
        const qint64 last = grid.newest(m_plan.to),
                     ticks = isMadeUpSource(source) ? 0 : (last - grid.newest(m_plan.past.at)) / grid.interval;
        const std::string key = one.key + '\n' + std::to_string(grid.interval) + '\n' + std::to_string(grid.offset);
        walker.answers.push_back(&m_asked.try_emplace(key, Asked{{one.query, source, grid, last}, ticks}).first->second.answers);
    }
}

/// Each tick is asked for as evaluation does it, if the queries suffice for that.
Result<void> Rehearsal::shareQueries()
{
    qint64 ticks = 0, stretches = 0;
    for (const auto &[key, asked] : m_asked) {
        ticks += asked.ticks;
        stretches += (asked.ticks + asked.answers.ticksOfStretch() - 1) / asked.answers.ticksOfStretch();
    }
    if (stretches > RehearsalPlan::mostQueries) {
        return fail(ErrorCode::InvalidInput,
                    u"the rehearsal needs %1 queries, at most %2 are asked: choose a shorter time or fewer rules"_s.arg(stretches).arg(
                        RehearsalPlan::mostQueries));
    }
    for (auto &[key, asked] : m_asked) {
        if (ticks <= RehearsalPlan::mostQueries || asked.ticks == 0)
            asked.answers.askEachTick();
        if (!asked.answers.isExact())
            m_report.notes.append(u"The data source was asked for long stretches: a query that sums up its whole range may differ."_s);
    }
    return {};
}

Result<QueryResult> Rehearsal::ask(DataQuery query)
{
    const DataSourceSettings &source = *m_plan.sources.at(query.datasourceUid);
    DataSourceBackend *backend = m_backends.find(source.type);
    if (!backend)
        return fail(ErrorCode::InvalidInput, u"rules cannot ask data sources of type \"%1\""_s.arg(fromUtf8(source.type)));
    if (!isMadeUpSource(source) && ++m_report.queries > RehearsalPlan::mostQueries)
        return fail(ErrorCode::InvalidInput,
                    u"the rule has too many series for %1 queries: choose a shorter time"_s.arg(RehearsalPlan::mostQueries));
    const auto isUnwanted = std::make_shared<std::atomic<bool>>(false);
    query.isUnwanted = isUnwanted;
    const auto promise = std::make_shared<std::promise<QueryResults>>();
    auto answer = promise->get_future();
    whenFinished(backend->query(source, {query}), [promise](const QueryResults &results) { promise->set_value(results); });
    while (answer.wait_for(Millis(100)) != std::future_status::ready) {
        if (const auto allowed = m_mayGoOn(); !allowed) {
            *isUnwanted = true;
            return tl::unexpected(allowed.error());
        }
    }
    return std::move(answer.get()[query.refId]);
}

Result<void> Rehearsal::step(Walker &walker, qint64 tick)
{
    const PreparedRule &rule = *walker.rule;
    QueryResults data;
    for (std::size_t i = 0; i < rule.queries.size(); ++i) {
        auto answer = walker.answers[i]->at(tick, [this](const DataQuery &query) { return ask(query); });
        if (!answer)
            return tl::unexpected(answer.error());
        data.emplace(rule.queries[i].query.refId, *std::move(answer));
    }
    AlertProgress progress = advance(rule, std::move(walker.instances), judge(rule, tick, data));
    walker.instances = std::move(progress.instances);
    for (const AlertTransition &each : progress.transitions) {
        const AlertInstance &changed = walker.instances.at(each.labelsHash);
        if (auto room = m_memory.add(sizeOf(changed.labels) + sizeOf(changed.annotations) + changed.value.size()); !room)
            return room;
        walker.changes.push_back({changed, rule.settings.routes});
    }
    if (std::ssize(walker.changes) > RehearsalPlan::mostChanges)
        return fail(ErrorCode::InvalidInput, u"alerts change more than %1 times: choose a shorter time"_s.arg(RehearsalPlan::mostChanges));
    return m_mayGoOn();
}

Result<void> Rehearsal::walk()
{
    std::multimap<qint64, Walker *> due;
    for (Walker &walker : m_walkers)
        due.emplace(walker.rule->grid.newest(m_plan.past.at) + walker.rule->grid.interval, &walker);
    while (!due.empty() && due.begin()->first <= m_plan.to) {
        const auto [tick, walker] = *due.begin();
        due.erase(due.begin());
        if (auto done = step(*walker, tick); !done)
            return done;
        due.emplace(tick + walker->rule->grid.interval, walker);
    }
    return {};
}

Result<void> Rehearsal::tell(const NotificationConfig &config, const Changes &changes, std::vector<RehearsedMessage> &messages,
                             qint64 RehearsedReceiver::*count)
{
    const auto onMessage = [&](const AlertGroupKey &group, const FlushQuestion &question, const IntegrationFlush &flush) {
        const MessageContent &content = *flush.message;
        const auto isConcerned = [&](std::size_t place) { return concerns(question.instances[place].ruleUid); };
        const auto [point, integration] = findIntegration(config, flush.integrationUid);
        if (!point || (std::ranges::none_of(content.firing, isConcerned) && std::ranges::none_of(content.resolved, isConcerned)))
            return;
        ++(m_receivers.try_emplace(point->name, RehearsedReceiver{point->name}).first->second.*count);
        if (messages.size() == mostRehearsedMessages)
            return;
        const bool isReadable = std::ranges::all_of(
            question.instances, [&](const AlertInstance &each) { return concerns(each.ruleUid) || m_plan.readable.has(each.ruleUid); });
        const MessageSubject subject{.orgId = config.orgId,
                                     .receiver = point->name,
                                     .groupLabels = group.labels,
                                     .rootUrl = m_plan.rootUrl,
                                     .config = &config,
                                     .integration = integration};
        messages.push_back({question.instant, point->name, flush.integrationUid, flush.kind(),
                            isReadable ? messagePayload(subject, question.instances, content).title : QString(), std::ssize(content.firing),
                            std::ssize(content.resolved), false, integrationNameOf(*point, *integration)});
        if (messages.size() == mostRehearsedMessages)
            m_report.notes.append(u"The first %1 messages are listed; all are counted."_s.arg(mostRehearsedMessages));
    };
    return replayMessages(config, m_plan.past, changes, m_plan.to,
                          {[this](const QString &uid) { return concerns(uid); }, onMessage, m_mayGoOn});
}

Result<RehearsalReport> Rehearsal::run()
{
    for (const auto *all : {&m_plan.past.instances, &m_plan.history}) {
        for (const PastInstance &each : *all)
            takeHistory(each);
    }
    for (const RehearsalPlan::EditedRule &each : m_plan.rules) {
        if (each.isEvaluated && each.stored)
            addWalker(*each.stored, m_before);
        if (each.isEvaluated)
            addWalker(each.edited, m_after);
    }
    const auto done = shareQueries()
                          .and_then([this] { return walk(); })
                          .and_then([this] { return tell(m_plan.before, m_before, m_report.before, &RehearsedReceiver::before); })
                          .and_then([this] { return tell(m_plan.after, m_after, m_report.after, &RehearsedReceiver::after); });
    if (!done)
        return tl::unexpected(done.error());
    markDifferences(m_report.before, m_report.after);
    markDifferences(m_report.after, m_report.before);
    for (const auto &[name, receiver] : m_receivers)
        m_report.receivers.push_back(receiver);
    if (m_plan.past.document.version != m_plan.before.version)
        m_report.notes.append(u"Policies or contact points have changed since this time began: \"before\" is by those of today."_s);
    m_report.notes.removeDuplicates();
    return std::move(m_report);
}

} // namespace

Result<RehearsalReport> rehearse(const RehearsalPlan &plan, const QueryBackends &backends, const std::function<Result<void>()> &mayGoOn)
{
    return Rehearsal(plan, backends, mayGoOn).run();
}

} // namespace mdash
