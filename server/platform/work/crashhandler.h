#pragma once

#include <QString>

namespace mdash {

/// From now on, a fatal signal writes a report to @p file and to the standard error before it ends the process. Crash::parse() reads it.
/// Only the first call has an effect.
void reportCrashesTo(const QString &file, const QString &node, const QString &version);
/// Gives this thread a second stack, so that an overflow of its own is reported too. Further calls do nothing.
void prepareThreadForCrash();

} // namespace mdash
