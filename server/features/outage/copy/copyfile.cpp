#include "features/outage/copy/copyfile.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "platform/cluster/setaside.h"
#include "platform/crypto/digest.h"
#include "platform/storage/dialect.h"
#include "platform/storage/migrator.h"
#include "platform/storage/sqlitecopy.h"
#include "platform/storage/tabledeclaration.h"

#include <QDir>
#include <QTemporaryFile>

#include <fcntl.h>
#include <sys/statvfs.h>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

/// Without a limit if the file system does not report its size.
qint64 availableBytes(const QString &directory)
{
    struct statvfs disk = {};
    const bool isKnown = ::statvfs(QFile::encodeName(directory).constData(), &disk) == 0 && disk.f_blocks > 0;
    return isKnown ? static_cast<qint64>(disk.f_bavail * disk.f_frsize) : std::numeric_limits<qint64>::max();
}

} // namespace

Result<void> OutageFiles::createDirectory() const
{
    if (QFileInfo(directory).isDir() || QDir().mkdir(directory, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner))
        return {};
    return fail(ErrorCode::Unavailable, userText("outage.cannotCreate", u"%1 cannot be created"_s, directory));
}

bool OutageFiles::isDiskFull() const
{
    constexpr qint64 leastRoom = 1 << 20;
    return availableBytes(directory) < leastRoom;
}

qint64 OutageFiles::roomNeeded() const
{
    constexpr qint64 forChanges = 8 << 20; // the log of the working copy grows to 4 MB
    return (QFile::exists(workingCopy) ? 0 : QFileInfo(copy).size()) + forChanges;
}

bool OutageFiles::hasRoom(bool allocates) const
{
    const qint64 needed = roomNeeded();
    if (availableBytes(directory) < needed)
        return false;
    if (!allocates)
        return true;
    QTemporaryFile trial(directory + "/room-XXXXXX"_L1);
    return trial.open() && (::fallocate(trial.handle(), 0, 0, needed) == 0 || (errno != ENOSPC && errno != EDQUOT));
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
        parts << table.name << QString::number(static_cast<int>(table.copied)) << table.omittedColumns;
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

QString clusterOfCopyIn(const QString &dataDirectory)
{
    const QString path = OutageFiles(dataDirectory).copy;
    if (!QFile::exists(path))
        return {};
    const auto header = Database::open(localFileOptions(path)).and_then([](const auto &copy) { return readCopyHeader(*copy); });
    return header && *header ? (*header)->cluster.clusterId : QString();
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

Result<bool> makeWayForCopy(const OutageFiles &files, const QString &clusterId)
{
    const auto stored = verifyCopy(files.copy);
    if (!stored && stored.error().messageId != fileDamaged)
        return tl::unexpected(stored.error());
    const auto header = stored.value_or(std::nullopt);
    const bool isUnusable = !stored || (header && header->cluster.clusterId != clusterId);
    if (isUnusable)
        TRY(setAside(files.dataDirectory, {files.copy}, stored ? u"the copy is of another cluster"_s : u"the copy is damaged"_s));
    else if (!header || header->layout != copyLayout())
        removeSqliteFile(files.copy);
    return isUnusable;
}

Result<void> writeCopyHeader(Database &copy, const CopyHeader &header)
{
    TRY(copy.run(u"CREATE TABLE IF NOT EXISTS copy_header (one INTEGER PRIMARY KEY, body TEXT NOT NULL)"_s));
    TRY(copy.execute(u"INSERT OR REPLACE INTO copy_header (one, body) VALUES (1, ?)"_s, {SqlValue::text(jsonOf(header))}));
    return {};
}

} // namespace mdash
