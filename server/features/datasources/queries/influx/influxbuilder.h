#pragma once

#include "features/queries/modelreader.h"

namespace mdash {

// Writes InfluxQL. A name or value never becomes more than one name, string, number or regular expression.

/// The statement of a query builder's @p model, with its macros not yet replaced. What cannot be read is refused in @p reader.
[[nodiscard]] std::string buildInfluxQuery(const JsonValue &model, ModelReader &reader);

/// @p text with the ad-hoc @p filters (each as readLabelFilter() takes it) after the first WHERE of each statement. nullopt if there is
/// no WHERE.
[[nodiscard]] std::optional<std::string> withInfluxFilters(std::string_view text, const JsonValue &filters, ModelReader &reader);

/// A field, tag or measurement: quoted, unless it is `*` or a regular expression. `::tag` and `::field` stay outside the quotes.
[[nodiscard]] std::string influxName(std::string_view name);

} // namespace mdash
