#pragma once

#include "features/datasources/queries/modelreader.h"

namespace mdash {

// Builds InfluxQL. A name or value always becomes a single identifier, string, number or regular expression.

/// The statement for the query builder's @p model, with macros unexpanded. Invalid values are recorded in @p reader.
[[nodiscard]] std::string buildInfluxQuery(const JsonValue &model, ModelReader &reader);

/// Inserts the ad-hoc @p filters, in the format of readLabelFilter(), after the first WHERE of each statement in @p text. Returns nullopt
/// if there is no WHERE.
[[nodiscard]] std::optional<std::string> withInfluxFilters(std::string_view text, const JsonValue &filters, ModelReader &reader);

/// Quotes a field, tag or measurement name, unless it is `*` or a regular expression. `::tag` and `::field` stay outside the quotes.
[[nodiscard]] std::string influxName(std::string_view name);

} // namespace mdash
