#include "features/alerting/evaluation/ownprogress.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr qsizetype mostNamedRules = 10;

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
        if (activity.unstored && m_unstored.size() < maxEntries)
            m_unstored.push_back(*activity.unstored);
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
        if (m_sources.empty() && m_unstored.empty() && !m_isAnyBehind)
            return {};
        EvaluationReport report{epochMillisOf(m_othersTo), {}, std::move(m_unstored)};
        for (const auto &[key, source] : m_sources) {
            if (report.sources.size() < maxEntries)
                report.sources.push_back(source);
            else
                report.othersEvaluatedTo = std::min(report.othersEvaluatedTo, source.evaluatedTo);
        }
        return report;
    }

private:
    static constexpr std::size_t maxEntries = 200; // of each list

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
    std::vector<UnstoredRule> m_unstored;
};

} // namespace

EvaluationReport evaluationReportOf(const RuleRegistry::Rules &rules, TimePoint now)
{
    ReportBuilder builder(now);
    for (const auto &rule : rules)
        builder.add(*rule);
    return builder.take();
}

void warnOfUnstoredRules(const EvaluationReport &report, OwnFindings &warnings, const QString &node)
{
    QStringList names;
    for (const UnstoredRule &rule : report.unstored) {
        if (names.size() <= mostNamedRules)
            names.append(names.size() == mostNamedRules ? u"…"_s : u"%1 [%2]: %3"_s.arg(rule.title, rule.uid, rule.cause));
    }
    warnings.set({.kind = u"alert-states-unstored"_s,
                  .level = FindingLevel::Red,
                  .key = node,
                  .text = userText("cluster.statesUnstored", u"These rules notify nobody, because their states cannot be stored: %1."_s,
                                   names.join(u"; "_s)),
                  .advice = userText("cluster.statesUnstoredAdvice",
                                     u"End the transaction that holds their rows, or read the database's reason in the node's log."_s)},
                 !names.isEmpty());
}

} // namespace mdash
