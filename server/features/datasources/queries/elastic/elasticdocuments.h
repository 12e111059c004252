#pragma once

#include "features/queries/elastic/elastictarget.h"

namespace mdash {

/// A row for each of @p hits: its time, for logs its line and level, then its members by their dotted names.
[[nodiscard]] Frame elasticDocumentFrame(const JsonValue &hits, const ElasticTarget &target);

} // namespace mdash
