#include "features/alerting/rules/alertrulefolders.h"

#include "base/try.h"

namespace mdash {

Result<void> AlertRuleFolders::remove(Transaction &transaction, OrgId orgId, const SqlValues &folderUids, const QString &by)
{
    const auto rules = TRY(m_store.countIn(orgId, folderUids));
    if (rules == 0)
        return {};
    TRY(m_store.nextChange(transaction, orgId));
    return m_store.removeIn(orgId, folderUids, by);
}

Result<void> AlertRuleFolders::rename(Transaction &transaction, OrgId orgId, const QString &previousUid, const QString &uid)
{
    const qint64 rules = TRY(m_store.countIn(orgId, {previousUid}));
    if (rules == 0) {
        const bool hasSubfolders = TRY(m_store.hasSubfolders(orgId, uid));
        if (!hasSubfolders)
            return {};
    }
    const qint64 change = TRY(m_store.nextChange(transaction, orgId));
    return m_store.moveFolder(orgId, previousUid, uid, change);
}

} // namespace mdash
