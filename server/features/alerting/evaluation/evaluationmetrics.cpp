#include "features/alerting/evaluation/evaluationmetrics.h"

namespace mdash {
namespace {

prometheus::Counter &evaluationCounter(prometheus::Registry &registry, const char *name, const char *help)
{
    return prometheus::BuildCounter().Name(name).Help(help).Register(registry).Add({});
}

prometheus::Gauge &evaluationGauge(prometheus::Registry &registry, const char *name, const char *help)
{
    return prometheus::BuildGauge().Name(name).Help(help).Register(registry).Add({});
}

} // namespace

EvaluationMetrics::EvaluationMetrics(prometheus::Registry &registry)
    : m_evaluations(evaluationCounter(registry, "md_alert_evaluations_total", "Alert rule evaluations on this node.")),
      m_grafanaEvaluations(evaluationCounter(registry, "grafana_alerting_rule_evaluations_total", "Alert rule evaluations on this node.")),
      m_failures(evaluationCounter(registry, "md_alert_evaluation_failures_total", "Alert rule evaluations that failed.")),
      m_grafanaFailures(
          evaluationCounter(registry, "grafana_alerting_rule_evaluation_failures_total", "Alert rule evaluations that failed.")),
      m_missed(evaluationCounter(registry, "md_alert_evaluations_missed_total",
                                 "Evaluations skipped because the previous one was still running.")),
      m_grafanaMissed(evaluationCounter(registry, "grafana_alerting_schedule_rule_evaluations_missed_total",
                                        "Evaluations skipped because the previous one was still running.")),
      m_fenced(evaluationCounter(registry, "md_alert_record_fenced_total",
                                 "Rule state writes rejected because another node took over the shard.")),
      m_recordFailures(evaluationCounter(registry, "md_alert_record_failures_total",
                                         "Rule state writes that failed although the database was available.")),
      m_divergence(prometheus::BuildCounter()
                       .Name("md_alert_divergence_total")
                       .Help("Alert state changes that differ from this node's own result for the same evaluation time.")
                       .Register(registry)),
      m_behind(evaluationGauge(registry, "md_alert_behind_seconds", "How far the latest evaluations started behind schedule, in seconds.")),
      m_grafanaBehind(evaluationGauge(registry, "grafana_alerting_scheduler_behind_seconds",
                                      "How far the latest evaluations started behind schedule, in seconds.")),
      m_held(evaluationGauge(registry, "md_alert_shards_held", "Rule shards (of 64) owned by this node.")),
      m_epoch(
          evaluationGauge(registry, "md_alert_shard_epoch", "Highest epoch of this node's shards; increases when a shard changes owner.")),
      m_grafanaRules(evaluationGauge(registry, "grafana_alerting_schedule_alert_rules", "Alert rules loaded on this node.")),
      m_grafanaHash(evaluationGauge(registry, "grafana_alerting_schedule_alert_rules_hash",
                                    "Hash of the loaded alert rules; equal on all nodes that have the same rules.")),
      m_lateness(prometheus::BuildHistogram()
                     .Name("md_alert_lateness_seconds")
                     .Help("Time from when an evaluation was due until it ended, in seconds.")
                     .Register(registry)
                     .Add({}, prometheus::Histogram::BucketBoundaries{0.25, 0.5, 1, 2, 5, 10, 30, 60})),
      m_backlog(evaluationGauge(registry, "md_alert_unstored_bytes", "Memory of alert state changes that are not stored yet.")),
      m_droppedTransitions(
          evaluationCounter(registry, "md_alert_dropped_transitions_total", "Alert state changes dropped before they could be stored.")),
      m_droppedAlerts(
          evaluationCounter(registry, "md_alert_dropped_alerts_total", "Ended alerts dropped before they could be stored and notified.")),
      m_due(evaluationCounter(registry, "md_alert_evaluations_due_total", "Alert rule evaluations that became due on this node."))
{
    auto &skipped = prometheus::BuildCounter()
                        .Name("md_alert_evaluations_skipped_total")
                        .Help("Due evaluations that gave no result, by reason.")
                        .Register(registry);
    for (const char *reason : {"overload", "still_running", "node_late", "other_node", "changed", "database"})
        m_skipped.push_back(&skipped.Add({{"reason", reason}}));
}

void EvaluationMetrics::updateBacklog(qint64 bytes, qint64 droppedTransitions, qint64 droppedAlerts)
{
    m_backlog.Set(static_cast<double>(bytes));
    m_droppedTransitions.Increment(static_cast<double>(droppedTransitions));
    m_droppedAlerts.Increment(static_cast<double>(droppedAlerts));
}

void EvaluationMetrics::countEvaluation(bool hasFailed)
{
    m_evaluations.Increment();
    m_grafanaEvaluations.Increment();
    if (hasFailed) {
        m_failures.Increment();
        m_grafanaFailures.Increment();
    }
}

void EvaluationMetrics::countSkipped(Skip reason, qint64 count)
{
    m_skipped.at(static_cast<std::size_t>(reason))->Increment(static_cast<double>(count));
    if (reason != Skip::Overload && reason != Skip::StillRunning)
        return;
    m_missed.Increment();
    m_grafanaMissed.Increment();
}

void EvaluationMetrics::setBehind(double seconds)
{
    m_behind.Set(seconds);
    m_grafanaBehind.Set(seconds);
}

void EvaluationMetrics::setShards(int held, qint64 highestEpoch)
{
    m_held.Set(held);
    m_epoch.Set(static_cast<double>(highestEpoch));
}

void EvaluationMetrics::setRules(std::size_t count, quint32 hash)
{
    m_grafanaRules.Set(static_cast<double>(count));
    m_grafanaHash.Set(hash);
}

} // namespace mdash
