#pragma once

#include "runtime/nodeoptions.h"

namespace mdash {

/// Where people reach this node itself. @p port is the one that it listens on.
[[nodiscard]] QString addressOf(const ServerOptions &server, quint16 port);
/// Where programs on other machines reach it.
[[nodiscard]] QUrl urlOf(const ServerOptions &server, quint16 port);

} // namespace mdash
