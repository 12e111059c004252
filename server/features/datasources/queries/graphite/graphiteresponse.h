#pragma once

#include "features/datasources/queries/datasourcequery.h"
#include "platform/net/egress.h"

namespace mdash {

// All functions fail with Graphite's own error message, or with BadGateway if the response is not from Graphite.

/// Parses `/render`: a frame per series, with its tags as labels. For alert rules, the label `name` is the series' target.
[[nodiscard]] Result<Frames> graphiteSeries(const EgressResponse &response, const DataQuery &query);
/// Parses `/events/get_data`: one frame with time, title, text and tags.
[[nodiscard]] Result<Frames> graphiteEvents(const EgressResponse &response);
/// Parses the names in a find, expand, tag completion or render response. With @p wantsPoints, a render response yields its values instead.
[[nodiscard]] Result<std::vector<std::string>> graphiteNames(const EgressResponse &response, bool wantsPoints);

} // namespace mdash
