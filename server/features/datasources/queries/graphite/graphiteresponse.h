#pragma once

#include "features/queries/datasourcequery.h"
#include "platform/net/egress.h"

namespace mdash {

// All fail with Graphite's own words, or with BadGateway for what is no answer of one.

/// Of `/render`: a frame for each series, its tags as labels. For alert rules the label `name` is the series' target.
[[nodiscard]] Result<Frames> graphiteSeries(const EgressResponse &response, const DataQuery &query);
/// Of `/events/get_data`: one frame of time, title, text and tags.
[[nodiscard]] Result<Frames> graphiteEvents(const EgressResponse &response);
/// The names that finding, expanding, completing tags or rendering gave; @p wantsPoints: of the last, the values instead.
[[nodiscard]] Result<std::vector<std::string>> graphiteNames(const EgressResponse &response, bool wantsPoints);

} // namespace mdash
