#include "features/alerting/evaluation/alertscheduler.h"

#include "features/alerting/evaluation/remotewrite.h"

namespace mdash {

namespace {

constexpr std::size_t mostRulesOfRun = 100; // so that several threads share the work of one instant

} // namespace

AlertScheduler::AlertScheduler(AlertKeeper::Knowledge knowledge, EvaluationMode mode, EvaluationRun::Limits limits, const BootClock &clock,
                               Post post)
    : m_knowledge(knowledge), m_mode(mode), m_limits(limits), m_clock(clock), m_post(std::move(post))
{}

void AlertScheduler::close()
{
    for (const auto &run : m_runs)
        run->close();
    m_runs.clear();
}

void AlertScheduler::run()
{
    std::erase_if(m_runs, [](const auto &run) { return run->isOver(); });
    for (const auto &run : m_runs) {
        if (run->follow())
            m_post([run](EvaluationGraph &graph) { run->ask(graph.queries); });
    }
    const auto now = m_knowledge.time.now();
    if (!now || *now / 1'000 == m_lookedAt / 1'000)
        return; // rules are due at whole seconds
    const qint64 before = std::exchange(m_lookedAt, *now);
    std::map<qint64, std::vector<EvaluationRun::Rule>> due; // by instant
    const auto known = m_knowledge.book.rules(); // kept, since the keeper's thread may replace the list meanwhile
    for (const auto &tracked : *known) {
        PreparedRulePtr rule = tracked->rule();
        if ((m_mode != EvaluationMode::All || rule->settings.recording) && m_knowledge.shards.epochOf(rule->grid.shard) == 0)
            continue;
        const qint64 tick = rule->grid.newest(*now);
        const auto begun = tracked->begin(tick);
        if (begun == TrackedRule::Begin::Now)
            due[tick].push_back({tracked, std::move(rule)});
        else if (begun == TrackedRule::Begin::Busy)
            m_knowledge.metrics.countMissed();
    }
    for (auto &[tick, rules] : due)
        begin(tick, tick > before ? tick : *now, std::move(rules)); // nobody could have begun earlier with what is new
}

void AlertScheduler::begin(qint64 tick, qint64 dueAt, std::vector<EvaluationRun::Rule> rules)
{
    for (std::size_t first = 0; first < rules.size(); first += mostRulesOfRun) {
        const auto from = rules.begin() + static_cast<std::ptrdiff_t>(first);
        const auto to = rules.begin() + static_cast<std::ptrdiff_t>(std::min(rules.size(), first + mostRulesOfRun));
        const auto run = std::make_shared<EvaluationRun>(
            tick, std::vector(std::make_move_iterator(from), std::make_move_iterator(to)), m_limits, m_clock,
            [this, begunAt = m_clock.now()](const EvaluationRun::Rule &rule, qint64 at, EvaluationRun::Answers answers) {
                rule.tracked->setTook(m_clock.now() - begunAt);
                judgeSoon(rule, at, std::move(answers));
            });
        m_runs.push_back(run);
        m_post([this, run, dueAt](EvaluationGraph &graph) {
            m_knowledge.metrics.setBehind(static_cast<double>(m_knowledge.time.now().value_or(dueAt) - dueAt) / 1'000);
            run->ask(graph.queries);
        });
    }
}

void AlertScheduler::judgeSoon(const EvaluationRun::Rule &rule, qint64 tick, EvaluationRun::Answers answers)
{
    m_post([this, rule, tick, answers = std::move(answers)](EvaluationGraph &graph) {
        const QueryResults results = answers.copied();
        AlertOutcome outcome = judge(*rule.rule, tick, results);
        const auto blamed = outcome.trouble ? results.find(outcome.trouble->refId) : results.end();
        const std::optional<Error> error = blamed == results.end() ? std::nullopt : blamed->second.error;
        if (error && error->messageId == QLatin1StringView("database.unavailable")) // ours, which says nothing of the rule
            rule.tracked->drop();
        else if (error && isNoAnswer(*error))
            inquire(rule, std::move(outcome));
        else if (rule.rule->settings.recording && !(outcome.trouble && outcome.trouble->isError))
            writeSamples(rule, std::move(outcome), graph);
        else
            finish(rule, std::move(outcome), graph);
    });
}

void AlertScheduler::inquire(const EvaluationRun::Rule &rule, AlertOutcome outcome)
{
    m_knowledge.share.watch.doubt({rule.rule->rule.orgId, outcome.trouble->datasourceUid}, outcome.tick,
                                  [this, rule, outcome](SourceWatch::Blame blame) mutable {
                                      outcome.trouble->isBlind = blame == SourceWatch::Blame::Source;
                                      if (blame == SourceWatch::Blame::Node)
                                          rule.tracked->drop();
                                      else
                                          finishSoon(rule, std::move(outcome));
                                  });
}

void AlertScheduler::writeSamples(const EvaluationRun::Rule &rule, AlertOutcome outcome, EvaluationGraph &graph)
{
    const EvaluationShare &share = m_knowledge.share;
    std::string target = rule.rule->settings.recording->targetUid;
    if (target.empty())
        target = share.recordingTarget.empty() && !rule.rule->queries.empty() ? rule.rule->queries.front().query.datasourceUid
                                                                              : share.recordingTarget;
    const auto current = std::make_shared<const WrittenSeries>(writtenSeriesOf(target, outcome));
    std::vector<std::string> ended;
    if (const auto former = rule.tracked->written(); former && former->targetUid == target)
        std::ranges::set_difference(former->labels, current->labels, std::back_inserter(ended));
    if (outcome.trouble && ended.empty())
        return finish(rule, std::move(outcome), graph);
    const auto end = [this, rule, current, tick = outcome.tick, noData = outcome.trouble](const Result<EgressResponse> &answer) {
        AlertOutcome written{tick, {}, noData};
        if (const auto result = remoteWriteResult(answer); result) {
            rule.tracked->setWritten(current);
        } else {
            const std::string text = "writing to " + current->targetUid + ": " + result.error().detail.toStdString();
            written.trouble = {true, rule.rule->condition(), current->targetUid, text, false, result.error().reason};
        }
        finishSoon(rule, std::move(written));
        return true;
    };
    auto request = graph.queries.source(rule.rule->rule.orgId, {{}, target}).and_then([&](const auto &source) {
        return remoteWriteRequest(*source, outcome, ended);
    });
    if (!request)
        end(tl::unexpected(request.error()));
    else if (share.egress)
        thenOn(share.executor, share.egress->send(*std::move(request)), end);
}

void AlertScheduler::finishSoon(const EvaluationRun::Rule &rule, AlertOutcome outcome)
{
    m_post([this, rule, outcome = std::move(outcome)](EvaluationGraph &graph) { finish(rule, outcome, graph); });
}

void AlertScheduler::finish(const EvaluationRun::Rule &rule, AlertOutcome outcome, EvaluationGraph &graph)
{
    m_knowledge.metrics.countEvaluation(outcome.trouble && outcome.trouble->isError);
    rule.tracked->add(rule.rule, std::move(outcome));
    settle(*rule.tracked, graph);
}

void AlertScheduler::settleSoon(std::shared_ptr<TrackedRule> rule)
{
    m_post([this, rule = std::move(rule)](EvaluationGraph &graph) { settle(*rule, graph); });
}

void AlertScheduler::settle(TrackedRule &rule, EvaluationGraph &graph)
{
    if (!rule.isHeld())
        return;
    const PreparedRulePtr known = rule.rule();
    const auto config = m_knowledge.share.configs.find(known->rule.orgId, graph.configs);
    const auto now = m_knowledge.time.now();
    if (!now || (!config && config.error().code == ErrorCode::Unavailable))
        return; // the results wait
    const ShardHold hold{known->grid.shard, m_knowledge.shards.epochOf(known->grid.shard)};
    const auto settled = config ? rule.settle(hold, graph.recorder, **config, *now) : rule.reject(hold, graph.recorder, config.error());
    if (settled == TrackedRule::Settled::Failed)
        m_knowledge.metrics.countRecordFailure();
    if (settled == TrackedRule::Settled::Fenced) {
        m_knowledge.metrics.countFenced();
        m_knowledge.share.configs.forget(); // it may have been the policies that are old
    }
}

} // namespace mdash
