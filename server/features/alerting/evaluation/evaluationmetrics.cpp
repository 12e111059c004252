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
    : m_evaluations(evaluationCounter(registry, "md_alert_evaluations_total", "Evaluations of alert rules by this node.")),
      m_fieldEvaluations(
          evaluationCounter(registry, "grafana_alerting_rule_evaluations_total", "Evaluations of alert rules by this node.")),
      m_failures(evaluationCounter(registry, "md_alert_evaluation_failures_total", "Evaluations that ended with an error.")),
      m_fieldFailures(
          evaluationCounter(registry, "grafana_alerting_rule_evaluation_failures_total", "Evaluations that ended with an error.")),
      m_missed(evaluationCounter(registry, "md_alert_evaluations_missed_total",
                                 "Evaluations that did not begin, since the one before was not over.")),
      m_fieldMissed(evaluationCounter(registry, "grafana_alerting_schedule_rule_evaluations_missed_total",
                                      "Evaluations that did not begin, since the one before was not over.")),
      m_fenced(evaluationCounter(registry, "md_alert_record_fenced_total",
                                 "States of rules that were not written, since another node had gone on.")),
      m_recordFailures(evaluationCounter(registry, "md_alert_record_failures_total",
                                         "States of rules that could not be stored although the database was available.")),
      m_divergence(prometheus::BuildCounter()
                       .Name("md_alert_divergence_total")
                       .Help("Changes of alerts that this node's own evaluation at the same instant does not confirm.")
                       .Register(registry)),
      m_behind(evaluationGauge(registry, "md_alert_behind_seconds", "How late the last evaluations began.")),
      m_fieldBehind(evaluationGauge(registry, "grafana_alerting_scheduler_behind_seconds", "How late the last evaluations began.")),
      m_held(evaluationGauge(registry, "md_alert_shards_held", "Shards of rules, of 64, whose state this node writes.")),
      m_epoch(evaluationGauge(registry, "md_alert_shard_epoch", "The highest epoch of them; it grows when a shard changes hands.")),
      m_fieldRules(evaluationGauge(registry, "grafana_alerting_schedule_alert_rules", "Alert rules that this node knows.")),
      m_fieldHash(evaluationGauge(registry, "grafana_alerting_schedule_alert_rules_hash",
                                  "Hash of them, equal on all nodes that know the same rules."))
{}

void EvaluationMetrics::countEvaluation(bool hasFailed)
{
    m_evaluations.Increment();
    m_fieldEvaluations.Increment();
    if (hasFailed) {
        m_failures.Increment();
        m_fieldFailures.Increment();
    }
}

void EvaluationMetrics::countMissed()
{
    m_missed.Increment();
    m_fieldMissed.Increment();
}

void EvaluationMetrics::setBehind(double seconds)
{
    m_behind.Set(seconds);
    m_fieldBehind.Set(seconds);
}

void EvaluationMetrics::setShards(int held, qint64 highestEpoch)
{
    m_held.Set(held);
    m_epoch.Set(static_cast<double>(highestEpoch));
}

void EvaluationMetrics::setRules(std::size_t count, quint32 hash)
{
    m_fieldRules.Set(static_cast<double>(count));
    m_fieldHash.Set(hash);
}

} // namespace mdash
