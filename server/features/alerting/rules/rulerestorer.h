#pragma once

#include "features/alerting/rules/rulereceivers.h"
#include "features/dashboards/trash/trashedrules.h"

namespace mdash {

class QuotasService;

/// Restores rules from the trash with their folder or dashboard, keeping their versions, provenance and paused state. One per worker.
class RuleRestorer final : public TrashedRules
{
public:
    RuleRestorer(Database &database, RuleReceivers &receivers, QuotasService &quotas)
        : m_rules(database), m_versions(database), m_receivers(receivers), m_quotas(quotas)
    {}

    Result<UserTextList> restore(Transaction &transaction, const Principal &caller, const std::vector<qint64> &ruleIds,
                                 const QString &folderUid) override;

private:
    /// The reason for each rule that cannot be restored, by UID.
    Result<QHash<QString, UserText>> blockersOf(OrgId orgId, const std::vector<AlertRule> &rules);

    AlertRulesStore m_rules;
    RuleVersionsStore m_versions;
    RuleReceivers &m_receivers;
    QuotasService &m_quotas;
};

} // namespace mdash
