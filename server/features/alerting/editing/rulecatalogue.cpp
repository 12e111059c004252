#include "features/alerting/editing/rulecatalogue.h"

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

/// What is written meanwhile has a number above @p change, so the next edition reads it again.
Result<RuleCatalogue::Edition> editionAfter(const RuleCatalogue::Edition &known, AlertRulesStore &store, OrgId orgId, qint64 change)
{
    auto changed = store.list(orgId, {.changedAfter = known.change});
    const auto ids = store.ids(orgId);
    if (!changed || !ids)
        return tl::unexpected(changed ? ids.error() : changed.error());
    std::unordered_set<qint64> unchanged(ids->begin(), ids->end());
    RuleCatalogue::Edition next{change, {}};
    for (AlertRule &rule : *changed) {
        unchanged.erase(rule.id);
        next.rules.push_back(std::make_shared<const CataloguedRule>(std::move(rule)));
    }
    std::ranges::sort(next.rules, isListedBefore);
    std::ranges::copy_if(known.rules, std::back_inserter(next.rules), [&](const auto &each) { return unchanged.contains(each->rule.id); });
    std::inplace_merge(next.rules.begin(), next.rules.begin() + std::ssize(*changed), next.rules.end(), isListedBefore);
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

Result<std::shared_ptr<const RuleCatalogue::Edition>> RuleCatalogue::read(AlertRulesStore &store, OrgId orgId)
{
    std::unique_lock lock(m_mutex);
    std::shared_ptr<const Edition> known = m_editions[orgId];
    const int clearings = m_clearings;
    lock.unlock();
    const auto change = store.lastChange();
    if (!change)
        return tl::unexpected(change.error());
    if (known && known->change == *change)
        return known;
    if (!known || known->change > *change)
        known = std::make_shared<const Edition>();
    return editionAfter(*known, store, orgId, *change).map([&](Edition next) {
        auto edition = std::make_shared<const Edition>(std::move(next));
        lock.lock();
        if (clearings == m_clearings)
            m_editions[orgId] = edition;
        return edition;
    });
}

void RuleCatalogue::clear()
{
    const std::lock_guard lock(m_mutex);
    m_editions.clear();
    ++m_clearings;
}

} // namespace mdash
