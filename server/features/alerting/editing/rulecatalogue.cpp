#include "features/alerting/editing/rulecatalogue.h"

#include "base/try.h"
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
    auto changed = TRY(store.list(orgId, {.changedAfter = known.change}));
    const auto ids = TRY(store.ids(orgId));
    std::unordered_set<qint64> unchanged(ids.begin(), ids.end());
    RuleCatalogue::Snapshot next{change, {}};
    for (AlertRule &rule : changed) {
        unchanged.erase(rule.id);
        next.rules.push_back(std::make_shared<const CataloguedRule>(std::move(rule)));
    }
    std::ranges::sort(next.rules, isListedBefore);
    std::ranges::copy_if(known.rules, std::back_inserter(next.rules), [&](const auto &each) { return unchanged.contains(each->rule.id); });
    std::inplace_merge(next.rules.begin(), next.rules.begin() + std::ssize(changed), next.rules.end(), isListedBefore);
    return next;
}

} // namespace

CataloguedRule::CataloguedRule(AlertRule whole)
    : rule(std::move(whole)), receivers(ownReceiversOf(rule)), isRecording(isRecordingRule(rule)), problem(problemOfPanelAlert(rule))
{
    for (const AlertQuery &query : std::exchange(rule.data, {})) {
        if (query.datasourceUid != "__expr__")
            sources.append(QString::fromStdString(query.datasourceUid));
    }
    std::erase_if(rule.labels, [](const auto &label) { return label.first.starts_with("__"); });
    rule.annotations.clear();
    rule.otherSettings = "{}";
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
