#pragma once

#include "features/operations/dbmigration/tablerows.h"
#include "platform/storage/schemastore.h"

#include <QFile>
#include <QSaveFile>

namespace mdash {

/// Describes the database that a backup was taken from. README.md has the file format.
struct BackupHeader
{
    SchemaState schema;
    QString keyCheck;
    QStringList steps; // checksums of the schema migrations that had run
    std::vector<TableSchema> tables; // the file has only the names of tables and columns
    SerialCounters counters;
};

using BackupSink = std::function<Result<void>(const QByteArray &)>;

/// Writes the header, then each table's pages followed by an empty page.
class BackupWriter
{
public:
    explicit BackupWriter(BackupSink sink) : m_sink(std::move(sink)) {}

    Result<void> begin(const BackupHeader &header);
    Result<void> writePage(std::span<const TableRow> rows);

private:
    Result<void> writeBlock(const QByteArray &content);

    const BackupSink m_sink;
    QByteArray m_hash; // of all blocks so far
};

/// The file appears only on commit(), readable only by its owner.
class NewBackupFile
{
public:
    explicit NewBackupFile(const QString &path) : m_file(path) {}

    /// Refuses to replace anything but a backup or an empty file.
    Result<void> open();
    Result<void> write(const QByteArray &bytes) { return require(m_file.write(bytes) == bytes.size()); }
    Result<void> commit();

private:
    Result<void> require(bool isWritten) const;

    QSaveFile m_file;
};

/// Reads what BackupWriter wrote. Each block is verified before it is decoded.
class BackupReader
{
public:
    explicit BackupReader(const QString &path) : m_file(path) {}

    /// Starts reading, or starts again.
    Result<BackupHeader> begin();
    /// Empty at the end of @p table.
    Result<std::vector<TableRow>> nextPage(const TableSchema &table);
    /// Reads everything after the header. Returns the number of rows.
    Result<qint64> verify(const BackupHeader &header);

private:
    Result<QByteArray> readBlock();
    [[nodiscard]] tl::unexpected<Error> damaged() const;

    QFile m_file;
    QByteArray m_hash;
};

} // namespace mdash
