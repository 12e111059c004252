#pragma once

#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/registry.h>

#include <string>

namespace mdash {

/// What evaluation says of itself, also under the names that the field's dashboards ask for. Thread-safe.
class EvaluationMetrics
{
public:
    explicit EvaluationMetrics(prometheus::Registry &registry);

    void countEvaluation(bool hasFailed);
    void countMissed();
    void countFenced() { m_fenced.Increment(); }
    void countRecordFailure() { m_recordFailures.Increment(); }
    /// This node found something else than the one that wrote the state.
    void countDivergence(const std::string &rule) { m_divergence.Add({{"rule", rule}}).Increment(); }
    /// How late an evaluation began.
    void setBehind(double seconds);
    void setShards(int held, qint64 highestEpoch);
    /// @p hash of the rules that the node knows: equal on all nodes.
    void setRules(std::size_t count, quint32 hash);

private:
    prometheus::Counter &m_evaluations, &m_fieldEvaluations, &m_failures, &m_fieldFailures, &m_missed, &m_fieldMissed, &m_fenced;
    prometheus::Counter &m_recordFailures;
    prometheus::Family<prometheus::Counter> &m_divergence;
    prometheus::Gauge &m_behind, &m_fieldBehind, &m_held, &m_epoch, &m_fieldRules, &m_fieldHash;
};

} // namespace mdash
