#pragma once

#include "features/datasources/queries/elastic/elastictarget.h"

namespace mdash {

/// Returns a row for each of @p hits: its time, the line and level for logs, then its fields under their dotted names.
[[nodiscard]] Frame elasticDocumentFrame(const JsonValue &hits, const ElasticTarget &target);

} // namespace mdash
