#pragma once

#include "pages/dashboards/jsonoutline.h"

namespace mdash::console {

/// What the usual members of a dashboard mean, classic or of schema v2.

/// Of the innermost member of @p path that has one; else empty.
[[nodiscard]] QString schemaHintFor(const QStringList &path);
/// Names or values that fit at @p place and begin with what is typed there, as JSON.
[[nodiscard]] QStringList schemaChoicesAt(const CursorPlace &place);

} // namespace mdash::console
