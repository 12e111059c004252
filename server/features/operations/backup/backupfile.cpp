#include "features/operations/backup/backupfile.h"

#include "base/try.h"
#include "platform/crypto/digest.h"

#include <QDataStream>
#include <QFileInfo>
#include <QtEndian>

#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QByteArray backupSignature = "Metrics Dashboard backup, format "_ba, backupFirstLine = backupSignature + "1\n";
constexpr auto backupEncoding = QDataStream::Qt_6_0;
constexpr qint64 backupHashBytes = 32, maxBackupBlockBytes = 256 << 20;

enum class BackupValue : quint8 { Null, Integer, Real, Text, Bytes };

void writeBackupValue(QDataStream &out, const SqlValue &value)
{
    if (const auto *integer = std::get_if<qint64>(&value.content()))
        out << BackupValue::Integer << *integer;
    else if (const auto *real = std::get_if<double>(&value.content()))
        out << BackupValue::Real << *real;
    else if (const auto *text = std::get_if<SqlValue::Utf8>(&value.content()))
        out << BackupValue::Text << text->bytes;
    else if (const auto *bytes = std::get_if<QByteArray>(&value.content()))
        out << BackupValue::Bytes << *bytes;
    else
        out << BackupValue::Null;
}

template<class Value>
Value decodedFrom(QDataStream &in)
{
    Value value{};
    in >> value;
    return value;
}

SqlValue readBackupValue(QDataStream &in)
{
    switch (decodedFrom<BackupValue>(in)) {
    case BackupValue::Null: return std::nullopt;
    case BackupValue::Integer: return decodedFrom<qint64>(in);
    case BackupValue::Real: return decodedFrom<double>(in);
    case BackupValue::Text: return SqlValue::text(decodedFrom<QByteArray>(in).toStdString());
    case BackupValue::Bytes: return decodedFrom<QByteArray>(in);
    }
    in.setStatus(QDataStream::ReadCorruptData);
    return std::nullopt;
}

bool backupMayReplace(const QString &path)
{
    QFile file(path);
    return !file.exists() || (QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) &&
                              (file.size() == 0 || file.read(backupSignature.size()) == backupSignature));
}

} // namespace

Result<void> NewBackupFile::require(bool isWritten) const
{
    if (isWritten)
        return {};
    const QString reason = m_file.error() == QFile::NoError ? qt_error_string() : m_file.errorString();
    return fail(ErrorCode::Internal, u"%1 cannot be written: %2"_s.arg(m_file.fileName(), reason));
}

Result<void> BackupWriter::writeBlock(const QByteArray &content)
{
    if (content.size() > maxBackupBlockBytes / 2)
        return fail(ErrorCode::InvalidInput, u"a row has %1 bytes, expected at most %2"_s.arg(content.size()).arg(maxBackupBlockBytes / 2));
    const QByteArray compressed = qCompress(content, 1);
    m_hash = sha256(QByteArray(m_hash + sha256(compressed)));
    QByteArray block(sizeof(quint32), 0);
    qToBigEndian(static_cast<quint32>(compressed.size()), block.data());
    block.append(m_hash).append(compressed);
    return m_sink(block);
}

Result<void> NewBackupFile::open()
{
    if (!backupMayReplace(m_file.fileName()))
        return fail(ErrorCode::InvalidInput, u"%1 exists and is not a backup; choose another file"_s.arg(m_file.fileName()));
    return require(m_file.open(QIODevice::WriteOnly) && m_file.setPermissions(QFile::ReadOwner | QFile::WriteOwner));
}

Result<void> BackupWriter::begin(const BackupHeader &header)
{
    TRY(m_sink(backupFirstLine));
    QByteArray content;
    QDataStream out(&content, QIODevice::WriteOnly);
    out.setVersion(backupEncoding);
    out << header.schema.clusterId << header.schema.expanded << header.schema.contracted << header.keyCheck << header.steps.join(u' ');
    for (const TableSchema &table : header.tables)
        out << table.name << table.columnNames().join(u' ') << header.counters.at(table.name);
    return writeBlock(content);
}

