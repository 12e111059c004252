#pragma once

#include "features/alerting/evaluation/evaluationcontext.h"
#include "features/alerting/evaluation/trackedrule.h"
#include "platform/net/egress.h"

namespace mdash {

/// Writes the series of one rule to a data source: the results of a recording rule, or `ALERTS`. Create it on the thread of the context.
class SeriesWriter
{
public:
    /// Called once on an evaluation thread, with the error if the write failed.
    using Done = std::function<void(std::optional<AlertOutcome::EvaluationError>)>;

    using OnWritten = std::function<void(const Result<EgressResponse> &, const std::string &url)>;

    SeriesWriter(EvaluationSharedState &shared, std::shared_ptr<TrackedRule> tracked, PreparedRulePtr rule);

    /// Writes the samples of @p outcome, and a stale marker for each series of the previous write that has ended.
    void write(const AlertOutcome &outcome, Done done);
    /// Gives a slow replica its own result.
    void writeLate(const ServerOutcome &late);
    /// Then each replica gets its own result.
    [[nodiscard]] bool writesToItsSource() const { return m_rule->sourceUids() == std::set{m_targetUid}; }

    /// The evaluation times before @p tick at which another node, or this one before a restart, may have made the last write.
    [[nodiscard]] std::set<TimePoint> ticksWrittenElsewhere(TimePoint tick) const;
    /// Evaluates the recording rule at the past time @p tick, and counts the result as written. Calls @p done on an evaluation thread.
    void adoptRecorded(TimePoint tick, std::function<void()> done);

    /// True on the owner of a Prometheus alerting rule whose data source has the option, except in shadow mode.
    [[nodiscard]] bool writesAlerts();
    /// Counts the rule's current alerts as written, because another node may have written them. Call it before the state changes.
    void adoptAlerts();
    /// Writes the rule's current alerts.
    void writeAlerts(TimePoint tick, Done done);

private:
    struct Write
    {
        EgressRequest request;
        std::string alternativeUrl;
        std::size_t replica = 0;
    };
    void send(const std::vector<Write> &writes, const OnWritten &done);
    [[nodiscard]] Result<std::vector<Write>> writesOf(const AlertOutcome &outcome, const std::vector<std::string> &ended) const;
    [[nodiscard]] bool isInShadowMode();

    EvaluationSharedState &m_shared;
    const std::shared_ptr<TrackedRule> m_tracked;
    const PreparedRulePtr m_rule;
    const std::string m_targetUid;
};

/// The UID of the data source that gets the series of @p rule.
[[nodiscard]] std::string writeTargetOf(const PreparedRule &rule, const std::string &defaultUid);

} // namespace mdash
