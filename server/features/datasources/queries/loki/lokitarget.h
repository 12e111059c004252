#pragma once

#include "features/datasources/queries/datasourcequery.h"

namespace mdash {

/// A Loki query that is ready to send.
struct LokiTarget
{
    static constexpr qint64 maxLines = 5'000; // Loki's default limit

    std::string expr; // with macros expanded
    std::string legendFormat;
    Millis step{0};
    qint64 lines = 0; // as requested; may exceed the limit above
    bool isInstant = false, isForward = false;
};

/// Fails with InvalidInput, naming the field.
[[nodiscard]] Result<LokiTarget> readLokiTarget(const DataQuery &query, const DataSourceSettings &source);

} // namespace mdash
