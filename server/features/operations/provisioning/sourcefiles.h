#pragma once

#include "features/datasources/correlations/correlationsservice.h"
#include "features/operations/provisioning/appliedentries.h"
#include "features/operations/provisioning/filesecrets.h"
#include "features/operations/provisioning/provisioningfiles.h"
#include "features/operations/provisioning/provisioningstore.h"

#include <set>

namespace mdash {

/// The data sources of `provisioning/datasources/*.yaml`. A user's edit of an editable one stays until its entry changes. One per worker.
class SourceFiles
{
public:
    using Files = std::vector<DataSourcesFile>;

    SourceFiles(Database &database, DataSourcesService &sources, CorrelationsService &correlations, const Fingerprints &fingerprints)
        : m_database(database), m_store(database), m_sources(sources), m_correlations(correlations), m_secrets(database, sources),
          m_entries(database, fingerprints, QStringLiteral("data-source"))
    {}

    [[nodiscard]] Result<bool> hasProvisioned() { return m_store.hasProvisionedSources(); }
    /// False if something could not be saved.
    Result<bool> apply(Files files, const UnreadItems &unread);
    /// For files that are already applied: records their entries and secrets, and changes no data source.
    Result<void> adopt(Files files);

private:
    using Source = ProvisioningStore::Prunable;
    Result<std::optional<DataSource>> meantSource(const ProvisionedSource &wanted, const Files &files);
    /// What would make @p stored equal to @p wanted. Nullopt if it is.
    Result<std::optional<DataSourceDraft>> changeOf(const ProvisionedSource &wanted, const DataSource &stored);
    Result<DataSource> applySource(const ProvisionedSource &wanted, const Files &files, const ProvisioningRules &rules);
    [[nodiscard]] QString printOf(const ProvisionedSource &wanted) const;
    Result<void> record(const ProvisionedSource &wanted, const DataSource &stored, bool isEdited = false);
    Result<void> prune(const Files &files, bool mayDelete);

    Database &m_database;
    ProvisioningStore m_store;
    DataSourcesService &m_sources;
    CorrelationsService &m_correlations;
    FileSecrets m_secrets;
    AppliedEntries m_entries; // by the id of the data source, which outlasts a rename
};

} // namespace mdash
