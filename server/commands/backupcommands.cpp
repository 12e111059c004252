#include "commands/backupcommands.h"

#include "base/try.h"
#include "commands/commandlock.h"
#include "features/operations/backup/restore.h"
#include "features/operations/dbmigration/dbmigrationrequest.h"
#include "features/outage/copy/copyfile.h"
#include "platform/cluster/mustmatch.h"
#include "platform/cluster/newstart.h"
#include "runtime/administration.h"
#include "runtime/databaserights.h"
#include "runtime/migrateddatabase.h"
#include "runtime/secretkey.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QDeadlineTimer>
#include <QDir>
#include <QLoggingCategory>
#include <QTemporaryDir>
#include <QTextStream>

#include <filesystem>
#include <sys/stat.h>
#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Counts rows, and prints the count once a second.
struct RowProgress
{
    QString format;
    FILE *output = stdout;
    qint64 rows = 0;
    QDeadlineTimer nextLine{0};

    Result<void> operator()(qint64 more)
    {
        rows += more;
        if (nextLine.hasExpired()) {
            QTextStream(output) << format.arg(rows) << '\n';
            nextLine.setRemainingTime(std::chrono::seconds(1));
        }
        return {};
    }
};

Result<void> requireKeyOfBackup(const NodeOptions &options, const BackupHeader &header)
{
    const Secret key = TRY(existingSecretKey(options.security.secretKey, options.dataPath));
    if (header.keyCheck.isEmpty() || (!key.isEmpty() && Fingerprints(key).keyCheck(header.schema.clusterId) == header.keyCheck))
        return {};
    return fail(ErrorCode::PreconditionFailed,
                u"[security] secret_key %1; set it to the secret key that the cluster had at the time of the backup"_s.arg(
                    key.isEmpty() ? u"is not set"_s : u"does not match the backup"_s));
}

bool isStandardStream(const QString &path)
{
    return path == "-"_L1 || path == "/dev/stdin"_L1 || path == "/dev/stdout"_L1;
}

bool isBackupPipe(const QString &path)
{
    std::error_code ignored;
    return isStandardStream(path) || std::filesystem::is_fifo(QFile::encodeName(path).toStdString(), ignored);
}

/// A backup passes through this file on its way to or from a pipe. So a slow reader holds no snapshot open, and a restore can verify
/// everything before it writes.
class PipedBackup
{
public:
    PipedBackup(const NodeOptions &options, QString pipe)
        : m_pipe(std::move(pipe)),
          m_folder(QDir(QFileInfo(options.dataPath).isWritable() ? options.dataPath : QDir::tempPath()).filePath(u"piped-XXXXXX"_s))
    {}
    [[nodiscard]] QString path() const { return m_folder.filePath(u"backup"_s); }

    /// @p mode is that of the pipe.
    Result<void> open(QIODevice::OpenMode mode)
    {
        const int standard = mode == QIODevice::ReadOnly ? STDIN_FILENO : STDOUT_FILENO;
        if (isStandardStream(m_pipe.fileName()) && isatty(standard) != 0)
            return fail(ErrorCode::InvalidInput, u"%1: expected a pipe or a file, got a terminal"_s.arg(m_pipe.fileName()));
        if (!m_folder.isValid())
            return fail(ErrorCode::Internal, u"a temporary folder cannot be created: "_s + m_folder.errorString());
        mode |= QIODevice::Unbuffered;
        return require(isStandardStream(m_pipe.fileName()) ? m_pipe.open(standard, mode) : m_pipe.open(mode), m_pipe);
    }

    /// In the direction that open() was given.
    Result<void> copy()
    {
        QFile file(path());
        TRY(require(file.open((m_pipe.isReadable() ? QIODevice::WriteOnly : QIODevice::ReadOnly) | QIODevice::Unbuffered), file));
        QFile &from = m_pipe.isReadable() ? m_pipe : file, &to = m_pipe.isReadable() ? file : m_pipe;
        for (QByteArray block; !(block = from.read(1 << 20)).isEmpty();)
            TRY(require(to.write(block) == block.size(), to));
        return require(from.error() == QFile::NoError, from);
    }

    /// Whether the shell has redirected the backup to a file.
    bool isSaved()
    {
        struct stat status{};
        return fstat(m_pipe.handle(), &status) == 0 && S_ISREG(status.st_mode) && fsync(m_pipe.handle()) == 0;
    }

private:
    static Result<void> require(bool isDone, const QFile &file)
    {
        return isDone ? Result<void>() : fail(ErrorCode::Internal, u"the backup could not be transferred: "_s + file.errorString());
    }

