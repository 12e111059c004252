#pragma once

#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <vector>

#include <chrono>
#include <string>

namespace mdash {

/// Evaluation metrics, also exported under the names that Grafana's dashboards query. Thread-safe.
class EvaluationMetrics
{
public:
    explicit EvaluationMetrics(prometheus::Registry &registry);

    void countEvaluation(bool hasFailed);
    /// Each due evaluation later counts as exactly one of done, failed and skipped.
    void countDue(qint64 count) { m_due.Increment(static_cast<double>(count)); }
    enum class Skip { Overload, StillRunning, NodeLate, OtherNode, Changed, Database };
    void countSkipped(Skip reason, qint64 count = 1);
    void countFenced() { m_fenced.Increment(); }
    void countRecordFailure() { m_recordFailures.Increment(); }
    /// Counts a result that differs from the state that the shard's owner wrote.
    void countDivergence(const std::string &rule) { m_divergence.Add({{"rule", rule}}).Increment(); }
    /// How late an evaluation started.
    void setBehind(double seconds);
    /// How long after its due time an evaluation ended.
    void observeLateness(std::chrono::duration<double> lateness) { m_lateness.Observe(lateness.count()); }
    void setShards(int held, qint64 highestEpoch);
    /// @p hash covers all rules, loaded or not, and should be equal on all nodes.
    void setRules(std::size_t count, quint32 hash);
    /// The memory of unstored state changes, and what was dropped from them since the last call.
    void updateBacklog(qint64 bytes, qint64 droppedTransitions, qint64 droppedAlerts);

private:
    prometheus::Counter &m_evaluations, &m_grafanaEvaluations, &m_failures, &m_grafanaFailures, &m_missed, &m_grafanaMissed, &m_fenced;
    prometheus::Counter &m_recordFailures;
    prometheus::Family<prometheus::Counter> &m_divergence;
    prometheus::Gauge &m_behind, &m_grafanaBehind, &m_held, &m_epoch, &m_grafanaRules, &m_grafanaHash;
    prometheus::Histogram &m_lateness;
    prometheus::Gauge &m_backlog;
    prometheus::Counter &m_droppedTransitions, &m_droppedAlerts;
    prometheus::Counter &m_due;
    std::vector<prometheus::Counter *> m_skipped; // by reason
};

} // namespace mdash
