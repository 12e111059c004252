#pragma once

#include "pages/dashboards/jsonoutline.h"

namespace mdash::console {

/// Hints and completions for the common fields of classic and schema v2 dashboards.

/// Returns the hint of the innermost field in @p path that has one, or an empty string.
[[nodiscard]] QString schemaHintFor(const QStringList &path);
/// Returns, as JSON, the names or values that are valid at @p place and start with the typed text.
[[nodiscard]] QStringList schemaChoicesAt(const CursorContext &place);

} // namespace mdash::console