    QFile m_pipe;
    QTemporaryDir m_folder;
};

/// Empty if it cannot be read.
QString sha256OfFile(const QString &path)
{
    QFile file(path);
    QCryptographicHash hash(QCryptographicHash::Sha256);
    return file.open(QIODevice::ReadOnly) && hash.addData(&file) ? QString::fromLatin1(hash.result().toHex()) : QString();
}

Result<void> restoreFromFile(const NodeOptions &options, const QString &path, const QString &by)
{
    QLoggingCategory::setFilterRules(u"mdash.migration.info=false"_s);
    BackupReader file(path);
    const BackupHeader header = TRY(file.begin());
    TRY(requireKnownSchema(header, path));
    TRY(requireKeyOfBackup(options, header));
    QTextStream(stdout) << "verifying " << path << '\n';
    const qint64 rows = TRY(file.verify(header));
    TRY(withCommandLock(options, [&]() -> Result<void> {
        const auto target = TRY(openForDbMigration(options.database, Millis(0)));
        const RowProgress progress{u"copying: %1 of "_s + QString::number(rows) + u" rows"_s};
        TRY(restoreBackup(file, *target, progress).map_error([&](const Error &error) { return explainRefusal(error, *target); }));
        return recordNewStart(*target, {NewStart::Command::Restore, by, clusterOfCopyIn(options.dataPath), {}});
    }));
    QTextStream(stdout) << "restored " << rows << " rows to " << databaseName(options.database) << ": the checksums of "
                        << header.tables.size() << " tables match\n";
    return {};
}

} // namespace

Result<MadeBackup> backUpDatabase(const NodeOptions &options, const QString &path)
{
    const auto database = TRY(openServedDatabase(options));
    TRY(requireServable(*database, options));
    RowProgress progress{u"copying: %1 rows"_s, isBackupPipe(path) ? stderr : stdout};
    MadeBackup made;
    if (isBackupPipe(path)) {
        PipedBackup piped(options, path);
        TRY(piped.open(QIODevice::WriteOnly));
        TRY(writeBackup(*database, piped.path(), std::ref(progress)));
        TRY(piped.copy());
        made = {sha256OfFile(piped.path()), piped.isSaved()};
    } else {
        TRY(writeBackup(*database, path, std::ref(progress)));
        made = {sha256OfFile(path), true};
    }
    const QString key = options.security.secretKey.isEmpty() ? options.dataPath + "/secret_key"_L1 : u"[security] secret_key"_s;
    QTextStream(progress.output) << "backed up " << progress.rows << " rows of " << databaseName(options.database) << " to " << path << '\n'
                                 << "a restore also needs " << key << ", which is not in the backup\n"
                                 << (made.isSaved ? "" : "it counts once you pass the saved file's SHA-256 to admin confirm-backup\n");
    return made;
}

Result<MadeBackup> backUpInTurn(const NodeOptions &options, const QString &directory, int keep)
{
    const QDir folder(directory);
    const QString name = u"metrics-dashboard-%1.backup"_s.arg(QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd'T'HHmmss'Z'"));
    const MadeBackup made = TRY(backUpDatabase(options, folder.filePath(name)));
    BackupReader file(folder.filePath(name));
    if (const auto rows = file.begin().and_then([&](const BackupHeader &header) { return file.verify(header); }); !rows) {
        QFile::remove(folder.filePath(name)); // it would later take the place of a good one
        return tl::unexpected(rows.error());
    }
    QTextStream(stdout) << "verified " << name << '\n';
    QStringList others = folder.entryList({u"metrics-dashboard-????????T??????Z.backup"_s}, QDir::Files, QDir::Name | QDir::Reversed);
    others.removeOne(name); // it is not the first if the clock was set back
    for (const QString &old : others.mid(keep - 1))
        QTextStream(stdout) << (QFile::remove(folder.filePath(old)) ? "deleted " : "failed to delete ") << old << '\n';
    return made;
}

Result<void> restoreDatabase(const NodeOptions &options, const QString &path, const QString &by)
{
    if (!isBackupPipe(path))
        return restoreFromFile(options, path, by);
    PipedBackup piped(options, path);
    TRY(piped.open(QIODevice::ReadOnly));
    TRY(piped.copy());
    return restoreFromFile(options, piped.path(), by);
}

} // namespace mdash
