#pragma once

#include "base/error.h"

#include <QStringList>

namespace mdash {

/// Runs `metrics-dashboard-licence` with @p arguments, excluding the program name. Returns the text to print. Fails with a message that
/// names the argument or file.
[[nodiscard]] Result<QString> runIssuer(const QStringList &arguments);

} // namespace mdash
