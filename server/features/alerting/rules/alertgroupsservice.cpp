#include "features/alerting/rules/alertgroupsservice.h"

#include "features/alerting/rules/alertrulecheck.h"
#include "features/alerting/rules/rulereceivers.h"
#include "features/alerting/rules/rulerows.h"
#include "platform/crypto/random.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// What has to be written so that a group becomes as wanted.
struct AlertGroupsService::Plan
{
    std::vector<AlertRule> created, updated, deleted;
    std::vector<AlertRule> rerouted; // updated ones whose settings change
};

Result<std::vector<AlertRuleGroup>> AlertGroupsService::list(const Principal &caller, const AlertRulesStore::Filter &filter)
{
    return m_rules.list(caller, filter).map([](std::vector<AlertRule> rules) {
        std::vector<AlertRuleGroup> groups;
        for (AlertRule &rule : rules) {
            if (groups.empty() || groups.back().folderUid != rule.folderUid || groups.back().name != rule.group)
                groups.push_back({rule.folderUid, rule.folderName(), rule.group, rule.interval, {}});
            groups.back().rules.push_back(std::move(rule));
        }
        return groups;
    });
}

Result<AlertRuleGroup> AlertGroupsService::find(const Principal &caller, const QString &folderUid, const QString &name)
{
    auto found = list(caller, {.folderUid = folderUid, .group = name});
    if (!found)
        return tl::unexpected(found.error());
    if (found->empty() || folderUid.isEmpty() || name.isEmpty())
        return fail(ErrorCode::NotFound, u"rulegroup not found"_s);
    return std::move(found->front());
}

/// The rule of that uid as it is now: out of @p left, or from another group, which it leaves.
Result<std::optional<AlertRule>> AlertGroupsService::takeFormer(const Principal &caller, std::map<QString, AlertRule> &left,
                                                                const QString &uid)
{
    if (auto known = left.extract(uid))
        return std::optional(std::move(known.mapped()));
    auto elsewhere = uid.isEmpty() ? Result<std::optional<AlertRule>>(std::nullopt) : m_store.find(caller.orgId, uid);
    if (!elsewhere || !*elsewhere)
        return elsewhere;
    return m_folders.require(caller, **elsewhere, Right::Edit).map([&] { return *std::move(elsewhere); });
}

/// Call with the next change number taken.
Result<AlertGroupsService::Plan> AlertGroupsService::planOf(const Principal &caller, const AlertRuleGroup &wanted, ChangedBy way,
                                                            UnknownUids unknown)
{
    const auto present = m_store.list(caller.orgId, {.folderUid = wanted.folderUid, .group = wanted.name});
    if (!present)
        return tl::unexpected(present.error());
    std::map<QString, AlertRule> left;
    for (const AlertRule &rule : *present)
        left.emplace(rule.uid, rule);
    Plan plan;
    int place = 0;
    for (AlertRule rule : wanted.rules) {
        rule.orgId = caller.orgId;
        rule.folderUid = wanted.folderUid;
        rule.interval = wanted.interval;
        rule.groupIndex = ++place;
        rule.provenance = provenanceOf(way);
        const auto former = takeFormer(caller, left, rule.uid);
        if (!former)
            return tl::unexpected(former.error());
        if (const auto good = checkRuleExpressions(rule, *former ? &**former : nullptr); !good)
            return tl::unexpected(good.error());
        if (!*former) {
            if (!rule.uid.isEmpty() && unknown == UnknownUids::Refuse)
                return alertRuleNotFound(rule.uid);
            if (rule.uid.isEmpty())
                rule.uid = randomUid();
            plan.created.push_back(std::move(rule));
        } else if (!isSameDefinition(rule, **former)) {
            if (auto allowed = checkProvenance((*former)->provenance, way, nameOfRule(**former)); !allowed)
                return tl::unexpected(allowed.error());
            if (rule.otherSettings != (*former)->otherSettings)
                plan.rerouted.push_back(rule);
            plan.updated.push_back(std::move(rule));
        }
    }
    for (const AlertRule &rule : *present) {
        if (!left.contains(rule.uid))
            continue;
        if (way == ChangedBy::File) { // what people added to the group stays behind the file's rules
            AlertRule kept = rule;
            kept.interval = wanted.interval;
            kept.groupIndex = ++place;
            if (!isSameDefinition(kept, rule))
                plan.updated.push_back(std::move(kept));
            continue;
        }
        if (auto allowed = checkProvenance(rule.provenance, way, nameOfRule(rule)); !allowed)
            return tl::unexpected(allowed.error());
        plan.deleted.push_back(rule);
    }
    return plan;
}

