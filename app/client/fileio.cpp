#include "client/fileio.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QSaveFile>

namespace mdash::console {
namespace {

struct WholeFile
{
    Q_DECLARE_TR_FUNCTIONS(WholeFile)
};

} // namespace

Result<void> writeAtomically(const QString &path, std::string_view bytes)
{
    QDir().mkpath(QFileInfo(path).path());
    QSaveFile file(path);
    const auto size = static_cast<qint64>(bytes.size());
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes.data(), size) != size || !file.commit())
        return fail(ErrorCode::Internal, WholeFile::tr("%1 cannot be written: %2").arg(path, file.errorString()));
    return {};
}

Result<QByteArray> readSmallFile(const QString &path)
{
    constexpr qint64 maxBytes = 1 << 20;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::InvalidInput, WholeFile::tr("%1 cannot be read: %2").arg(path, file.errorString()));
    QByteArray bytes = file.read(maxBytes + 1);
    if (bytes.size() > maxBytes)
        return fail(ErrorCode::TooLarge, WholeFile::tr("%1 is too large, expected at most 1 MiB.").arg(path));
    return bytes;
}

} // namespace mdash::console
