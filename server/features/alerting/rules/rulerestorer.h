#pragma once

#include "features/alerting/rules/rulereceivers.h"
#include "features/trash/trashedrules.h"

namespace mdash {

class QuotasService;

/// Takes rules out of the bin when their folder or dashboard is restored: with their versions, provenance and pause. One per worker.
class RuleRestorer final : public TrashedRules
{
public:
    RuleRestorer(Database &database, RuleReceivers &receivers, QuotasService &quotas)
        : m_rules(database), m_versions(database), m_receivers(receivers), m_quotas(quotas)
    {}

    Result<QStringList> restore(Transaction &transaction, const Principal &caller, const std::vector<qint64> &ruleIds,
                                const QString &folderUid) override;

private:
    /// Why @p rule cannot be restored; empty if it can.
    Result<QString> obstacleTo(const AlertRule &rule);
    Result<void> insert(const Principal &caller, const AlertRule &rule, qint64 change);

    AlertRulesStore m_rules;
    RuleVersionsStore m_versions;
    RuleReceivers &m_receivers;
    QuotasService &m_quotas;
};

} // namespace mdash
