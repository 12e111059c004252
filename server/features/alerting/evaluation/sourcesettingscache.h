#pragma once

#include "features/datasources/datasources/datasourceregistry.h"

#include <mutex>

namespace mdash {

/// The settings of the data sources that rules use. Evaluation only reads them here, and one other thread loads them. Thread-safe.
class SourceSettingsCache final : public DataSourceRegistry
{
public:
    /// Fails as Unavailable until the data source is loaded.
    Result<Settings> find(OrgId orgId, const DataSourceRef &ref) override;
    /// The settings stay in use until they are loaded again.
    void forget();

    /// Does nothing if they are current. Fails only if the database is unavailable.
    Result<void> load(DataSourceRegistry &stored, OrgId orgId, const std::string &uid);
    /// Loads those that are missing or outdated.
    Result<void> refresh(DataSourceRegistry &stored);

private:
    struct Entry
    {
        std::optional<Result<Settings>> settings;
        bool isCurrent = false;
    };

    std::mutex m_mutex; // guards m_sources
    std::map<std::pair<OrgId, std::string>, Entry> m_sources; // none is ever erased
};

} // namespace mdash
