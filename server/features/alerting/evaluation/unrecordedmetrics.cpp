#include "features/alerting/evaluation/unrecordedmetrics.h"

#include "base/try.h"
#include "features/alerting/rules/alertrulesstore.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// Ignores labels and data sources, because a recording rule may write through another data source than the one that is read.
bool mayReadMetric(const PreparedRule &rule, const std::string &metric)
{
    const auto selectsByPattern = [](const AlertQuery &query) { return query.model.find("__name__") != std::string::npos; };
    return rule.selected.names.contains(metric) || (rule.selected.hasUnnamed && std::ranges::any_of(rule.rule.data, selectsByPattern));
}

/// How long before the evaluation time its queries end.
Millis queryLagOf(const PreparedRule &rule)
{
    Millis lag{0};
    for (const PreparedRule::Query &each : rule.queries)
        lag = std::max<Millis>(lag, -each.query.range.to.time_since_epoch());
    return lag;
}

} // namespace

Result<UnrecordedMetrics::Recorders> UnrecordedMetrics::readRecorders(Database &database, OrgId orgId, const BeforePage &beforePage)
{
    Recorders recorders;
    const auto read = [&](std::vector<AlertRule> rules) {
        for (AlertRule &rule : rules) {
            if (const auto recording = settingsOf(rule).value_or(RuleSettings()).recording)
                recorders.push_back({recording->metric, std::make_shared<const PreparedRule>(std::move(rule))});
        }
        return beforePage();
    };
    TRY(AlertRulesStore(database).forEachPage(orgId, {}, read));
    return recorders;
}

UnrecordedMetrics::Gaps UnrecordedMetrics::gapsOf(const Recorders &recorders, const QStringList &failing)
{
    Gaps gaps;
    std::vector<Gaps::const_iterator> toFollow;
    const auto add = [&](const Recorder &recorder, Millis ofInput) {
        const Gap gap{ofInput + queryLagOf(*recorder.rule) + 2 * recorder.rule->schedule.interval}; // a rate needs two samples
        if (const auto [added, isNew] = gaps.emplace(recorder.metric, gap); isNew)
            toFollow.emplace_back(added);
    };
    for (const Recorder &recorder : recorders) {
        if (failing.contains(recorder.rule->rule.uid))
            add(recorder, Millis(0));
    }
    while (!toFollow.empty()) {
        const auto input = toFollow.back();
        toFollow.pop_back();
        for (const Recorder &recorder : recorders) {
            if (mayReadMetric(*recorder.rule, input->first))
                add(recorder, input->second.timeToFill);
        }
    }
    return gaps;
}

Result<void> UnrecordedMetrics::update(Database &database, TimePoint now, qint64 rulesChange, const BeforePage &beforePage)
{
    if (std::chrono::abs(now - m_updatedAt) < std::chrono::seconds(5))
        return {};
    std::map<OrgId, QStringList> failing;
    TRY(database.forEach(u"SELECT org_id, rule_uid FROM alert_instance WHERE org_id IN (SELECT DISTINCT org_id FROM alert_instance)"
                         " AND state = 'Error' AND reason = ? ORDER BY rule_uid"_s, // the subquery lets it use the index
                         {QString::fromLatin1(notRecordedReason)},
                         [&](const Row &row) { failing[OrgId{row.integer(0)}].append(row.text(1)); }));
    m_updatedAt = now;
    if (failing == m_failing && rulesChange == m_rulesChange)
        return {};
    std::map<OrgId, Gaps> gaps;
    for (const auto &[orgId, uids] : failing) {
        const Recorders recorders = TRY(readRecorders(database, orgId, beforePage));
        gaps[orgId] = gapsOf(recorders, uids);
    }
    m_failing = std::move(failing);
    m_rulesChange = rulesChange;
    const std::lock_guard lock(m_mutex);
    for (const auto &[orgId, earlier] : m_gaps) {
        for (const auto &[metric, gap] : earlier) {
            if (gap.recoveredAt > now - gap.timeToFill - std::chrono::hours(24))
                gaps[orgId].emplace(metric, Gap{gap.timeToFill, std::min(gap.recoveredAt, now)});
        }
    }
    m_gaps.swap(gaps);
    return {};
}

void UnrecordedMetrics::protect(const PreparedRule &rule, AlertOutcome &outcome) const
{
    const std::lock_guard lock(m_mutex);
    const auto gaps = m_gaps.find(rule.rule.orgId);
    if (gaps == m_gaps.end() || rule.settings.recording)
        return;
    const TimePoint readTo = outcome.tick - queryLagOf(rule);
    for (const auto &[metric, gap] : gaps->second) {
        if (readTo - gap.timeToFill >= gap.recoveredAt || !mayReadMetric(rule, metric))
            continue;
        outcome.keepsAlerts = true;
        outcome.notices = userText("evaluation.unrecordedMetric",
                                   u"Its alerts are not resolved, because %1 has a gap: a recording rule was not evaluated"_s, metric);
        return;
    }
}

} // namespace mdash
