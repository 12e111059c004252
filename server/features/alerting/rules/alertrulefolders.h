#pragma once

#include "features/alerting/rules/alertrulesstore.h"
#include "features/dashboards/folders/foldercontents.h"

namespace mdash {

/// Treats alert rules as folder contents: they are deleted with their folder, and their alerts carry its current name.
class AlertRuleFolders final : public FolderContents
{
public:
    explicit AlertRuleFolders(AlertRulesStore &store) : m_store(store) {}

    [[nodiscard]] Result<qint64> count(OrgId orgId, const SqlValues &folderUids) override
    {
        return m_store.countIn(orgId, folderUids, AlertRulesStore::Counted::WithoutDashboardAlerts);
    }
    Result<void> remove(Transaction &transaction, OrgId orgId, const SqlValues &folderUids, const QString &by) override;
    Result<void> rename(Transaction &transaction, OrgId orgId, const QString &previousUid, const QString &uid) override;

private:
    AlertRulesStore &m_store;
};

} // namespace mdash
