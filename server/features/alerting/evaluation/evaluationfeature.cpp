#include "features/alerting/evaluation/evaluationfeature.h"

#include "api/codec/describedjson.h"
#include "features/alerting/evaluation/evaluators.h"
#include "features/alerting/evaluation/ownprogress.h"
#include "features/alerting/integrations/integrationsfeature.h"
#include "features/alerting/states/evaluationprogress.h"
#include "features/alerting/templates/templateprint.h"
#include "platform/cluster/eventbus.h"
#include "platform/cluster/lossprediction.h"
#include "platform/config/alertingswitches.h"
#include "platform/feature/registeredmetrics.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

const QString alertingSection = u"unified_alerting"_s;

EvaluationOptions evaluationOptions(const Settings &settings)
{
    EvaluationOptions options;
    const AlertingSwitches switches = AlertingSwitches::of(settings);
    options.executes = switches.executes;
    options.isOnlyForPanels = switches.isOnlyForPanels;
    options.mode = evaluationModeOf(settings);
    options.limits.timeout = settings.duration(alertingSection, u"evaluation_timeout"_s);
    options.minInterval = std::chrono::duration_cast<std::chrono::seconds>(settings.duration(alertingSection, u"min_interval"_s));
    options.limits.attempts = static_cast<int>(settings.integer(alertingSection, u"max_attempts"_s));
    options.recordingTarget = settings.text(u"recording_rules"_s, u"default_datasource_uid"_s).toStdString();
    options.hasOverloadAlerts = settings.boolean(alertingSection, u"overload_alerts"_s);
    constexpr int unlimitedPlaces = 1'024;
    const auto connections = static_cast<int>(settings.integer(u"dataproxy"_s, u"max_conns_per_host"_s));
    options.limits.places = connections > 0 ? connections : unlimitedPlaces;
    return options;
}

void warnOfOverload(AlertEvaluation &evaluation, OwnFindings &warnings)
{
    QStringList names;
    for (const SourceProgress &source : evaluation.report().sources) {
        if (source.overloaded > 0)
            names.append(QString::fromStdString(evaluation.nameOf(source)));
    }
    warnings.set({.kind = u"alert-source-overloaded"_s,
                  .level = FindingLevel::Red,
                  .text = userText("cluster.sourceOverloaded", u"Alert rules are late, because these data sources cannot keep up: %1."_s,
                                   names.join(u", "_s)),
                  .advice = overloadAdvice()},
                 !names.isEmpty());
}

} // namespace

EvaluationMode evaluationModeOf(const Settings &settings)
{
    const QString mode = settings.text(alertingSection, u"evaluation_mode"_s);
    if (mode == "single"_L1 || settings.boolean(alertingSection, u"ha_single_node_evaluation"_s))
        return EvaluationMode::Single;
    return mode == "shard"_L1 ? EvaluationMode::Shard : EvaluationMode::All;
}

QString evaluationModeName(EvaluationMode mode)
{
    return mode == EvaluationMode::All ? u"all"_s : mode == EvaluationMode::Shard ? u"shard"_s : u"single"_s;
}

EvaluationNode::EvaluationNode(NodeBase &node, Dependencies deps)
    : m_node(node), m_keys(deps.get<SecretsNode>().keys), m_sourceSettings(deps.get<DataSourcesNode>().settings),
      m_queries(deps.get<QueriesNode>()), m_shards(deps.get<NodesNode>().shards), m_isEnabled(AlertingSwitches::of(*node.settings).isOn),
      m_options(evaluationOptions(*node.settings)),
      m_skippedOnCopy(registeredCounter(*node.registry, "md_outage_evaluations_skipped_total", "Evaluations that outage mode has skipped."))
{
    peers.sharesShards = m_options.mode != EvaluationMode::All;
    deps.get<IntegrationsNode>().setFiringCheck([this](const AlertInstance &alert) {
        std::shared_ptr<TrackedRule> rule;
        withEvaluation([&](AlertEvaluation &running) { rule = running.rules().find(alert.orgId, alert.ruleUid); });
        return rule && rule->isStillFiring(alert.labelsHash);
    });
}

