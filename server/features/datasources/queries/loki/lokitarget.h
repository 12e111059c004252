#pragma once

#include "features/queries/datasourcequery.h"

namespace mdash {

/// A Loki query that is ready to send.
struct LokiTarget
{
    static constexpr qint64 mostLines = 5'000; // Loki's default limit

    std::string expr; // macros replaced
    std::string legendFormat;
    Millis step{0};
    qint64 lines = 0; // as requested; may be above mostLines
    bool isInstant = false, isForward = false;
};

/// Fails with InvalidInput that names the field.
[[nodiscard]] Result<LokiTarget> readLokiTarget(const DataQuery &query, const DataSourceSettings &source);

} // namespace mdash
