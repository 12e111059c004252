#include "features/alerting/editing/rulelistservice.h"

#include "base/commontexts.h"
#include "base/regexbudget.h"
#include "base/try.h"
#include "model/failurereason.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool matchesRuleSearch(const CataloguedRule &listed, const RuleSearch &search)
{
    const AlertRule &rule = listed.rule;
    const auto is = [](const QString &wanted, const QString &given) { return wanted.isEmpty() || wanted == given; };
    const auto isOneOf = [](const QString &wanted, const QStringList &given) { return wanted.isEmpty() || given.contains(wanted); };
    const auto hasWord = [&](const QString &word) {
        return rule.title.contains(word, Qt::CaseInsensitive) || rule.group.contains(word, Qt::CaseInsensitive) ||
               rule.folderTitle.contains(word, Qt::CaseInsensitive) || rule.uid == word;
    };
    return is(search.folderUid, rule.folderUid) && is(search.group, rule.group) && is(search.dashboardUid, rule.dashboardUid) &&
           isOneOf(search.datasourceUid, listed.sources) && isOneOf(search.receiver, listed.receivers) &&
           std::ranges::all_of(search.words, hasWord) && matchesAll(search.matchers, rule.labels);
}

QString assumedStateOf(const CataloguedRule &listed, const RuleCounts &ruleCounts)
{
    if (listed.rule.isPaused)
        return u"paused"_s;
    if (ruleCounts.isLate && ruleCounts.firing + ruleCounts.pending == 0 && ruleCounts.health.isEmpty())
        return u"late"_s;
    if (listed.isRecording && ruleCounts.health != "error"_L1)
        return u"recording"_s;
    if (ruleCounts.firing > 0)
        return u"firing"_s;
    if (!ruleCounts.health.isEmpty())
        return ruleCounts.health;
    return ruleCounts.pending > 0 ? u"pending"_s : u"normal"_s;
}

/// Before the first evaluation, the states normal and recording would only be assumed.
QString listedStateOf(const CataloguedRule &listed, const RuleCounts &ruleCounts)
{
    const QString state = assumedStateOf(listed, ruleCounts);
    return !listed.isEvaluated && (state == "normal"_L1 || state == "recording"_L1) ? u"unknown"_s : state;
}

RuleListEntry listEntryOf(const CataloguedRule &listed, const RuleCounts &ruleCounts)
{
    const AlertRule &rule = listed.rule;
    return {.uid = rule.uid,
            .title = rule.title,
            .folderUid = rule.folderUid,
            .folderTitle = rule.folderTitle,
            .group = rule.group,
            .intervalSeconds = rule.interval.count(),
            .state = listedStateOf(listed, ruleCounts),
            .lastError = listed.problem.isEmpty() ? ruleCounts.lastError : listed.problem,
            .labels = rule.labels,
            .firing = ruleCounts.firing,
            .pending = ruleCounts.pending,
            .provenance = rule.provenance,
            .dashboardUid = rule.dashboardUid,
            .panelId = rule.panelId,
            .receivers = listed.receivers};
}

const UnknownMetricsStore::Finding *findingOfRule(const UnknownMetricsStore::Findings &all, const AlertRule &rule)
{
    const auto found = all.find(rule.id);
    return found != all.end() && found->second.ruleVersion == rule.version ? &found->second : nullptr;
}

} // namespace

Result<std::vector<UnknownMetric>> RuleListService::unknownMetricsOf(const AlertRule &rule)
{
    const auto all = TRY(m_counts.unknownMetrics(rule.orgId, rule.id));
    const UnknownMetricsStore::Finding *finding = findingOfRule(all, rule);
    return finding ? finding->metrics() : std::vector<UnknownMetric>();
}

Result<void> RuleListService::markEvaluated(OrgId orgId, std::vector<const CataloguedRule *> rules)
{
    std::erase_if(rules, [](const CataloguedRule *each) { return each->isEvaluated.load(); });
    if (rules.empty())
        return {};
    QStringList uids;
    std::ranges::transform(rules, std::back_inserter(uids), [](const CataloguedRule *each) { return each->rule.uid; });
    const auto evaluated = TRY(m_counts.evaluated(orgId, uids));
    for (const CataloguedRule *each : rules) {
        if (evaluated.contains(each->rule.uid))
            each->isEvaluated = true;
    }
    return {};
}

Result<RuleListPage> RuleListService::page(const Principal &caller, const RuleSearch &search)
{
    const QStringList states{u"firing"_s, u"pending"_s,   u"normal"_s,  u"error"_s, u"nodata"_s,
                             u"paused"_s, u"recording"_s, u"unknown"_s, u"late"_s};
    for (const QString &state : search.states) {
        if (!states.contains(state))
            return fail(ErrorCode::InvalidInput, withLabel(u"state"_s, userText("validation.notOneOf", u"expected one of %1, got \"%2\""_s,
                                                                                states.join(u", "_s), state)));
    }
    const auto snapshot = TRY(m_catalogue.read(m_store, caller.orgId));
    std::vector<const CataloguedRule *> searched;
    RegexBudget watch;
    for (const auto &each : snapshot->rules) {
        if (matchesRuleSearch(*each, search))
            searched.push_back(each.get());
    }
    if (watch.hasFailed())
        return tl::unexpected(watch.result().error());
    const auto seen =
        TRY(m_folders.allowed(caller, std::move(searched), Right::View, [](const CataloguedRule *each) { return &each->rule; }));
    TRY(markEvaluated(caller.orgId, seen));
    const auto counts = TRY(m_counts.of(caller.orgId));
    const auto progress = TRY(m_counts.progress());
    const auto unknown = TRY(m_counts.unknownMetrics(caller.orgId));
    RuleListPage found;
    for (const CataloguedRule *each : seen) {
        const UnknownMetricsStore::Finding *finding = findingOfRule(unknown, each->rule);
        found.withUnknownMetrics += finding ? 1 : 0;
        if (search.hasUnknownMetrics && !finding)
            continue;
        RuleCounts ruleCounts = counts.value(each->rule.uid);
        const EvaluationSchedule &schedule = each->schedule;
        const auto known = progress.of(caller.orgId, each->rule.uid, schedule.shard, each->sources);
        ruleCounts.isLate =
            each->isEvaluated && !each->rule.isPaused &&
            known.isLate(schedule.after(std::max(known.evaluatedTo, each->rule.updatedAt)), schedule.interval, progress.now());
        const QString state = listedStateOf(*each, ruleCounts);
        ++found.totals[state];
        if (!search.states.isEmpty() && !search.states.contains(state))
            continue;
        if (found.total++ < search.offset || std::ssize(found.rules) >= search.limit)
            continue;
        ruleCounts.lastError = withFailureReason(ruleCounts.lastError, ruleCounts.errorReason, caller.isServerAdmin);
        if (ruleCounts.isLate && ruleCounts.health != "error"_L1)
            ruleCounts.lastError = known.explanation();
        found.rules.push_back(listEntryOf(*each, ruleCounts));
        found.rules.back().notEvaluated = !each->isEvaluated;
        if (finding)
            found.rules.back().unknownMetrics = finding->metrics();
    }
    QStringList uids;
    std::ranges::transform(found.rules, std::back_inserter(uids), &RuleListEntry::uid);
    const auto durations = m_durations(caller.orgId, uids);
    for (RuleListEntry &entry : found.rules) {
        if (durations.contains(entry.uid))
            entry.tookMs = durations.value(entry.uid);
    }
    return found;
}

} // namespace mdash
