#pragma once

#include "base/error.h"
#include "platform/http/httpoptions.h"

namespace mdash {

/// Checks the path. Its directory need not exist yet, because service managers create it at startup.
[[nodiscard]] Result<void> checkUnixSocket(const UnixSocketOptions &options);
/// Listens, and returns @p count descriptors of that socket, which the caller owns. Replaces the file that a killed process left behind.
[[nodiscard]] Result<std::vector<int>> listenOnUnixSocket(const UnixSocketOptions &options, int count);

} // namespace mdash