Result<void> AlertGroupsService::carryOut(const Plan &plan, qint64 change, const QString &by)
{
    for (const AlertRule &rule : plan.deleted) {
        if (const auto done = m_store.remove(rule.orgId, rule.uid, by); !done)
            return tl::unexpected(done.error());
    }
    for (const AlertRule &rule : plan.updated) {
        if (const auto done = m_store.update(rule, change, by); !done)
            return tl::unexpected(done.error());
    }
    for (const AlertRule &rule : plan.created) {
        if (const auto done = m_store.insert(rule, change, by); !done)
            return tl::unexpected(done.error());
    }
    return {};
}

Result<AlertGroupChange> AlertGroupsService::replace(const Principal &caller, AlertRuleGroup wanted, ChangedBy way, UnknownUids unknown)
{
    const auto place = folder(caller, wanted.folderUid, Right::Edit);
    if (!place)
        return tl::unexpected(place.error());
    wanted.folderUid = place->uid;
    for (AlertRule &rule : wanted.rules)
        rule.group = wanted.name;
    if (auto good = checkAlertGroup(wanted); !good)
        return tl::unexpected(good.error());
    return m_database.transact([&](Transaction &transaction) -> Result<AlertGroupChange> {
        const auto change = m_store.nextChange(transaction, caller.orgId);
        const auto plan = change.and_then([&](qint64) { return planOf(caller, wanted, way, unknown); });
        if (!plan)
            return tl::unexpected(plan.error());
        const auto room = plan->created.size() > plan->deleted.size() ? m_quotas.requireRoom(caller, u"alert_rule"_s) : Result<void>();
        return room.and_then([&] { return m_receivers.check(caller.orgId, plan->created); })
            .and_then([&] { return m_receivers.check(caller.orgId, plan->rerouted); })
            .and_then([&] { return carryOut(*plan, *change, caller.login); })
            .map([&] {
                return AlertGroupChange{uidsOfRules(plan->created), uidsOfRules(plan->updated), uidsOfRules(plan->deleted)};
            });
    });
}

Result<void> AlertGroupsService::checkAlone(const Principal &caller, const AlertRule &rule)
{
    const QString emptyGroup = u"\u0001"_s; // no name begins with a control character
    const auto plan = planOf(caller, {rule.folderUid, {}, emptyGroup, rule.interval, {rule}}, ChangedBy::File, UnknownUids::Create);
    return plan || plan.error().code != ErrorCode::InvalidInput ? Result<void>() : tl::unexpected(plan.error());
}

Result<qint64> AlertGroupsService::remove(const Principal &caller, const QString &folderUid, const QString &name, ChangedBy way)
{
    if (auto allowed = m_folders.require(caller, folderUid, Right::Edit); !allowed)
        return tl::unexpected(allowed.error());
    return m_database.transact([&](Transaction &transaction) -> Result<qint64> {
        const auto change = m_store.nextChange(transaction, caller.orgId);
        const auto rules = change.and_then([&](qint64) { return m_store.list(caller.orgId, {.folderUid = folderUid, .group = name}); });
        if (!rules)
            return tl::unexpected(rules.error());
        for (const AlertRule &rule : *rules) {
            if (name.isEmpty() && rule.provenance == dashboardProvenance)
                continue;
            const auto done = checkProvenance(rule.provenance, way, nameOfRule(rule)).and_then([&] {
                return m_store.remove(caller.orgId, rule.uid, caller.login);
            });
            if (!done)
                return tl::unexpected(done.error());
        }
        return static_cast<qint64>(rules->size());
    });
}

} // namespace mdash