std::vector<PeriodicJob> EvaluationNode::jobs(NodeBase &)
{
    return {guardedJob(u"alert-states"_s, 5min, [](Database &database) { return AlertStatesStore(database).removeOld(Jobs::batchRows); })};
}

void EvaluationNode::withEvaluation(const std::function<void(AlertEvaluation &)> &job)
{
    const std::lock_guard lock(m_mutex);
    if (m_evaluation)
        job(*m_evaluation);
}

QHash<QString, qint64> EvaluationNode::durations(OrgId orgId, const QStringList &uids)
{
    QHash<QString, qint64> all;
    withEvaluation([&](AlertEvaluation &running) {
        for (const QString &uid : uids) {
            const auto tracked = running.rules().find(orgId, uid);
            if (tracked && !tracked->rule()->rule.isPaused && tracked->durationMs() >= 0)
                all.insert(uid, tracked->durationMs());
        }
    });
    return all;
}

void EvaluationNode::follow(EventBus &bus)
{
    bus.subscribe(u"node"_s, [this](const ReceivedEvent &) { withEvaluation([](AlertEvaluation &running) { running.wake(); }); });
    bus.subscribe(u"folder"_s, [this](const ReceivedEvent &) { withEvaluation([](AlertEvaluation &running) { running.reloadRules(); }); });
    bus.subscribe(u"datasource"_s, [this](const ReceivedEvent &) { forget(); });
}

void EvaluationNode::report(JsonWriter &heartbeat) const
{
    const std::lock_guard lock(m_mutex);
    heartbeat.member(notifiesField, m_isEnabled);
    heartbeat.member(evaluatesField, m_isEnabled && m_options.executes && !(m_evaluation && m_evaluation->isStandingBack()));
    if (m_options.isOnlyForPanels)
        heartbeat.member(onlyPanelAlertsField, true);
    if (const auto report = m_evaluation ? m_evaluation->report() : EvaluationReport(); report.othersEvaluatedTo > 0)
        heartbeat.rawMember("evaluation", jsonOf(report));
}

Result<void> EvaluationNode::start()
{
    if (!m_isEnabled)
        return {};
    const bool isOnCopy = m_node.outage.isOnCopy();
    auto running = std::make_unique<AlertEvaluation>(
        m_options, EvaluationEnvironment{
                       m_node.database, m_node.leases->owner(), m_node.boot, [this] { return m_node.health.state() == NodeState::Ready; },
                       [this](const Executor &executor) { return m_queries.backendsOn(executor); }, m_keys, m_sourceSettings,
                       *m_node.registry, m_queries.egress(), m_recorded, isOnCopy ? &m_node.outage : nullptr, &peers, m_node.outage.work});
    const std::lock_guard lock(m_mutex);
    m_evaluation = std::move(running);
    return {};
}

void EvaluationNode::stop()
{
    std::unique_ptr<AlertEvaluation> ending;
    {
        const std::lock_guard lock(m_mutex);
        ending = std::move(m_evaluation);
    }
    ending.reset();
    m_shards = 0;
}

void EvaluationNode::forget()
{
    withEvaluation([](AlertEvaluation &running) { running.forget(); });
}

void EvaluationNode::tick()
{
    withEvaluation([this](AlertEvaluation &running) {
        m_shards = running.shardsHeld();
        warnOfOverload(running, m_node.warnings);
        warnOfUnstoredRules(running.report(), m_node.warnings, m_node.name());
        if (running.takeForeignChanges())
            m_node.hasStaleCaches = true;
    });
    if (!m_node.outage.isOnCopy())
        m_skippedOnCopy.Increment(static_cast<double>(peers.skippedOnCopy.exchange(0)));
}

EvaluationWorker::EvaluationWorker(WorkerBase &worker)
    : store(worker.database), routes(store, evaluationModeName(evaluationModeOf(*worker.node.settings)))
{}

} // namespace mdash
