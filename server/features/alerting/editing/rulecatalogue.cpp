#include "features/alerting/editing/rulecatalogue.h"

#include "base/computation.h"
#include "base/try.h"
#include "features/alerting/routing/originbranches.h"
#include "features/alerting/rules/alertname.h"
#include "features/alerting/rules/rulereceivers.h"
#include "features/alerting/rules/rulerows.h"

#include <algorithm>
#include <unordered_set>

namespace mdash {
namespace {

bool isListedBefore(const std::shared_ptr<const CataloguedRule> &first, const std::shared_ptr<const CataloguedRule> &second)
{
    const AlertRule &a = first->rule, &b = second->rule;
    if (const int order = a.folderTitle.compare(b.folderTitle, Qt::CaseInsensitive); order != 0)
        return order < 0;
    return std::tie(a.folderUid, a.group, a.groupIndex, a.id) < std::tie(b.folderUid, b.group, b.groupIndex, b.id);
}

/// A concurrent write gets a number above @p change, so the next snapshot reads it again.
Result<RuleCatalogue::Snapshot> snapshotAfter(const RuleCatalogue::Snapshot &known, AlertRulesStore &store, OrgId orgId, qint64 change)
{
    RuleCatalogue::Snapshot next{change, {}};
    TRY(store.forEachPage(orgId, {.changedAfter = known.change}, [&](std::vector<AlertRule> rules) {
        for (AlertRule &rule : rules)
            next.rules.push_back(
                std::make_shared<const CataloguedRule>(std::move(rule), next.rules.empty() ? nullptr : next.rules.back().get()));
        return Result<void>();
    }));
    const auto changed = std::ssize(next.rules);
    const auto ids = TRY(store.ids(orgId));
    std::unordered_set<qint64> unchanged(ids.begin(), ids.end());
    for (const auto &each : next.rules)
        unchanged.erase(each->rule.id);
    std::ranges::sort(next.rules, isListedBefore);
    std::ranges::copy_if(known.rules, std::back_inserter(next.rules), [&](const auto &each) { return unchanged.contains(each->rule.id); });
    std::inplace_merge(next.rules.begin(), next.rules.begin() + changed, next.rules.end(), isListedBefore);
    return next;
}

} // namespace

CataloguedRule::CataloguedRule(AlertRule whole, const CataloguedRule *previous)
    : rule(std::move(whole)), receivers(ownReceiversOf(rule)), alertName(alertNameOfRule(rule)), isRecording(isRecordingRule(rule)),
      problem(problemOfPanelAlert(rule))
{
    for (const AlertQuery &query : std::exchange(rule.data, {})) {
        if (query.datasourceUid != "__expr__")
            sources.append(QString::fromStdString(query.datasourceUid));
    }
    if (const auto found = rule.labels.find(originLabel); found != rule.labels.end())
        origin = found->second;
    std::erase_if(rule.labels, [](const auto &label) { return label.first.starts_with("__"); });
    rule.annotations.clear();
    std::string("{}").swap(rule.otherSettings);
    if (!previous)
        return;
    const auto share = [](auto &own, const auto &other) {
        if (own == other)
            own = other;
    };
    for (const auto text : {&AlertRule::folderUid, &AlertRule::folderTitle, &AlertRule::group, &AlertRule::provenance})
        share(rule.*text, previous->rule.*text);
    share(rule.folderPath, previous->rule.folderPath);
    share(sources, previous->sources);
}

Result<std::shared_ptr<const RuleCatalogue::Snapshot>> RuleCatalogue::read(AlertRulesStore &store, OrgId orgId)
{
    std::unique_lock lock(m_mutex);
    std::shared_ptr<const Snapshot> known = m_snapshots[orgId];
    const int invalidations = m_invalidations;
    lock.unlock();
    const auto change = TRY(store.lastChange());
    if (known && known->change == change)
        return known;
    if (!known || known->change > change)
        known = std::make_shared<const Snapshot>();
    const Computation withoutLimits({}); // other requests need it too, even if this one ends
    return snapshotAfter(*known, store, orgId, change).map([&](Snapshot next) {
        auto snapshot = std::make_shared<const Snapshot>(std::move(next));
        lock.lock();
        if (invalidations == m_invalidations)
            m_snapshots[orgId] = snapshot;
        return snapshot;
    });
}

void RuleCatalogue::clear()
{
    const std::lock_guard lock(m_mutex);
    m_snapshots.clear();
    ++m_invalidations;
}

} // namespace mdash
