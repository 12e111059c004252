#include "features/outage/copy/copyfile.h"

#include "api/describedjson.h"
#include "base/try.h"
#include "platform/crypto/digest.h"
#include "platform/storage/dialect.h"
#include "platform/storage/migrator.h"
#include "platform/storage/sqlitecopy.h"
#include "platform/storage/tabledeclaration.h"

#include <QDir>
#include <QStorageInfo>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

Result<void> OutageFiles::createDirectory() const
{
    if (QFileInfo(directory).isDir() || QDir().mkdir(directory, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner))
        return {};
    return fail(ErrorCode::Unavailable, userText("outage.cannotCreate", u"%1 cannot be created"_s, directory));
}

bool OutageFiles::isDiskFull() const
{
    constexpr qint64 leastRoom = 1 << 20;
    const QStorageInfo disk(directory);
    return disk.bytesTotal() > 0 && disk.bytesAvailable() < leastRoom;
}

DatabaseOptions localFileOptions(const QString &path)
{
    DatabaseOptions options;
    options.path = path;
    options.isAuxiliary = true;
    options.statementTimeout = 10min; // checking or duplicating a large file is one statement
    return options;
}

void removeSqliteFile(const QString &path)
{
    for (const auto &suffix : {"-wal"_L1, "-shm"_L1, ""_L1})
        QFile::remove(path + suffix);
}

QString copyLayout()
{
    QStringList parts = QDir(MigrationOptions().folder).entryList();
    for (const TableDeclaration &table : declaredTables())
        parts << table.name << QString::number(static_cast<int>(table.copied)) << table.withheld;
    return QString::fromLatin1(sha256Hex(parts.join(u' ').toUtf8()));
}

Result<void> migrateCopy(Database &copy)
{
    return migrate(copy, {.isQuiet = true});
}

Result<std::optional<CopyHeader>> readCopyHeader(Database &copy)
{
    const auto first = [](const Row &row) { return row.utf8(0); };
    const auto table = TRY(copy.selectOne(copy.dialect().tableExists(), {u"copy_header"_s}, first));
    if (!table)
        return std::nullopt;
    const auto text = TRY(copy.selectOne(u"SELECT body FROM copy_header"_s, {}, first));
    return readResponse<CopyHeader>(text.value_or(std::string()));
}

Result<std::optional<CopyHeader>> verifyCopy(const QString &path)
{
    if (!QFile::exists(path))
        return std::nullopt;
    const auto damage = findSqliteDamage(localFileOptions(path));
    if (damage && *damage)
        return fail(ErrorCode::Unavailable, **damage, fileDamaged);
    const auto copy = TRY(Database::open(localFileOptions(path)));
    if (!damage)
        qWarning().noquote() << path << "could not be checked for damage, and is used as it is:" << damage.error().detail;
    return readCopyHeader(*copy);
}

Result<void> writeCopyHeader(Database &copy, const CopyHeader &header)
{
    TRY(copy.run(u"CREATE TABLE IF NOT EXISTS copy_header (one INTEGER PRIMARY KEY, body TEXT NOT NULL)"_s));
    TRY(copy.execute(u"INSERT OR REPLACE INTO copy_header (one, body) VALUES (1, ?)"_s, {SqlValue::text(jsonOf(header))}));
    return {};
}

} // namespace mdash
