#include "features/alerting/rules/rulerestorer.h"

#include "features/alerting/rules/rulerows.h"
#include "features/quotas/quotasservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<QStringList> RuleRestorer::restore(Transaction &transaction, const Principal &caller, const std::vector<qint64> &ruleIds,
                                          const QString &folderUid)
{
    const auto change = m_rules.nextChange(transaction, caller.orgId);
    if (!change)
        return tl::unexpected(change.error());
    QStringList warnings;
    for (const qint64 id : ruleIds) {
        auto found = m_versions.inBin(id);
        if (!found)
            return tl::unexpected(found.error());
        if (!*found)
            continue; // restored or deleted permanently meanwhile
        AlertRule &rule = (*found)->rule;
        rule.folderUid = folderUid.isEmpty() ? QString(generalRuleFolder) : folderUid;
        const auto done = obstacleTo(rule).and_then([&](const QString &obstacle) {
            if (!obstacle.isEmpty())
                warnings << u"alert rule \"%1\" was not restored: %2"_s.arg(rule.title, obstacle);
            return obstacle.isEmpty() ? insert(caller, rule, *change) : Result<void>();
        });
        if (!done)
            return tl::unexpected(done.error());
    }
    return warnings;
}

Result<QString> RuleRestorer::obstacleTo(const AlertRule &rule)
{
    const auto other = m_rules.find(rule.orgId, rule.uid);
    if (!other)
        return tl::unexpected(other.error());
    if (*other)
        return u"a rule with uid \"%1\" exists already"_s.arg(rule.uid);
    // The dashboard gives a panel alert its contact points again.
    const auto known = rule.provenance == dashboardProvenance ? Result<void>() : m_receivers.check(rule.orgId, {rule});
    if (!known && known.error().code == ErrorCode::InvalidInput)
        return known.error().detail;
    return known.map([] { return QString(); });
}

Result<void> RuleRestorer::insert(const Principal &caller, const AlertRule &rule, qint64 change)
{
    return (rule.provenance == dashboardProvenance ? Result<void>() : m_quotas.requireRoom(caller, u"alert_rule"_s))
        .and_then([&] { return m_rules.insert(rule, change, caller.login); })
        .and_then([&](qint64 id) { return m_versions.resume(rule, id); });
}

} // namespace mdash