Result<void> BackupWriter::writePage(std::span<const TableRow> rows)
{
    QByteArray content;
    QDataStream out(&content, QIODevice::WriteOnly);
    out.setVersion(backupEncoding);
    for (const TableRow &row : rows) {
        for (const SqlValue &value : row)
            writeBackupValue(out, value);
    }
    return writeBlock(content);
}

Result<void> NewBackupFile::commit()
{
    return require(m_file.flush() && fsync(m_file.handle()) == 0 && m_file.commit()); // QSaveFile ignores a failed fsync()
}

tl::unexpected<Error> BackupReader::damaged() const
{
    return fail(ErrorCode::InvalidInput, u"%1 is damaged or truncated: checksum verification failed at byte %2; use another backup"_s.arg(
                                             m_file.fileName(), QString::number(m_file.pos())));
}

Result<QByteArray> BackupReader::readBlock()
{
    const QByteArray length = m_file.read(sizeof(quint32)), hash = m_file.read(backupHashBytes);
    const qint64 size = hash.size() == backupHashBytes ? qFromBigEndian<quint32>(length.constData()) : 0;
    if (size < length.size() || size > std::min(maxBackupBlockBytes, m_file.bytesAvailable()))
        return damaged();
    const QByteArray compressed = m_file.read(size);
    m_hash = sha256(QByteArray(m_hash + sha256(compressed)));
    if (m_hash != hash)
        return damaged();
    const qint64 expected = qFromBigEndian<quint32>(compressed.constData());
    const QByteArray content = expected > maxBackupBlockBytes ? QByteArray() : qUncompress(compressed);
    if (content.size() != expected)
        return damaged();
    return content;
}

Result<BackupHeader> BackupReader::begin()
{
    if (!QFileInfo(m_file).isFile())
        return fail(ErrorCode::InvalidInput, u"%1 does not exist or is not a regular file"_s.arg(m_file.fileName()));
    if (!(m_file.isOpen() ? m_file.seek(0) : m_file.open(QIODevice::ReadOnly)))
        return fail(ErrorCode::InvalidInput, u"%1 cannot be read: %2"_s.arg(m_file.fileName(), m_file.errorString()));
    const QByteArray line = m_file.read(backupFirstLine.size());
    if (!line.isEmpty() && line != backupFirstLine && backupFirstLine.startsWith(line))
        return damaged();
    if (line != backupFirstLine)
        return fail(ErrorCode::InvalidInput,
                    m_file.fileName() + (line.startsWith(backupSignature)
                                             ? u" has the format of a newer release; restore it with that release"_s
                                             : u" is not a backup; expected a file written by the backup command"_s));
    m_hash.clear();
    const QByteArray content = TRY(readBlock());
    QDataStream in(content);
    in.setVersion(backupEncoding);
    BackupHeader header;
    in >> header.schema.clusterId >> header.schema.expanded >> header.schema.contracted >> header.keyCheck;
    header.steps = decodedFrom<QString>(in).split(u' ');
    while (!in.atEnd() && in.status() == QDataStream::Ok) {
        TableSchema &table = header.tables.emplace_back(TableSchema{.name = decodedFrom<QString>(in)});
        for (const QString &column : decodedFrom<QString>(in).split(u' '))
            table.columns.push_back({column});
        in >> header.counters[table.name];
    }
    if (in.status() != QDataStream::Ok)
        return damaged();
    return header;
}

Result<std::vector<TableRow>> BackupReader::nextPage(const TableSchema &table)
{
    const QByteArray content = TRY(readBlock());
    QDataStream in(content);
    in.setVersion(backupEncoding);
    std::vector<TableRow> rows;
    while (!in.atEnd()) {
        std::generate_n(std::back_inserter(rows.emplace_back()), table.columns.size(), [&] { return readBackupValue(in); });
        if (in.status() != QDataStream::Ok)
            return damaged();
    }
    return rows;
}

Result<qint64> BackupReader::verify(const BackupHeader &header)
{
    qint64 rows = 0;
    for (auto table = header.tables.begin(); table != header.tables.end();) {
        const auto page = TRY(nextPage(*table));
        rows += std::ssize(page);
        if (page.empty())
            ++table;
    }
    if (!m_file.atEnd())
        return damaged();
    return rows;
}

} // namespace mdash
