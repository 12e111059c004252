#pragma once

#include "base/error.h"

#include <QStringList>

namespace mdash {

// These repeat the start of this process, so they find a program that has been installed since. A launcher script asks to be run again by
// exporting its path as MDASH_LAUNCHER, the number of arguments that it put first as MDASH_LAUNCHER_ARGUMENTS, and the former value of each
// variable NAME that it changed as MDASH_ORIGINAL_NAME (empty if it was unset).

/// The output of `check-config --connect` with @p options, and with this process's own. Blocks for up to a minute.
[[nodiscard]] Result<QByteArray> checkInstalledProgram(const QStringList &options);
/// Replaces this process with the program, keeping its id. Returns only if that fails.
[[nodiscard]] Error executeInstalledProgram();
/// Whether this process came from executeInstalledProgram().
[[nodiscard]] bool isRestartedProgram();

} // namespace mdash
