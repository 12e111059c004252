#pragma once

#include "features/queries/datasourcequery.h"

namespace mdash {

// What backends read alike of a query's model and of a data source's settings.

/// @p text parsed; an empty object if it is no JSON.
[[nodiscard]] JsonDocument jsonOrEmpty(std::string_view text);

/// Of the whole of @p text.
[[nodiscard]] std::optional<double> numberInText(std::string_view text);

/// A whole number, which forms also store as text.
[[nodiscard]] qint64 wholeSetting(const JsonValue &value, qint64 fallback = 0);

/// True for `true`, which provisioning files and forms also store as a string.
[[nodiscard]] bool isSettingOn(const JsonValue &value);

/// A text as it is, other values as JSON, nothing for null.
[[nodiscard]] std::string textSetting(const JsonValue &value);

/// Empty if it is not set.
[[nodiscard]] Secret secretOf(const DataSourceSettings &source, const std::string &name);

/// `$__interval` for a source whose `timeInterval` is @p ofSource.
[[nodiscard]] Millis intervalOf(const DataQuery &query, std::string_view ofSource, Millis fallback);

using MacroValues = std::vector<std::pair<std::string, std::string>>; // name, value
/// Replaces each name that stands as a whole word, in one pass.
[[nodiscard]] std::string withMacros(std::string_view text, const MacroValues &macros);
/// Adds `$__name` and `${__name}`.
void addBuiltInMacro(MacroValues &macros, const std::string &name, const std::string &value);

[[nodiscard]] inline qint64 epochMillisOf(TimePoint time)
{
    return time.time_since_epoch().count();
}

} // namespace mdash
