#pragma once

#include "features/datasources/datasources/datasourceregistry.h"

#include <map>
#include <mutex>

namespace mdash {

/// Caches the settings of the data sources that rules query, so that an evaluation needs no database access. One per node; thread-safe. The
/// event "datasource" invalidates the cache.
class SourceSettingsCache
{
public:
    using Settings = DataSourceRegistry::Settings;

    [[nodiscard]] Settings find(OrgId orgId, const std::string &uid) const
    {
        const std::lock_guard lock(m_mutex);
        const auto found = m_sources.find({orgId, uid});
        return found == m_sources.end() ? nullptr : found->second;
    }
    void put(OrgId orgId, const std::string &uid, Settings source)
    {
        const std::lock_guard lock(m_mutex);
        m_outdated.erase({orgId, uid});
        if (source && source->olderNodes.isEmpty())
            m_sources.insert_or_assign({orgId, uid}, std::move(source));
    }
    void forget()
    {
        const std::lock_guard lock(m_mutex);
        m_sources.merge(m_outdated);
        m_outdated = std::exchange(m_sources, {});
    }
    /// The settings from before forget(), for use while the database is unavailable.
    [[nodiscard]] Settings findOutdated(OrgId orgId, const std::string &uid) const
    {
        const std::lock_guard lock(m_mutex);
        const auto found = m_outdated.find({orgId, uid});
        return found == m_outdated.end() ? nullptr : found->second;
    }

private:
    mutable std::mutex m_mutex; // guards the members below
    std::map<std::pair<OrgId, std::string>, Settings> m_sources, m_outdated;
};

/// A registry that queries another one only on a cache miss.
class CachingRegistry final : public DataSourceRegistry
{
public:
    CachingRegistry(DataSourceRegistry &inner, SourceSettingsCache &known) : m_inner(inner), m_known(known) {}

    Result<Settings> find(OrgId orgId, const DataSourceRef &ref) override
    {
        if (auto source = m_known.find(orgId, ref.uid))
            return source;
        auto found = m_inner.find(orgId, ref);
        if (found)
            m_known.put(orgId, ref.uid, *found);
        else if (auto outdated = m_known.findOutdated(orgId, ref.uid); outdated && found.error().code == ErrorCode::Unavailable)
            return outdated;
        return found;
    }

private:
    DataSourceRegistry &m_inner;
    SourceSettingsCache &m_known;
};

} // namespace mdash
