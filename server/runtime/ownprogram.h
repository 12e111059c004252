#pragma once

#include "base/error.h"

namespace mdash {

// These use the path that the process was started with, so they find a program that has been installed there since.

/// Runs `check-config --connect` with this process's options and environment. Blocks for up to a minute.
[[nodiscard]] Result<void> checkInstalledProgram();
/// Replaces this process with the program, keeping its id, arguments and environment. Returns only if that fails.
[[nodiscard]] Error executeInstalledProgram();

} // namespace mdash
