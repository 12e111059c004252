#pragma once

#include "features/outage/copy/copyfile.h"
#include "features/outage/copy/tablesync.h"

#include <QSet>

namespace mdash {

/// Brings the local copy up to date, from one snapshot and in one transaction. Use from one thread, and discard it after a failure.
class CopyWriter
{
public:
    static constexpr Millis lockTimeout{1'000}; // a locked table must not delay the others

    CopyWriter(std::unique_ptr<Database> source, QString path, std::function<bool()> isCancelled)
        : m_source(std::move(source)), m_path(std::move(path)), m_isCancelled(std::move(isCancelled))
    {}

    /// @p header names the node, the databases, the cluster and its clock offset. Fails if the source has another cluster's data. Returns
    /// the stored header, which is missing only if a migration prevents the first copy. With @p isPartial, which requires an earlier
    /// copy, the alert states and the locked tables are neither read nor changed.
    Result<std::optional<CopyHeader>> update(CopyHeader header, bool isPartial);
    /// Whether the database has been restored, or has lost commits, since the copy with @p header was made.
    Result<bool> isSourceOlderThan(const CopyHeader &header);
    [[nodiscard]] Database &source() { return *m_source; }

private:
    [[nodiscard]] Result<std::unique_ptr<Database>> openCopy();
    [[nodiscard]] Result<bool> isMigrating();
    Result<void> readSchemas(Database &copy);
    Result<bool> mayHaveChanged(const ClusterFacts &cluster);
    Result<void> copyTables(Database &copy, const ClusterFacts &cluster, const QSet<QString> &omitted);
    Result<void> readSource(const std::function<Result<void>()> &read);
    Result<QSet<QString>> tablesToOmit();

    const std::unique_ptr<Database> m_source;
    const QString m_path;
    const std::function<bool()> m_isCancelled;
    std::vector<TableSync> m_tables;
    qint64 m_storedTime = 0; // of the header that this object wrote last
    qint64 m_comparedEvent = -1, m_comparedAt = 0; // when all tables were last compared
    QString m_comparedAccounts; // their stamp at that time
};

} // namespace mdash
