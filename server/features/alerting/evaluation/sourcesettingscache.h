#pragma once

#include "features/datasources/datasourceregistry.h"

#include <map>
#include <mutex>

namespace mdash {

/// Settings of the data sources that rules ask, so that an evaluation needs no database. One per node; thread-safe. The event "datasource"
/// makes it forget.
class KnownSources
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
        m_sources.insert_or_assign({orgId, uid}, std::move(source));
    }
    void forget()
    {
        const std::lock_guard lock(m_mutex);
        m_sources.clear();
    }

private:
    mutable std::mutex m_mutex; // guards m_sources
    std::map<std::pair<OrgId, std::string>, Settings> m_sources;
};

/// A registry that asks another one only for what is not known yet.
class RememberingRegistry final : public DataSourceRegistry
{
public:
    RememberingRegistry(DataSourceRegistry &inner, KnownSources &known) : m_inner(inner), m_known(known) {}

    Result<Settings> find(OrgId orgId, const DataSourceRef &ref) override
    {
        if (auto source = m_known.find(orgId, ref.uid))
            return source;
        auto found = m_inner.find(orgId, ref);
        if (found && *found)
            m_known.put(orgId, ref.uid, *found);
        return found;
    }

private:
    DataSourceRegistry &m_inner;
    KnownSources &m_known;
};

} // namespace mdash
