#pragma once

#include "base/epochtime.h"
#include "features/outage/copy/clusterfacts.h"

namespace mdash {

/// What a copy says about itself.
struct CopyHeader
{
    ClusterFacts cluster; // at the time of the copied snapshot
    QString nodeId;
    QStringList databases; // "host/name"
    bool isMigrating = false; // the schema or the database
    QString layout; // the tables and columns; see copyLayout()

    [[nodiscard]] TimePoint copiedAt() const { return fromEpochMillis(cluster.time); }
};
template<>
inline constexpr auto members<CopyHeader> =
    MemberList{member("cluster", &CopyHeader::cluster), member("nodeId", &CopyHeader::nodeId), member("databases", &CopyHeader::databases),
               member("migrating", &CopyHeader::isMigrating), member("layout", &CopyHeader::layout)};

/// The files of outage mode, in a directory that only the owner can read.
struct OutageFiles
{
    explicit OutageFiles(const QString &dataDirectory) : directory(dataDirectory + QStringLiteral("/outage")) {}
    Result<void> createDirectory() const;
    [[nodiscard]] bool isDiskFull() const;

    const QString directory;
    const QString copy = directory + QStringLiteral("/copy.db");
    const QString workingDirectory = directory + QStringLiteral("/working"), workingCopy = workingDirectory + QStringLiteral("/copy.db");
    const QString readsEnded = directory + QStringLiteral("/reads-ended"); // exists after "admin end-outage-reads"
};

[[nodiscard]] DatabaseOptions localFileOptions(const QString &path);
void removeSqliteFile(const QString &path);

/// A hash of this program's migrations and copied tables.
[[nodiscard]] QString copyLayout();
/// Creates or completes the schema.
Result<void> migrateCopy(Database &copy);
/// messageId of the only error that justifies discarding a file.
inline const QString fileDamaged = QStringLiteral("outage.fileDamaged");
/// Nullopt if there is no such file, or its first copy has not finished. Fails with `fileDamaged` if any part of it is damaged, and with
/// another messageId if it cannot be read now.
[[nodiscard]] Result<std::optional<CopyHeader>> verifyCopy(const QString &path);
[[nodiscard]] Result<std::optional<CopyHeader>> readCopyHeader(Database &copy);
Result<void> writeCopyHeader(Database &copy, const CopyHeader &header);

} // namespace mdash
