#pragma once

#include "api/contenttransfer.h"
#include "panels/queries/datasourcelist.h"

namespace mdash {

/// Maps the data sources of an export to those of the importing organisation.
class SourceMapping
{
public:
    /// Fails with InvalidInput if a `mapTo` is not the uid of a data source of that type in @p local.
    [[nodiscard]] static Result<SourceMapping> of(const std::vector<ExportedDataSource> &exported, DataSourceList local);

    /// Returns the dashboard or panel @p json with its references replaced. Adds a note for each data source that is missing, or that
    /// was chosen only because of its type.
    [[nodiscard]] std::string apply(const JsonValue &json, UserTextList &notes) const;

private:
    [[nodiscard]] const DataSourceEntry *replacementOf(const SourceRef &ref, UserTextList &notes) const;

    DataSourceList m_local;
    std::map<std::string, ExportedDataSource> m_exported; // by uid and by name
};

} // namespace mdash
