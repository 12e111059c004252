#include "features/alerting/evaluation/sourcesettingscache.h"

#include "base/try.h"
#include "platform/storage/sqlfailure.h"

namespace mdash {

Result<DataSourceRegistry::Settings> SourceSettingsCache::find(OrgId orgId, const DataSourceRef &ref)
{
    const std::lock_guard lock(m_mutex);
    Entry &entry = m_sources[{orgId, ref.uid}];
    Result<Settings> found = entry.settings ? *entry.settings : tl::unexpected(toError(SqlFailure::ConnectionLost));
    entry.isCurrent &= found && *found; // no event announces the end of these cases
    return found;
}

void SourceSettingsCache::forget()
{
    const std::lock_guard lock(m_mutex);
    for (auto &[key, entry] : m_sources)
        entry.isCurrent = false;
}

Result<void> SourceSettingsCache::load(DataSourceRegistry &stored, OrgId orgId, const std::string &uid)
{
    std::unique_lock lock(m_mutex);
    Entry &entry = m_sources[{orgId, uid}];
    if (std::exchange(entry.isCurrent, true))
        return {};
    lock.unlock();
    auto found = stored.find(orgId, {{}, uid});
    lock.lock();
    if (!found && found.error().code == ErrorCode::Unavailable) {
        entry.isCurrent = false;
        return tl::unexpected(found.error());
    }
    entry.settings = std::move(found);
    return {};
}

Result<void> SourceSettingsCache::refresh(DataSourceRegistry &stored)
{
    std::unique_lock lock(m_mutex);
    for (const auto &[key, entry] : m_sources) {
        lock.unlock();
        TRY(load(stored, key.first, key.second));
        lock.lock();
    }
    return {};
}

} // namespace mdash
