#pragma once

#include <QString>

namespace mdash::console {

/// What a node said, in the program's language as far as it is known. Not for what people wrote.
[[nodiscard]] QString serverText(const QString &english);

} // namespace mdash::console
