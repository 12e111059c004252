#pragma once

#include "features/datasources/correlations/correlationdraft.h"
#include "features/datasources/correlations/correlationsstore.h"
#include "features/datasources/datasources/datasourcesservice.h"

namespace mdash {

/// Rules of correlations. One per worker. Role checks are the routes'.
class CorrelationsService
{
public:
    CorrelationsService(CorrelationsStore &store, DataSourcesService &sources) : m_store(store), m_sources(sources) {}

    [[nodiscard]] Result<std::vector<Correlation>> all(OrgId orgId) { return m_store.list(orgId, DataSourceId{}); }
    /// Fails with NotFound for an unknown source, as all below.
    [[nodiscard]] Result<std::vector<Correlation>> from(OrgId orgId, const QString &sourceUid);
    [[nodiscard]] Result<Correlation> find(OrgId orgId, const QString &sourceUid, const QString &uid);
    /// Writing fails with Forbidden for a source that is read only, and for a provisioned correlation.
    [[nodiscard]] Result<Correlation> create(OrgId orgId, const QString &sourceUid, const CorrelationDraft &draft);
    [[nodiscard]] Result<Correlation> change(OrgId orgId, const QString &sourceUid, const QString &uid, const CorrelationDraft &draft);
    Result<void> remove(OrgId orgId, const QString &sourceUid, const QString &uid);
    /// Makes the JSON array @p list the provisioned correlations of @p from. Writes nothing if they are equal, or if one is invalid.
    Result<void> provision(OrgId orgId, const DataSource &from, const std::string &list);

private:
    /// Without a uid.
    [[nodiscard]] Result<Correlation> correlationOf(OrgId orgId, const DataSource &from, const CorrelationDraft &draft);
    [[nodiscard]] Result<Correlation> findWritable(OrgId orgId, const QString &sourceUid, const QString &uid);
    [[nodiscard]] Result<DataSource> source(OrgId orgId, const QString &uid);

    CorrelationsStore &m_store;
    DataSourcesService &m_sources;
};

} // namespace mdash
