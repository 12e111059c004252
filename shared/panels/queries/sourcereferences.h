#pragma once

#include "panels/queries/datasourcelist.h"

#include <functional>

namespace mdash {

/// Gets a uid or name with its type, which may be empty. Returns the data source to refer to instead, or null.
using SourceReplacement = std::function<const DataSourceEntry *(const SourceRef &)>;

/// Calls @p replace for each data source that @p json names: in panels, queries, variables, annotations and links. @p json is a dashboard
/// of any schema, or a panel. References to a variable, to the default and to pseudo data sources are skipped.
[[nodiscard]] std::string withReplacedSources(const JsonValue &json, const SourceReplacement &replace);
/// The distinct references that withReplacedSources() finds.
[[nodiscard]] std::vector<SourceRef> sourceReferencesIn(const JsonValue &json);

/// The data source of the same type that corresponds to @p foreign, which is from another organisation: the one with its uid, or else with
/// its name, or else the only one. Null if there is none.
[[nodiscard]] const DataSourceEntry *correspondingSource(const DataSourceEntry &foreign, const std::vector<DataSourceEntry> &sources);

} // namespace mdash
