#include "features/alerting/rules/alertgroupsservice.h"

#include "base/try.h"
#include "features/alerting/rules/alertrulecheck.h"
#include "features/alerting/rules/rulereceivers.h"
#include "features/alerting/rules/rulerows.h"
#include "platform/crypto/random.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// The writes that bring a group to the wanted state.
struct AlertGroupsService::Plan
{
    std::vector<AlertRule> created, updated, deleted;
    std::vector<AlertRule> rerouted; // updated rules whose settings change
};

Result<std::vector<AlertRuleGroup>> AlertGroupsService::list(const Principal &caller, const AlertRulesStore::Filter &filter)
{
    std::vector<AlertRuleGroup> groups;
    TRY(forEach(caller, filter, [&](AlertRuleGroup group) { groups.push_back(std::move(group)); }));
    return groups;
}

Result<void> AlertGroupsService::forEach(const Principal &caller, const AlertRulesStore::Filter &filter,
                                         const std::function<void(AlertRuleGroup)> &read)
{
    return m_rules.forEachPage(caller, filter, [&](std::vector<AlertRule> rules) {
        std::vector<AlertRuleGroup> groups;
        for (AlertRule &rule : rules) {
            if (groups.empty() || groups.back().folderUid != rule.folderUid || groups.back().name != rule.group)
                groups.push_back({rule.folderUid, rule.folderName(), rule.group, rule.interval, {}});
            groups.back().rules.push_back(std::move(rule));
        }
        for (AlertRuleGroup &group : groups)
            read(std::move(group));
        return Result<void>();
    });
}

Result<AlertRuleGroup> AlertGroupsService::find(const Principal &caller, const QString &folderUid, const QString &name)
{
    auto found = TRY(list(caller, {.folderUid = folderUid, .group = name}));
    if (found.empty() || folderUid.isEmpty() || name.isEmpty())
        return fail(ErrorCode::NotFound, userText("rules.groupNotFound", u"rulegroup not found"_s));
    return std::move(found.front());
}

/// The rules @p present in the group, and those that it takes from other groups, by UID.
Result<std::map<QString, AlertRule>> AlertGroupsService::previousRules(const Principal &caller, const AlertRuleGroup &wanted,
                                                                       const std::vector<AlertRule> &present)
{
    std::map<QString, AlertRule> previous;
    for (const AlertRule &rule : present)
        previous.emplace(rule.uid, rule);
    QStringList others = uidsOfRules(wanted.rules);
    others.removeIf([&](const QString &uid) { return uid.isEmpty() || previous.contains(uid); });
    const auto elsewhere = TRY(m_store.findEach(caller.orgId, others));
    std::vector<const AlertRule *> moved;
    for (const AlertRule &rule : elsewhere)
        moved.push_back(&previous.emplace(rule.uid, rule).first->second);
    const std::vector<Right> rights = TRY(moved.empty() ? std::vector<Right>() : m_folders.permissionsOn(caller, moved));
    for (std::size_t i = 0; i < moved.size(); ++i) {
        if (rights[i] < Right::Edit)
            TRY(m_folders.require(caller, *moved[i], Right::Edit)); // for its error
    }
    return previous;
}

/// Call after taking the next change number.
Result<AlertGroupsService::Plan> AlertGroupsService::planOf(const Principal &caller, const AlertRuleGroup &wanted, ChangedBy changedBy,
                                                            UnknownUids unknown)
{
    const auto present = TRY(m_store.list(caller.orgId, {.folderUid = wanted.folderUid, .group = wanted.name}));
    auto left = TRY(previousRules(caller, wanted, present));
    Plan plan;
    int position = 0;
    for (AlertRule rule : wanted.rules) {
        rule.orgId = caller.orgId;
        rule.folderUid = wanted.folderUid;
        rule.interval = wanted.interval;
        rule.groupIndex = ++position;
        rule.provenance = provenanceOf(changedBy);
        const auto taken = left.extract(rule.uid);
        const AlertRule *previous = taken ? &taken.mapped() : nullptr;
        TRY(checkRuleExpressions(rule, previous));
        if (!previous) {
            if (!rule.uid.isEmpty() && unknown == UnknownUids::Reject)
                return alertRuleNotFound(rule.uid);
            if (rule.uid.isEmpty())
                rule.uid = randomUid();
            plan.created.push_back(std::move(rule));
        } else if (!isSameDefinition(rule, *previous)) {
            TRY(checkProvenance(previous->provenance, changedBy, nameOfRule(*previous)));
            if (rule.otherSettings != previous->otherSettings)
                plan.rerouted.push_back(rule);
            plan.updated.push_back(std::move(rule));
        }
    }
    for (const AlertRule &rule : present) {
        if (!left.contains(rule.uid))
            continue;
        if (changedBy == ChangedBy::File) { // rules that users added to the group stay after the file's rules
            AlertRule kept = rule;
            kept.interval = wanted.interval;
            kept.groupIndex = ++position;
            if (!isSameDefinition(kept, rule))
                plan.updated.push_back(std::move(kept));
            continue;
        }
        TRY(checkProvenance(rule.provenance, changedBy, nameOfRule(rule)));
        plan.deleted.push_back(rule);
    }
    return plan;
}

