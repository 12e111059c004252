#pragma once

#include "base/json.h"

#include <QStringList>

namespace mdash {

/// The library panels that dashboard JSON of any form names, each once; at most 5,000.
[[nodiscard]] QStringList libraryUidsIn(const JsonValue &dashboard);

} // namespace mdash
