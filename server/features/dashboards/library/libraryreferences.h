#pragma once

#include "base/json.h"

#include <QStringList>

namespace mdash {

/// The distinct library panel uids in dashboard JSON of any schema, at most 5,000.
[[nodiscard]] QStringList libraryUidsIn(const JsonValue &dashboard);

} // namespace mdash
