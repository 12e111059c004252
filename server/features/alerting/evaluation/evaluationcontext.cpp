#include "features/alerting/evaluation/evaluationcontext.h"

#include "base/try.h"

namespace mdash {

Result<NotificationConfigPtr> NotificationConfigCache::find(OrgId orgId, NotificationConfigStore &store)
{
    std::unique_lock lock(m_mutex);
    Entry &entry = m_entries[orgId];
    const qint64 forgotten = m_forgotten;
    if (entry.configAt == forgotten)
        return entry.known.config;
    lock.unlock();
    auto found = store.find(orgId);
    lock.lock();
    if (found && entry.configAt < forgotten)
        std::tie(entry.known, entry.configAt) = std::pair(Known{*found}, forgotten);
    else if (!found && found.error().code != ErrorCode::Unavailable)
        entry.known.isReadable = false;
    return found;
}

Result<void> NotificationConfigCache::refresh(NotificationConfigStore &store, Database &database)
{
    std::unique_lock lock(m_mutex);
    for (auto &[orgId, entry] : m_entries) {
        const qint64 forgotten = m_forgotten;
        if (entry.originsAt == forgotten)
            continue;
        lock.unlock();
        if (const auto config = find(orgId, store); !config && config.error().code == ErrorCode::Unavailable)
            return tl::unexpected(config.error());
        const AlertOrigins origins = TRY(AlertOriginStore(database).find(orgId));
        lock.lock();
        std::tie(entry.origins, entry.originsAt) = std::pair(origins, forgotten);
    }
    return {};
}

void NotificationConfigCache::forget()
{
    const std::lock_guard lock(m_mutex);
    ++m_forgotten;
}

NotificationConfigCache::Known NotificationConfigCache::known(OrgId orgId)
{
    const std::lock_guard lock(m_mutex);
    return m_entries[orgId].known;
}

std::optional<AlertOrigins> NotificationConfigCache::origins(OrgId orgId)
{
    const std::lock_guard lock(m_mutex);
    return m_entries[orgId].origins;
}

} // namespace mdash
