#pragma once

#include "base/epochtime.h"

#include <QDateTime>
#include <QFileInfo>

namespace mdash {

// A time that survives a restart. It is that of an empty file, because the disk may be full.

inline bool writeTimeMark(const QString &path, TimePoint time)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) &&
           file.setFileTime(QDateTime::fromMSecsSinceEpoch(epochMillisOf(time), Qt::UTC), QFile::FileModificationTime);
}

[[nodiscard]] inline std::optional<TimePoint> readTimeMark(const QString &path)
{
    const QFileInfo file(path);
    return file.exists() ? std::optional(fromEpochMillis(file.lastModified().toMSecsSinceEpoch())) : std::nullopt;
}

} // namespace mdash
