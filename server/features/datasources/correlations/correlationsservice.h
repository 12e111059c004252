#pragma once

#include "features/datasources/correlations/correlationsstore.h"
#include "features/datasources/datasources/datasourcesservice.h"

namespace mdash {

/// What a client sends to make or change one. For a change, what is absent stays.
struct CorrelationDraft
{
    QString targetUid;
    std::optional<QString> label, description;
    std::vector<std::pair<std::string, std::string>> config; // members of the config object: name, JSON text
};

/// Rules of correlations. One per worker. Role checks are the routes'.
class CorrelationsService
{
public:
    CorrelationsService(CorrelationsStore &store, DataSourcesService &sources) : m_store(store), m_sources(sources) {}

    [[nodiscard]] Result<std::vector<Correlation>> all(OrgId orgId) { return m_store.list(orgId, DataSourceId{}); }
    /// Fails with NotFound for an unknown source, as all below.
    [[nodiscard]] Result<std::vector<Correlation>> from(OrgId orgId, const QString &sourceUid);
    [[nodiscard]] Result<Correlation> find(OrgId orgId, const QString &sourceUid, const QString &uid);
    /// Writing fails with Forbidden for a source that is read only.
    [[nodiscard]] Result<Correlation> create(OrgId orgId, const QString &sourceUid, const CorrelationDraft &draft);
    [[nodiscard]] Result<Correlation> change(OrgId orgId, const QString &sourceUid, const QString &uid, const CorrelationDraft &draft);
    Result<void> remove(OrgId orgId, const QString &sourceUid, const QString &uid);

private:
    [[nodiscard]] Result<DataSource> source(OrgId orgId, const QString &uid);
    [[nodiscard]] Result<DataSource> writableSource(OrgId orgId, const QString &uid);

    CorrelationsStore &m_store;
    DataSourcesService &m_sources;
};

} // namespace mdash
