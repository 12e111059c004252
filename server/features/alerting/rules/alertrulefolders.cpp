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
    const auto isInLabels =
        rules.and_then([&](qint64 count) { return count > 0 ? Result<bool>(true) : m_store.hasSubfolders(orgId, uid); });
    if (!isInLabels || !*isInLabels)
        return isInLabels.map([](bool) {});
    return m_store.nextChange(transaction, orgId).and_then([&](qint64 change) {
        return m_store.moveFolder(orgId, formerUid, uid, change);
    });
}

} // namespace mdash
