#include "runtime/datafolder.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <cerrno>
#include <filesystem>
#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<void> unwritableDataFolder(const QString &folder, std::error_code error)
{
    return fail(ErrorCode::InvalidInput,
                u"[paths] data = %1: cannot write to the directory: %2"_s.arg(folder, QString::fromStdString(error.message())));
}

} // namespace

Result<void> makeDataFolder(const QString &folder)
{
    const std::filesystem::path path(QFile::encodeName(folder).toStdString());
    std::error_code error;
    std::filesystem::create_directories(path, error);
    return error ? unwritableDataFolder(folder, error) : checkDataFolder(folder);
}

Result<void> checkDataFolder(const QString &folder)
{
    QFileInfo existing(folder);
    while (!existing.exists() && existing.path() != existing.filePath())
        existing.setFile(existing.path());
    if (access(QFile::encodeName(existing.filePath() + u'/').constData(), W_OK | X_OK) != 0)
        return unwritableDataFolder(folder, std::error_code(errno, std::generic_category()));
    return {};
}

Result<std::vector<ProcessLock>> claimDataFiles(const QString &folder, const DatabaseOptions &database)
{
    std::vector<std::pair<QString, QString>> claims = {{QDir(folder).filePath(u"node.lock"_s), u"data directory %1"_s.arg(folder)}};
    if (database.kind == DatabaseKind::Sqlite && database.path != ":memory:"_L1) {
        const QString file = QFileInfo(database.path).canonicalFilePath(); // whatever links lead there; empty if it is new
        claims.emplace_back((file.isEmpty() ? database.path : file) + ".lock"_L1, u"database %1"_s.arg(database.path));
    }
    std::vector<ProcessLock> locks;
    for (const auto &[file, what] : claims) {
        auto lock = ProcessLock::acquire(file, what);
        if (!lock)
            return tl::unexpected(lock.error());
        locks.push_back(*std::move(lock));
    }
    return locks;
}

} // namespace mdash
