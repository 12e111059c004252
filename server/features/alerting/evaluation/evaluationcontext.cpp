#include "features/alerting/evaluation/evaluationcontext.h"

namespace mdash {

template<class Value, class Read>
Result<Value> NotificationConfigCache::cached(std::map<OrgId, Value> &values, OrgId orgId, Read read)
{
    qint64 forgotten = 0;
    {
        const std::lock_guard lock(m_mutex);
        if (const auto known = values.find(orgId); known != values.end())
            return known->second;
        forgotten = m_forgotten;
    }
    auto found = read();
    const std::lock_guard lock(m_mutex);
    if (found && forgotten == m_forgotten)
        values.insert_or_assign(orgId, *found);
    return found;
}

Result<NotificationConfigPtr> NotificationConfigCache::find(OrgId orgId, NotificationConfigStore &store)
{
    return cached(m_configs, orgId, [&] { return store.find(orgId); });
}

Result<AlertOrigins> NotificationConfigCache::origins(OrgId orgId, Database &database)
{
    return cached(m_origins, orgId, [&] { return AlertOriginStore(database).find(orgId); });
}

void NotificationConfigCache::forget()
{
    const std::lock_guard lock(m_mutex);
    m_configs.merge(m_outdated);
    m_outdated.swap(m_configs);
    m_configs.clear();
    m_origins.clear();
    ++m_forgotten;
}

NotificationConfigPtr NotificationConfigCache::lastKnown(OrgId orgId)
{
    const std::lock_guard lock(m_mutex);
    for (const auto *configs : {&m_configs, &m_outdated}) {
        if (const auto known = configs->find(orgId); known != configs->end())
            return known->second;
    }
    return std::make_shared<const NotificationConfig>();
}

} // namespace mdash
