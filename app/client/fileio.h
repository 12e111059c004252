#pragma once

#include "base/error.h"

#include <string_view>

namespace mdash::console {

/// Writes all of @p bytes, or leaves the file unchanged. Creates its directory if needed. An error names @p path.
[[nodiscard]] Result<void> writeAtomically(const QString &path, std::string_view bytes);

/// Reads a file of at most 1 MiB. An error names @p path.
[[nodiscard]] Result<QByteArray> readSmallFile(const QString &path);

} // namespace mdash::console
