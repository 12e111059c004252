#pragma once

#include "features/queries/elastic/elastictarget.h"

namespace mdash {

/// The search of @p target in the query DSL, on one line. Metrics that an editor has left unfinished are not in it.
[[nodiscard]] std::string elasticSearchBody(const ElasticTarget &target);

} // namespace mdash
