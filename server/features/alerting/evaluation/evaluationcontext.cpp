#include "features/alerting/evaluation/evaluationcontext.h"

namespace mdash {

Result<NotificationConfigPtr> NotificationConfigCache::find(OrgId orgId, NotificationConfigStore &store)
{
    qint64 forgotten = 0;
    {
        const std::lock_guard lock(m_mutex);
        if (const auto known = m_configs.find(orgId); known != m_configs.end())
            return known->second;
        forgotten = m_forgotten;
    }
    auto found = store.find(orgId);
    const std::lock_guard lock(m_mutex);
    if (found && forgotten == m_forgotten)
        m_configs.insert_or_assign(orgId, *found);
    return found;
}

void NotificationConfigCache::forget()
{
    const std::lock_guard lock(m_mutex);
    m_configs.clear();
    ++m_forgotten;
}

} // namespace mdash
