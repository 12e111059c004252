#pragma once

#include "base/clock.h"
#include "base/error.h"

#include <QStringList>

namespace mdash {

// These repeat the start of this process, so they find a program that has been installed since. A launcher script asks to be run again by
// exporting its path as MDASH_LAUNCHER, the number of arguments that it put first as MDASH_LAUNCHER_ARGUMENTS, and the former value of each
// variable NAME that it changed as MDASH_ORIGINAL_NAME (empty if it was unset).

/// The output of @p command with this process's own options. Blocks for up to @p timeout. Exit statuses up to @p highestStatus are results,
/// except for 1.
[[nodiscard]] Result<QByteArray> runInstalledProgram(const QStringList &command, Millis timeout, int highestStatus = 0);
/// Replaces this process with the program, keeping its id. Returns only if that fails.
[[nodiscard]] Error executeInstalledProgram();
/// Whether this process came from executeInstalledProgram().
[[nodiscard]] bool isRestartedProgram();

} // namespace mdash
