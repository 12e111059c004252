#include "features/operations/backup/backupfile.h"

#include "base/try.h"
#include "platform/crypto/digest.h"

#include <QDataStream>
#include <QFileInfo>
#include <QtEndian>

#include <array>
#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QByteArray backupSignature = "Metrics Dashboard backup, format "_ba, backupFirstLine = backupSignature + "1\n";
constexpr auto backupEncoding = QDataStream::Qt_6_0;
constexpr qint64 backupHashBytes = 32, maxBackupBlockBytes = 256 << 20;

enum class BackupValue : quint8 { Null, Integer, Real, Text, Bytes };

// Pages have the encoding of QDataStream, which takes several times as long for their many small values.
template<class Number>
void appendBackupNumber(std::string &out, BackupValue kind, Number number)
{
    std::array<char, 1 + sizeof number> bytes{static_cast<char>(kind)};
    qToBigEndian(number, &bytes[1]);
    out.append(bytes.data(), bytes.size());
}

void appendBackupValue(std::string &out, const SqlValue &value)
{
    const auto appendBytes = [&](BackupValue kind, const QByteArray &bytes) {
        appendBackupNumber(out, kind, static_cast<quint32>(bytes.size()));
        out.append(bytes.constData(), static_cast<std::size_t>(bytes.size()));
    };
    if (const auto *integer = std::get_if<qint64>(&value.content()))
        appendBackupNumber(out, BackupValue::Integer, *integer);
    else if (const auto *real = std::get_if<double>(&value.content()))
        appendBackupNumber(out, BackupValue::Real, *real);
    else if (const auto *text = std::get_if<SqlValue::Utf8>(&value.content()))
        appendBytes(BackupValue::Text, text->bytes);
    else if (const auto *bytes = std::get_if<QByteArray>(&value.content()))
        appendBytes(BackupValue::Bytes, *bytes);
    else
        out += static_cast<char>(BackupValue::Null);
}

template<class Value>
Value decodedFrom(QDataStream &in)
{
    Value value{};
    in >> value;
    return value;
}

template<class Number>
std::optional<Number> takeBackupNumber(std::string_view &in)
{
    if (in.size() < sizeof(Number))
        return std::nullopt;
    return qFromBigEndian<Number>(std::exchange(in, in.substr(sizeof(Number))).data());
}

/// Moves the first value of @p in to @p row. False if it is cut or of an unknown kind.
bool takeBackupValue(std::string_view &in, TableRow &row)
{
    const auto add = [&](const auto &number) {
        row.emplace_back(number.value_or(0));
        return number.has_value();
    };
    const auto kind = takeBackupNumber<quint8>(in).transform([](quint8 number) { return BackupValue{number}; });
    if (kind == BackupValue::Integer)
        return add(takeBackupNumber<qint64>(in));
    if (kind == BackupValue::Real)
        return add(takeBackupNumber<double>(in));
    if (kind != BackupValue::Text && kind != BackupValue::Bytes) {
        row.emplace_back(std::nullopt);
        return kind == BackupValue::Null;
    }
    constexpr quint32 nullBytesLength = 0xffff'ffff; // of a null QByteArray
    const auto length = takeBackupNumber<quint32>(in);
    if (!length || (*length != nullBytesLength && *length > in.size()))
        return false;
    const std::string_view bytes = in.substr(0, *length == nullBytesLength ? 0 : *length);
    in.remove_prefix(bytes.size());
    row.push_back(kind == BackupValue::Text ? SqlValue::text(bytes) : SqlValue(QByteArray(bytes.data(), std::ssize(bytes))));
    return true;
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
    std::string content;
    for (const TableRow &row : rows) {
        for (const SqlValue &value : row)
            appendBackupValue(content, value);
    }
    return writeBlock(QByteArray::fromRawData(content.data(), std::ssize(content)));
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
    std::vector<TableRow> rows;
    for (std::string_view in(content.begin(), content.end()); !in.empty();) {
        TableRow &row = rows.emplace_back();
        row.reserve(table.columns.size());
        while (row.size() < table.columns.size()) {
            if (!takeBackupValue(in, row))
                return damaged();
        }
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
