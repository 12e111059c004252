#include "features/alerting/rules/rulerestorer.h"

#include "base/try.h"
#include "features/alerting/rules/rulerows.h"
#include "features/identity/quotas/quotasservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<UserTextList> RuleRestorer::restore(Transaction &transaction, const Principal &caller, const std::vector<qint64> &ruleIds,
                                           const QString &folderUid)
{
    const auto change = TRY(m_rules.nextChange(transaction, caller.orgId));
    UserTextList warnings;
    for (const qint64 id : ruleIds) {
        auto found = TRY(m_versions.inTrash(id));
        if (!found)
            continue; // restored or permanently deleted in the meantime
        AlertRule &rule = found->rule;
        rule.folderUid = folderUid.isEmpty() ? QString(generalRuleFolder) : folderUid;
        const UserText blocker = TRY(blockerOf(rule));
        if (!blocker.isEmpty())
            warnings << userText("rules.notRestored", u"alert rule \"%1\" was not restored: %2"_s, rule.title, blocker);
        if (blocker.isEmpty())
            TRY(insert(caller, rule, change));
    }
    return warnings;
}

Result<UserText> RuleRestorer::blockerOf(const AlertRule &rule)
{
    const auto other = TRY(m_rules.find(rule.orgId, rule.uid));
    if (other)
        return userText("rules.uidExists", u"a rule with uid \"%1\" already exists"_s, rule.uid);
    // A panel alert gets its contact points from its dashboard again.
    const auto known = rule.provenance == dashboardProvenance ? Result<void>() : m_receivers.check(rule.orgId, {rule});
    if (!known && known.error().code == ErrorCode::InvalidInput)
        return known.error().detail;
    return known.map([] { return QString(); });
}

Result<void> RuleRestorer::insert(const Principal &caller, const AlertRule &rule, qint64 change)
{
    TRY((rule.provenance == dashboardProvenance ? Result<void>() : m_quotas.requireRoom(caller, u"alert_rule"_s)));
    const qint64 id = TRY(m_rules.insert(rule, change, caller.login));
    return m_versions.resume(rule, id);
}

} // namespace mdash
