#pragma once

#include "base/error.h"

#include <QStringList>

namespace mdash {

/// Does what the arguments of `metrics-dashboard-licence` ask for, without the program's name. Answers what to print. Fails with a sentence
/// that names the argument or the file.
[[nodiscard]] Result<QString> runIssuer(const QStringList &arguments);

} // namespace mdash