Result<void> AlertGroupsService::execute(const Principal &caller, const Plan &plan, qint64 change)
{
    TRY(m_store.remove(caller.orgId, uidsOfRules(plan.deleted), caller.login));
    TRY(m_store.updateEach(plan.updated, change, caller.login));
    return m_store.insertEach(plan.created, change, caller.login);
}

Result<AlertGroupChange> AlertGroupsService::replace(const Principal &caller, AlertRuleGroup wanted, ChangedBy changedBy,
                                                     UnknownUids unknown)
{
    std::vector<AlertRuleGroup> groups;
    groups.push_back(std::move(wanted));
    return replaceAll(caller, std::move(groups), changedBy, unknown);
}

Result<AlertGroupChange> AlertGroupsService::replaceAll(const Principal &caller, std::vector<AlertRuleGroup> groups, ChangedBy changedBy,
                                                        UnknownUids unknown)
{
    for (AlertRuleGroup &wanted : groups) {
        const auto place = TRY(folder(caller, wanted.folderUid, Right::Edit));
        wanted.folderUid = place.uid;
        for (AlertRule &rule : wanted.rules)
            rule.group = wanted.name;
        TRY(checkAlertGroup(wanted));
    }
    return m_database.transact([&](Transaction &transaction) -> Result<AlertGroupChange> {
        const auto change = TRY(m_store.nextChange(transaction, caller.orgId));
        AlertGroupChange all;
        for (const AlertRuleGroup &wanted : groups) {
            const auto plan = TRY(planOf(caller, wanted, changedBy, unknown));
            if (plan.created.size() > plan.deleted.size())
                TRY(m_quotas.requireRoom(caller, u"alert_rule"_s));
            TRY(m_receivers.check(caller.orgId, plan.created));
            TRY(m_receivers.check(caller.orgId, plan.rerouted));
            TRY(execute(caller, plan, change));
            all.created += uidsOfRules(plan.created);
            all.updated += uidsOfRules(plan.updated);
            all.deleted += uidsOfRules(plan.deleted);
        }
        return all;
    });
}

Result<void> AlertGroupsService::checkAlone(const Principal &caller, const AlertRule &rule)
{
    if (checkRuleExpressions(rule, nullptr))
        return {};
    const QString emptyGroup = u"\u0001"_s; // no real name starts with a control character
    const auto plan = planOf(caller, {rule.folderUid, {}, emptyGroup, rule.interval, {rule}}, ChangedBy::File, UnknownUids::Create);
    return plan || plan.error().code != ErrorCode::InvalidInput ? Result<void>() : tl::unexpected(plan.error());
}

Result<qint64> AlertGroupsService::remove(const Principal &caller, const QString &folderUid, const QString &name, ChangedBy changedBy)
{
    TRY(m_folders.require(caller, folderUid, Right::Edit));
    return m_database.transact([&](Transaction &transaction) -> Result<qint64> {
        TRY(m_store.nextChange(transaction, caller.orgId));
        auto rules = TRY(m_store.list(caller.orgId, {.folderUid = folderUid, .group = name}));
        if (changedBy == ChangedBy::Converter)
            std::erase_if(rules, [](const AlertRule &rule) { return rule.provenance != convertedProvenance; });
        QStringList uids;
        for (const AlertRule &rule : rules) {
            if (name.isEmpty() && rule.provenance == dashboardProvenance)
                continue;
            TRY(checkProvenance(rule.provenance, changedBy, nameOfRule(rule)));
            uids.append(rule.uid);
        }
        TRY(m_store.remove(caller.orgId, uids, caller.login));
        return static_cast<qint64>(rules.size());
    });
}

} // namespace mdash
