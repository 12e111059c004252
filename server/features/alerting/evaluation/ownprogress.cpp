#include "features/alerting/evaluation/ownprogress.h"

namespace mdash {

namespace {

class ReportBuilder
{
public:
    explicit ReportBuilder(TimePoint now) : m_now(now), m_othersTo(now) {}

    void add(const TrackedRule &tracked)
    {
        constexpr Millis noticeable{15'000};
        const TimePoint recordedTo = tracked.settledTo();
        if (!tracked.isHeld() || recordedTo == TimePoint::max())
            return;
        const TrackedRule::Activity activity = tracked.activity();
        const bool isBehind = recordedTo < m_now - noticeable;
        m_isAnyBehind = m_isAnyBehind || isBehind;
        if (!activity.incompleteSource.empty())
            ++entryOf({tracked.rule()->rule.orgId, activity.incompleteSource}).incomplete;
        // A slow query ends by its timeout, and makes no other rule late.
        const bool isQuerying = activity.isRunning && !activity.isWaiting;
        if (activity.isOverloaded || (isBehind && !isQuerying))
            addDelayed(tracked, recordedTo, activity.isOverloaded);
        else if (!isBehind)
            m_othersTo = std::min(m_othersTo, recordedTo);
    }

    EvaluationReport take()
    {
        constexpr std::size_t maxSources = 200;
        if (m_sources.empty() && !m_isAnyBehind)
            return {};
        EvaluationReport report{epochMillisOf(m_othersTo)};
        for (const auto &[key, source] : m_sources) {
            if (report.sources.size() < maxSources)
                report.sources.push_back(source);
            else
                report.othersEvaluatedTo = std::min(report.othersEvaluatedTo, source.evaluatedTo);
        }
        return report;
    }

private:
    SourceProgress &entryOf(const AlertSource &source)
    {
        return m_sources.try_emplace(source, SourceProgress{source.first.value, source.second, epochMillisOf(m_now)}).first->second;
    }

    void addDelayed(const TrackedRule &tracked, TimePoint recordedTo, bool isOverloaded)
    {
        const PreparedRulePtr rule = tracked.rule();
        const std::string slowest = tracked.slowestSource();
        std::string all;
        for (const std::string &uid : rule->sourceUids())
            all += (all.empty() ? "" : "\n") + uid;
        SourceProgress &sources = entryOf({rule->rule.orgId, all});
        sources.evaluatedTo = std::min(sources.evaluatedTo, epochMillisOf(recordedTo));
        if (isOverloaded && !slowest.empty())
            ++entryOf({rule->rule.orgId, slowest}).overloaded;
    }

    const TimePoint m_now;
    TimePoint m_othersTo;
    bool m_isAnyBehind = false;
    std::map<AlertSource, SourceProgress> m_sources;
};

} // namespace

EvaluationReport evaluationReportOf(const RuleRegistry::Rules &rules, TimePoint now)
{
    ReportBuilder builder(now);
    for (const auto &rule : rules)
        builder.add(*rule);
    return builder.take();
}

} // namespace mdash
