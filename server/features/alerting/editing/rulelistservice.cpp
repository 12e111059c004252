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

QString listedStateOf(const CataloguedRule &listed, const RuleCounts &ruleCounts)
{
    if (listed.rule.isPaused)
        return u"paused"_s;
    if (listed.isRecording && ruleCounts.health != "error"_L1)
        return u"recording"_s;
    if (ruleCounts.firing > 0)
        return u"firing"_s;
    if (!ruleCounts.health.isEmpty())
        return ruleCounts.health;
    return ruleCounts.pending > 0 ? u"pending"_s : u"normal"_s;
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

} // namespace

Result<RuleListPage> RuleListService::page(const Principal &caller, const RuleSearch &search)
{
    const QStringList states{u"firing"_s, u"pending"_s, u"normal"_s, u"error"_s, u"nodata"_s, u"paused"_s, u"recording"_s};
    for (const QString &state : search.states) {
        if (!states.contains(state))
            return fail(ErrorCode::InvalidInput, withLabel(u"state"_s, userText("validation.notOneOf", u"expected one of %1, got \"%2\""_s,
                                                                                states.join(u", "_s), state)));
    }
    const auto snapshot = TRY(m_catalogue.read(m_store, caller.orgId));
    const auto counts = TRY(m_counts.of(caller.orgId));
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
    RuleListPage found;
    for (const CataloguedRule *each : seen) {
        RuleCounts ruleCounts = counts.value(each->rule.uid);
        ruleCounts.lastError = withFailureReason(ruleCounts.lastError, ruleCounts.errorReason, caller.isServerAdmin);
        const QString state = listedStateOf(*each, ruleCounts);
        ++found.totals[state];
        if (!search.states.isEmpty() && !search.states.contains(state))
            continue;
        if (found.total++ >= search.offset && std::ssize(found.rules) < search.limit)
            found.rules.push_back(listEntryOf(*each, ruleCounts));
    }
    const auto durations = found.rules.empty() ? QHash<QString, qint64>() : m_durations(caller.orgId);
    QStringList uids;
    std::ranges::transform(found.rules, std::back_inserter(uids), &RuleListEntry::uid);
    const auto evaluated = TRY(m_counts.evaluated(caller.orgId, uids));
    for (RuleListEntry &entry : found.rules) {
        entry.notEvaluated = !evaluated.contains(entry.uid);
        if (durations.contains(entry.uid))
            entry.tookMs = durations.value(entry.uid);
    }
    return found;
}

} // namespace mdash
