#pragma once

#include "base/json.h"

#include <functional>
#include <map>
#include <optional>

namespace mdash {

/// The ID by which AWS's metric math refers to the query @p model.
[[nodiscard]] std::string awsMetricIdOf(const JsonValue &model, std::string_view refId);

/// Each query is sent by itself, so one with metric math takes along those that it refers to. Returns @p model with these in its
/// member `referencedQueries`, or nothing if it needs none. @p others has the refId and model of the queries of the same data source.
[[nodiscard]] std::optional<std::string> withReferencedMetrics(const std::string &model,
                                                               const std::function<std::map<std::string, std::string>()> &others);

} // namespace mdash
