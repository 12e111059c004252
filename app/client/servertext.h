#pragma once

#include <QString>

namespace mdash::console {

/// What a node said, in the program's language if it is one of translations/serversentences.h; else as it is.
[[nodiscard]] QString serverText(const QString &english);

} // namespace mdash::console
