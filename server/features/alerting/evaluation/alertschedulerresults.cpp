// What AlertScheduler does once the queries of a rule have ended.

#include "features/alerting/evaluation/alertscheduler.h"

#include "base/commontexts.h"
#include "base/computation.h"
#include "features/alerting/evaluation/grouporder.h"
#include "features/alerting/evaluation/peerevaluation.h"
#include "features/alerting/evaluation/remotewrite.h"
#include "features/alerting/evaluation/serieswriter.h"
#include "features/datasources/queries/completeness.h"
#include "platform/work/knowncrashes.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr Millis slowRule{250}; // of CPU time

struct OutcomeAndCause
{
    AlertOutcome outcome;
    std::optional<Error> cause;
};

OutcomeAndCause outcomeAndCauseOf(const EvaluationRun::Rule &rule, TimePoint tick, const QueryResults &results)
{
    workFailPoint(FailPoint::WorkRule);
    AlertOutcome outcome = evaluateResults(*rule.rule, tick, results, rule.tracked->replicas.earlier());
    const auto cause = outcome.error ? results.find(outcome.error->refId) : results.end();
    return {std::move(outcome), cause == results.end() ? std::nullopt : cause->second.error};
}

} // namespace

void AlertScheduler::passOnIncompleteness(const EvaluationRun::Rule &rule, QueryResult &result)
{
    const std::lock_guard lock(m_mutex);
    auto &incomplete = rule.ordered->incomplete;
    for (const std::string &metric : rule.rule->selected.names) {
        if (incomplete.contains(metric))
            result.error = incomplete.at(metric);
    }
    if (result.error && isIncomplete(*result.error))
        incomplete.emplace(rule.rule->settings.recording->metric, *result.error);
}

Work AlertScheduler::workOf(const EvaluationRun::Rule &rule, TimePoint tick)
{
    const auto onFailure = [this, rule, tick](const Error &error) {
        if (const std::lock_guard lock(m_mutex); m_isClosed) // it was cancelled
            return;
        scheduleFinish(rule, notEvaluated(tick, error));
    };
    return {rule.rule->workLabel, onFailure};
}

void AlertScheduler::scheduleEvaluation(const EvaluationRun::Rule &rule, TimePoint tick, EvaluationRun::Results responses)
{
    m_post(std::bind_front(&AlertScheduler::evaluate, this, rule, tick, std::move(responses)));
}

void AlertScheduler::evaluate(const EvaluationRun::Rule &rule, TimePoint tick, const EvaluationRun::Results &responses)
{
    QueryResults results;
    if (const auto copied = Work().withLabel(rule.rule->workLabel).attempt([&] { results = responses.copied(); }); !copied)
        return finish(rule, notEvaluated(tick, copied.error()));
    for (const PreparedRule::Query &each : rule.rule->queries) {
        if (!results.at(each.query.refId).error)
            m_caches.shared.watch.reportResponse({rule.rule->rule.orgId, each.query.datasourceUid});
    }
    if (rule.ordered && rule.rule->settings.recording && !results.empty())
        passOnIncompleteness(rule, results.begin()->second);
    if (rule.rule->isSlow)
        return evaluateInTurns(rule, tick, std::move(results));
    auto evaluated = containedUnlessRefused(rule.rule->workLabel, [&]() -> Result<OutcomeAndCause> {
        try {
            const Computation computation({.cpuTime = slowRule});
            return outcomeAndCauseOf(rule, tick, results);
        } catch (const LimitReached &limit) { // no failure, so it is not logged
            return tl::unexpected(limit.error);
        }
    });
    if (evaluated)
        handleOutcome(rule, std::move(evaluated->outcome), evaluated->cause);
    else if (evaluated.error().messageId == Computation::tooSlow)
        evaluateInTurns(rule, tick, std::move(results));
    else
        finish(rule, notEvaluated(tick, evaluated.error()));
}

void AlertScheduler::evaluateInTurns(const EvaluationRun::Rule &rule, TimePoint tick, QueryResults results)
{
    rule.rule->isSlow = true;
    auto step = [this, rule, tick, results = std::move(results)] {
        auto [outcome, cause] = outcomeAndCauseOf(rule, tick, results);
        m_post(std::bind_front(&AlertScheduler::handleOutcome, this, rule, std::move(outcome), std::move(cause)));
    };
    workOf(rule, tick).run([&] { m_caches.shared.executor(std::move(step)); });
}

void AlertScheduler::handleOutcome(const EvaluationRun::Rule &rule, AlertOutcome outcome, const std::optional<Error> &error)
{
    const TimePoint tick = outcome.tick;
    reportReplicas(*m_caches.shared.queries.replicas(), *rule.rule, outcome);
    askLateServers(rule, outcome);
    if (rule.rule->settings.recording && !outcome.servers.empty() &&
        !SeriesWriter(m_caches.shared, rule.tracked, rule.rule).writesToItsSource())
        rule.tracked->replicas.noteSoleSeries(outcome);
    // this server's own database, so not a failure of the rule
    if (error && error->messageId == QLatin1StringView("database.unavailable"))
        skip(rule, Skip::Database);
    else if (error && isConnectivityError(*error))
        diagnose(rule, std::move(outcome), error);
    else if (rule.rule->settings.recording && !(outcome.error && outcome.error->isError))
        writeSamples(rule, outcome, SeriesWriter(m_caches.shared, rule.tracked, rule.rule).ticksWrittenElsewhere(tick));
    else
        finish(rule, std::move(outcome));
}

