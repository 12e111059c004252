#include "features/alerting/editing/rulelistservice.h"

#include "base/regexwatch.h"
#include "model/failurereason.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isSoughtRule(const CataloguedRule &listed, const RuleSearch &search)
{
    const AlertRule &rule = listed.rule;
    const auto is = [](const QString &wanted, const QString &given) { return wanted.isEmpty() || wanted == given; };
    const auto isAmong = [](const QString &wanted, const QStringList &given) { return wanted.isEmpty() || given.contains(wanted); };
    const auto hasWord = [&](const QString &word) {
        return rule.title.contains(word, Qt::CaseInsensitive) || rule.group.contains(word, Qt::CaseInsensitive) ||
               rule.folderTitle.contains(word, Qt::CaseInsensitive) || rule.uid == word;
    };
    return is(search.folderUid, rule.folderUid) && is(search.group, rule.group) && is(search.dashboardUid, rule.dashboardUid) &&
           isAmong(search.datasourceUid, listed.sources) && isAmong(search.receiver, listed.receivers) &&
           std::ranges::all_of(search.words, hasWord) && matchesAll(search.matchers, rule.labels);
}

QString listedStateOf(const CataloguedRule &listed, const RuleTally &tally)
{
    if (listed.rule.isPaused)
        return u"paused"_s;
    if (listed.isRecording && tally.health != "error"_L1)
        return u"recording"_s;
    if (tally.firing > 0)
        return u"firing"_s;
    if (!tally.health.isEmpty())
        return tally.health;
    return tally.pending > 0 ? u"pending"_s : u"normal"_s;
}

RuleListEntry listEntryOf(const CataloguedRule &listed, const RuleTally &tally)
{
    const AlertRule &rule = listed.rule;
    return {.uid = rule.uid,
            .title = rule.title,
            .folderUid = rule.folderUid,
            .folderTitle = rule.folderTitle,
            .group = rule.group,
            .intervalSeconds = rule.interval.count(),
            .state = listedStateOf(listed, tally),
            .lastError = listed.problem.isEmpty() ? tally.lastError : listed.problem,
            .labels = rule.labels,
            .firing = tally.firing,
            .pending = tally.pending,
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
            return fail(ErrorCode::InvalidInput, u"state: expected one of %1, got \"%2\""_s.arg(states.join(u", "_s), state));
    }
    const auto edition = m_catalogue.read(m_store, caller.orgId);
    const auto tallies = m_tallies.of(caller.orgId);
    if (!edition || !tallies)
        return tl::unexpected(edition ? tallies.error() : edition.error());
    std::vector<const CataloguedRule *> sought;
    RegexWatch watch;
    for (const auto &each : (*edition)->rules) {
        if (isSoughtRule(*each, search))
            sought.push_back(each.get());
    }
    if (watch.hasFailed())
        return tl::unexpected(watch.result().error());
    const auto seen = m_folders.allowed(caller, std::move(sought), Right::View, [](const CataloguedRule *each) { return &each->rule; });
    if (!seen)
        return tl::unexpected(seen.error());
    RuleListPage found;
    for (const CataloguedRule *each : *seen) {
        RuleTally tally = tallies->value(each->rule.uid);
        tally.lastError = withFailureReason(tally.lastError, tally.errorReason, caller.isServerAdmin);
        const QString state = listedStateOf(*each, tally);
        ++found.totals[state];
        if (!search.states.isEmpty() && !search.states.contains(state))
            continue;
        if (found.total++ >= search.offset && std::ssize(found.rules) < search.limit)
            found.rules.push_back(listEntryOf(*each, tally));
    }
    const auto durations = found.rules.empty() ? QHash<QString, qint64>() : m_durations(caller.orgId);
    for (RuleListEntry &entry : found.rules) {
        if (durations.contains(entry.uid))
            entry.tookMs = durations.value(entry.uid);
    }
    return found;
}

} // namespace mdash
