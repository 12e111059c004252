#pragma once

#include "base/clock.h"
#include "base/error.h"

#include <QStringList>

namespace mdash {

constexpr std::chrono::days setAsideRetention{7};

/// Moves those of @p paths that exist, with their SQLite side files, to a new directory in `set-aside` of @p dataDirectory. No node reads
/// them there. Logs @p reason.
Result<void> setAside(const QString &dataDirectory, const QStringList &paths, const QString &reason);
/// Deletes what was set aside more than setAsideRetention before @p now.
void removeExpiredSetAside(const QString &dataDirectory, TimePoint now);

} // namespace mdash
