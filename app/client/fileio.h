#pragma once

#include "base/error.h"

#include <string_view>

namespace mdash::console {

/// Writes all of @p bytes or leaves the file as it was; makes its folder. Fails with a sentence that names @p path.
[[nodiscard]] Result<void> writeWhole(const QString &path, std::string_view bytes);

/// The bytes of a file of at most 1 MiB. Fails with a sentence that names @p path.
[[nodiscard]] Result<QByteArray> readSmall(const QString &path);

} // namespace mdash::console
