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
    qint64 partlyUpdatedAt = 0; // when all but the alert states and locked tables were copied, if that was later; otherwise 0

    /// Its users, permissions and rules are of this time.
    [[nodiscard]] TimePoint copiedAt() const { return fromEpochMillis(std::max(cluster.time, partlyUpdatedAt)); }
    [[nodiscard]] bool isUsable(TimePoint now, Millis maxAge) const { return !isMigrating && now - copiedAt() < maxAge; }
};
template<>
inline constexpr auto members<CopyHeader> =
    MemberList{member("cluster", &CopyHeader::cluster),     member("nodeId", &CopyHeader::nodeId),
               member("databases", &CopyHeader::databases), member("migrating", &CopyHeader::isMigrating),
               member("layout", &CopyHeader::layout),       sparse("partlyUpdatedAt", &CopyHeader::partlyUpdatedAt)};

/// The files of outage mode, in a directory that only the owner can read.
struct OutageFiles
{
    explicit OutageFiles(QString data) : dataDirectory(std::move(data)) {}
    Result<void> createDirectory() const;
    [[nodiscard]] bool isDiskFull() const;
    /// In bytes, for the working copy and the journal.
    [[nodiscard]] qint64 roomNeeded() const;
    /// A quota shows only if it @p allocates that room for a moment.
    [[nodiscard]] bool hasRoom(bool allocates) const;

    const QString dataDirectory, directory = dataDirectory + QStringLiteral("/outage");
    const QString copy = directory + QStringLiteral("/copy.db");
    const QString workingDirectory = directory + QStringLiteral("/working"), workingCopy = workingDirectory + QStringLiteral("/copy.db");
    const QString readsEnded = directory + QStringLiteral("/reads-ended"); // exists after "admin end-outage-reads"
    const QString databaseSeen = directory + QStringLiteral("/database-seen"); // its time shows that an older copy lacks changes
    const QString databaseEmptied = directory + QStringLiteral("/database-emptied"); // exists from then until the node joins again
    const QString alertOpen = directory + QStringLiteral("/alert-open"); // exists while a receiver may hold DatabaseUnavailable
    const QString readsAuthorised = workingDirectory + QStringLiteral("/reads-authorised"); // holds the operator's name
};

[[nodiscard]] DatabaseOptions localFileOptions(const QString &path);
void removeSqliteFile(const QString &path);

/// A hash of this program's migrations and copied tables.
[[nodiscard]] QString copyLayout();
/// Creates or completes the schema.
Result<void> migrateCopy(Database &copy);
/// messageId of the only error that justifies setting a file aside.
inline const QString fileDamaged = QStringLiteral("outage.fileDamaged");
/// Nullopt if there is no such file, or its first copy has not finished. Fails with `fileDamaged` if any part of it is damaged, and with
/// another messageId if it cannot be read now.
[[nodiscard]] Result<std::optional<CopyHeader>> verifyCopy(const QString &path);
/// Call before the copy is updated from the cluster @p clusterId. Sets it aside if it is damaged or of another cluster, and returns true
/// then. Removes one of that cluster which this program cannot continue.
[[nodiscard]] Result<bool> makeWayForCopy(const OutageFiles &files, const QString &clusterId);
/// The cluster whose copy is in @p dataDirectory. Empty if there is none that can be read.
[[nodiscard]] QString clusterOfCopyIn(const QString &dataDirectory);
[[nodiscard]] Result<std::optional<CopyHeader>> readCopyHeader(Database &copy);
Result<void> writeCopyHeader(Database &copy, const CopyHeader &header);

} // namespace mdash
