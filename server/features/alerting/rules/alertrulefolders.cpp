#include "features/alerting/rules/alertrulefolders.h"

#include "base/try.h"

namespace mdash {

Result<void> AlertRuleFolders::remove(Transaction &transaction, OrgId orgId, const QString &folderUid, const QString &by)
{
    const auto rules = m_store.countIn(orgId, folderUid);
    if (!rules || *rules == 0)
        return rules.map([](qint64) {});
    TRY(m_store.nextChange(transaction, orgId));
    return m_store.removeIn(orgId, folderUid, by);
}

Result<void> AlertRuleFolders::rename(Transaction &transaction, OrgId orgId, const QString &previousUid, const QString &uid)
{
    const auto rules = m_store.countIn(orgId, previousUid);
    const auto isInLabels =
        rules.and_then([&](qint64 count) { return count > 0 ? Result<bool>(true) : m_store.hasSubfolders(orgId, uid); });
    if (!isInLabels || !*isInLabels)
        return isInLabels.map([](bool) {});
    const qint64 change = TRY(m_store.nextChange(transaction, orgId));
    return m_store.moveFolder(orgId, previousUid, uid, change);
}

} // namespace mdash
