#pragma once

#include "features/alerting/evaluation/preparedrule.h"
#include "platform/work/knowncrashes.h"

#include <map>
#include <mutex>

namespace mdash {

/// The metrics whose recording rules are not evaluated. A rule that read one would see its series end, and resolve its alerts. Thread-safe.
class UnrecordedMetrics
{
public:
    /// Call when @p rule was not evaluated at @p tick.
    void noteFailure(const PreparedRule &rule, TimePoint tick)
    {
        if (!rule.settings.recording || !allow(rule, tick)) // rules that read each other's metrics must not wait for each other for ever
            return;
        const std::lock_guard lock(m_mutex);
        extend({rule.rule.orgId.value, rule.settings.recording->metric}, tick + 2 * rule.schedule.interval, rule.schedule.interval);
    }

    /// Fails if @p rule reads such a metric. Its own metric then becomes one too.
    [[nodiscard]] Result<void> allow(const PreparedRule &rule, TimePoint now)
    {
        using namespace Qt::Literals::StringLiterals;
        const std::lock_guard lock(m_mutex);
        noteRefusals(now);
        const auto &recording = rule.settings.recording;
        for (const std::string &metric : rule.selected.names) {
            const auto gap = m_gaps.find({rule.rule.orgId.value, metric});
            if (gap == m_gaps.end() || now >= (recording ? gap->second.endsAt : gap->second.filledAt))
                continue;
            if (recording)
                extend({rule.rule.orgId.value, recording->metric}, gap->second.endsAt,
                       gap->second.filledAt - gap->second.endsAt + rule.schedule.interval);
            return fail(ErrorCode::Unavailable,
                        userText("evaluation.unrecordedMetric", u"It reads %1, whose recording rule is not evaluated"_s, metric));
        }
        return {};
    }

private:
    using Metric = std::pair<qint64, std::string>; // organisation and name
    struct Gap
    {
        TimePoint endsAt; // recording rules go on
        TimePoint filledAt; // they have had time to write, so alert rules go on too
    };

    void extend(const Metric &metric, TimePoint endsAt, Millis timeToFill)
    {
        if (Gap &gap = m_gaps[metric]; endsAt > gap.endsAt)
            gap = {endsAt, std::max(gap.filledAt, endsAt + timeToFill)};
    }

    /// The refused rule may belong to another node, or not have been due since this one started.
    void noteRefusals(TimePoint now)
    {
        for (const auto &[work, crashIds, until] : KnownCrashes::ofProcess().refusals()) {
            if (work.kind == WorkKind::Rule && !work.variant.empty())
                extend({work.orgId, work.variant}, now + Millis(1), std::chrono::minutes(1));
        }
    }

    std::mutex m_mutex; // guards m_gaps
    std::map<Metric, Gap> m_gaps;
};

} // namespace mdash
