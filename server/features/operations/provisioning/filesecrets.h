#pragma once

#include "features/datasources/datasources/datasourcesservice.h"

namespace mdash {

/// Decides what a provisioning file does to the stored secrets of its data source. One per worker.
class FileSecrets
{
public:
    FileSecrets(Database &database, DataSourcesService &sources) : m_store(database), m_sources(sources) {}

    /// The secrets to write, with empty ones for those to delete: what has left the file, and, if the file names a new origin, whatever it
    /// does not give.
    [[nodiscard]] Result<QMap<QString, Secret>> changes(OrgId orgId, const DataSource &stored, const DataSourceDraft &file);
    /// Marks the stored secrets that have the values of @p file as coming from it.
    Result<void> mark(OrgId orgId, DataSourceId id, const DataSourceDraft &file);

private:
    Result<QMap<QString, Secret>> storedIn(OrgId orgId, DataSourceId id);

    DataSourcesStore m_store;
    DataSourcesService &m_sources;
};

} // namespace mdash
