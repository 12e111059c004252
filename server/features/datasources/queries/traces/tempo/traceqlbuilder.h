#pragma once

#include "features/datasources/queries/modelreader.h"

namespace mdash {

/// The TraceQL of a query of the type `traceqlSearch`, from its `filters`.
[[nodiscard]] std::string traceQlOfFilters(const JsonValue &filters, ModelReader &reader);
/// The same for the deprecated type `nativeSearch`.
[[nodiscard]] std::string traceQlOfNativeSearch(const JsonValue &model, ModelReader &reader);
/// @p tag with its scope, only a dot if it has none, or nothing before it if it is an intrinsic.
[[nodiscard]] std::string scopedTraceQlTag(std::string_view scope, const std::string &tag);

} // namespace mdash
