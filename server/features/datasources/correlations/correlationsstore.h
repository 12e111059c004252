#pragma once

#include "platform/storage/database.h"

#include "base/id.h"

namespace mdash {

/// A link from a field of a data source's answers to a query of another one.
struct Correlation
{
    QString uid;
    DataSourceId sourceId, targetId; // targetId is 0 for a link elsewhere
    QString sourceUid, targetUid;
    QString label, description;
    std::string config; // a JSON object

    static constexpr QLatin1StringView provisionedPrefix{"file-"}; // of the uid; a random uid has no hyphen
    [[nodiscard]] bool isProvisioned() const { return uid.startsWith(provisionedPrefix); }
};

/// Rows of correlation.
class CorrelationsStore
{
public:
    explicit CorrelationsStore(Database &database) : m_database(database) {}

    /// Those of one source, or of the whole organisation for 0; oldest first.
    [[nodiscard]] Result<std::vector<Correlation>> list(OrgId orgId, DataSourceId source);
    [[nodiscard]] Result<std::optional<Correlation>> find(OrgId orgId, DataSourceId source, const QString &uid);
    Result<void> insert(OrgId orgId, const Correlation &correlation);
    /// Changes label, description and config.
    Result<void> update(OrgId orgId, const Correlation &correlation);
    /// False if there was none.
    Result<bool> remove(OrgId orgId, DataSourceId source, const QString &uid);

private:
    Database &m_database;
};

} // namespace mdash
