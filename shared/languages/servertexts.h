#pragma once

#include "base/usertext.h"

#include <functional>
#include <optional>

namespace mdash {

/// Returns the pattern for an id, such as "%1 wurde beendet.", or nothing if the id is unknown.
using PatternLookup = std::function<std::optional<QString>(const QString &id)>;

/// @p text formatted from its id and arguments. Returns its English if it has no id, any id is unknown or an argument is missing.
/// server/web/src/ui/servertexts.ts does the same in the browser.
[[nodiscard]] QString formatText(const UserText &text, const PatternLookup &patternOf);

/// Translates a server text with the installed QTranslator.
[[nodiscard]] QString serverText(const UserText &text);

} // namespace mdash