void AlertScheduler::diagnose(const EvaluationRun::Rule &rule, AlertOutcome outcome, const std::optional<Error> &error)
{
    const AlertSource source{rule.rule->rule.orgId, outcome.error->datasourceUid};
    if (m_caches.shared.peers && m_caches.shared.peers->isLeftToPeers(source))
        return skip(rule, Skip::OtherNode);
    m_caches.shared.watch.reportFailure(source, outcome.tick,
                                        [this, rule, outcome, source, error](DataSourceMonitor::FailureCause cause) mutable {
                                            if (error && m_caches.shared.watch.isUnreachable(source))
                                                failWaiting(source, *error);
                                            outcome.error->isUnreachable = cause == DataSourceMonitor::FailureCause::Source;
                                            if (cause == DataSourceMonitor::FailureCause::Node)
                                                skip(rule, Skip::OtherNode);
                                            else
                                                scheduleFinish(rule, std::move(outcome));
                                        });
}

void AlertScheduler::writeSamples(const EvaluationRun::Rule &rule, const AlertOutcome &outcome, std::set<TimePoint> past)
{
    SeriesWriter writer(m_caches.shared, rule.tracked, rule.rule);
    const Work work = workOf(rule, outcome.tick);
    if (!past.empty()) {
        const TimePoint first = past.extract(past.begin()).value();
        const auto goOn = std::bind_front(m_post, std::bind_front(&AlertScheduler::writeSamples, this, rule, outcome, std::move(past)));
        return work.run([&] { writer.adoptRecorded(first, goOn); });
    }
    std::optional<AlertOutcome::EvaluationError> problem = outcome.error; // no data
    if (outcome.keepsAlerts) { // one replica gets no samples, which the rules on other nodes learn from this error
        const UserText reason =
            userText("evaluation.replicaNotRecorded", u"one replica has returned an error or only a part of its data"_s);
        problem = {.isError = true,
                   .datasourceUid = rule.rule->queries.front().query.datasourceUid,
                   .text = missingDataNotice(reason),
                   .isIncomplete = true};
    }
    const auto done = [this, rule, tick = outcome.tick, problem,
                       notices = outcome.notices](const std::optional<AlertOutcome::EvaluationError> &error) {
        scheduleFinish(rule, {tick, {}, error ? error : problem, {}, notices});
    };
    work.run([&] { writer.write(outcome, done); });
}

void AlertScheduler::scheduleFinish(const EvaluationRun::Rule &rule, AlertOutcome outcome)
{
    m_post([this, rule, outcome = std::move(outcome)] { finish(rule, outcome); });
}

void AlertScheduler::finish(const EvaluationRun::Rule &rule, AlertOutcome outcome)
{
    const bool hasFailed = outcome.error && outcome.error->isError;
    const TimePoint tick = outcome.tick;
    m_caches.metrics.countEvaluation(hasFailed);
    m_caches.shared.unrecorded.protect(*rule.rule, outcome);
    SeriesWriter writer(m_caches.shared, rule.tracked, rule.rule);
    const bool writesAlerts = !hasFailed && writer.writesAlerts();
    if (writesAlerts) {
        writer.adoptAlerts();
        if (const UserText problem = rule.tracked->written()->problem; !problem.isEmpty())
            outcome.warning = withLabel(alertsMetric, problem).toStdString();
    } else {
        rule.onDone();
    }
    if (m_caches.shared.peers)
        m_caches.shared.peers->offer(*rule.rule, outcome, rule.ordered != nullptr);
    rule.tracked->add(rule.rule, std::move(outcome));
    persistResults(rule.tracked);
    if (writesAlerts) {
        const auto done = [onDone = rule.onDone](const auto &) { onDone(); };
        Work(rule.rule->workLabel, done).run([&] { writer.writeAlerts(tick, done); });
    }
    m_caches.metrics.observeLateness(m_caches.time.now().value_or(rule.dueAt) - rule.dueAt);
}

void AlertScheduler::schedulePersist(std::shared_ptr<TrackedRule> rule)
{
    m_post([this, rule = std::move(rule)] {
        SeriesWriter writer(m_caches.shared, rule, rule->rule());
        const bool writesAlerts = writer.writesAlerts();
        if (writesAlerts)
            writer.adoptAlerts();
        persistResults(rule);
        const auto now = m_caches.time.now();
        if (!now || !rule->rule()->rule.isPaused)
            return;
        if (writesAlerts)
            writer.writeAlerts(*now, [](const auto &) {});
        else if (rule->rule()->settings.recording && rule->written() && rule->isHeld() && m_caches.shared.mayWriteSeries())
            writer.write({.tick = *now}, [](const auto &) {}); // its series end
    });
}

void AlertScheduler::persistResults(const std::shared_ptr<TrackedRule> &rule)
{
    EvaluationSharedState &shared = m_caches.shared;
    const auto [config, isReadable] = shared.configs.known(rule->rule()->rule.orgId);
    rule->applyResults(*config);
    const auto now = m_caches.time.now();
    if (shared.isDatabaseAvoided || !now || m_caches.shards.epochOf(rule->shard()) == 0)
        rule->putOff();
    else if (const auto change = rule->findChange(config->version, isReadable, *now))
        shared.unstored.add(rule, *change);
}

} // namespace mdash
