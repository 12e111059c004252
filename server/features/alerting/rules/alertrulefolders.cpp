#include "features/alerting/rules/alertrulefolders.h"

namespace mdash {

Result<void> AlertRuleFolders::remove(Transaction &transaction, OrgId orgId, const QString &folderUid, const QString &by)
{
    const auto rules = m_store.countIn(orgId, folderUid);
    if (!rules || *rules == 0)
        return rules.map([](qint64) {});
    return m_store.nextChange(transaction, orgId).and_then([&](qint64) { return m_store.removeIn(orgId, folderUid, by); });
}

Result<void> AlertRuleFolders::rename(Transaction &transaction, OrgId orgId, const QString &formerUid, const QString &uid)
{
    const auto rules = m_store.countIn(orgId, formerUid);
    if (!rules || *rules == 0)
        return rules.map([](qint64) {});
    return m_store.nextChange(transaction, orgId).and_then([&](qint64 change) {
        return m_store.moveFolder(orgId, formerUid, uid, change);
    });
}

} // namespace mdash
