#pragma once

#include "features/datasources/queries/elastic/elastictarget.h"

namespace mdash {

/// The search for @p target in the query DSL, on one line. Omits metrics that were left incomplete in the editor.
[[nodiscard]] std::string elasticSearchBody(const ElasticTarget &target);

} // namespace mdash
