#include "platform/cluster/setaside.h"

#include "base/epochtime.h"

#include <QDateTime>
#include <QDebug>
#include <QDir>
#include <QTemporaryDir>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr auto setAsideName = "/set-aside"_L1;

} // namespace

Result<void> setAside(const QString &dataDirectory, const QStringList &paths, const QString &reason)
{
    QStringList existing;
    for (const QString &path : paths)
        existing << path + "-wal"_L1 << path + "-shm"_L1 << path;
    existing.removeIf([](const QString &path) { return !QFileInfo::exists(path); });
    if (existing.isEmpty())
        return {};
    const QString parent = dataDirectory + setAsideName;
    QDir().mkdir(parent, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    QTemporaryDir target(parent + QDateTime::currentDateTimeUtc().toString(u"'/'yyyyMMdd'T'HHmmss'Z-XXXXXX'"_s));
    target.setAutoRemove(false);
    for (const QString &path : std::as_const(existing)) {
        if (!target.isValid() || !QDir().rename(path, target.filePath(QFileInfo(path).fileName())))
            return fail(ErrorCode::Unavailable, userText("cluster.cannotSetAside", u"%1 cannot be moved to %2"_s, path, parent));
    }
    qWarning().noquote() << "set files aside" << "directory" << target.path() << "days" << setAsideRetention.count() << "reason" << reason;
    return {};
}

void removeExpiredSetAside(const QString &dataDirectory, TimePoint now)
{
    for (const QFileInfo &each : QDir(dataDirectory + setAsideName).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks)) {
        if (fromEpochMillis(each.lastModified().toMSecsSinceEpoch()) < now - setAsideRetention)
            QDir(each.filePath()).removeRecursively();
    }
}

} // namespace mdash
