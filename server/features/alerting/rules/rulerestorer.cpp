#include "features/alerting/rules/rulerestorer.h"

#include "base/try.h"
#include "features/alerting/rules/alertrulesservice.h"
#include "features/alerting/rules/rulerows.h"
#include "features/identity/quotas/quotasservice.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<UserTextList> RuleRestorer::restore(Transaction &transaction, const Principal &caller, const std::vector<qint64> &ruleIds,
                                           const QString &folderUid)
{
    const auto change = TRY(m_rules.nextChange(transaction, caller.orgId));
    auto rules = TRY(m_versions.inTrash(keysOf(ruleIds))); // others were restored or permanently deleted in the meantime
    const auto blockers = TRY(blockersOf(caller.orgId, rules));
    UserTextList warnings;
    for (AlertRule &rule : rules) {
        rule.folderUid = folderUid.isEmpty() ? QString(generalRuleFolder) : folderUid;
        if (blockers.contains(rule.uid))
            warnings << userText("rules.notRestored", u"alert rule \"%1\" was not restored: %2"_s, rule.title, blockers[rule.uid]);
    }
    std::erase_if(rules, [&](const AlertRule &rule) { return blockers.contains(rule.uid); });
    const auto counted = std::ranges::count_if(rules, [](const AlertRule &rule) { return rule.provenance != dashboardProvenance; });
    TRY(m_quotas.requireRoom(caller, u"alert_rule"_s, counted));
    TRY(m_rules.insertEach(rules, change, caller.login));
    TRY(m_versions.resume(caller.orgId, rules));
    return warnings;
}

Result<QHash<QString, UserText>> RuleRestorer::blockersOf(OrgId orgId, const std::vector<AlertRule> &rules)
{
    QHash<QString, UserText> blockers;
    const bool areAllRouted = m_receivers.check(orgId, rules).has_value();
    for (const AlertRule &rule : rules) {
        // A panel alert gets its contact points from its dashboard again.
        const auto known = areAllRouted || rule.provenance == dashboardProvenance ? Result<void>() : m_receivers.check(orgId, {rule});
        if (!known && known.error().code != ErrorCode::InvalidInput)
            return tl::unexpected(known.error());
        if (!known)
            blockers.insert(rule.uid, known.error().detail);
    }
    const auto others = TRY(m_rules.findEach(orgId, uidsOfRules(rules)));
    for (const AlertRule &other : others)
        blockers.insert(other.uid, userText("rules.uidExists", u"a rule with uid \"%1\" already exists"_s, other.uid));
    return blockers;
}

} // namespace mdash
