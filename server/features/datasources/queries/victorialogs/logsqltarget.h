#pragma once

#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// A LogsQL query that is ready to send.
struct LogsQlTarget
{
    std::string endpoint; // query, stats_query, stats_query_range or hits
    FormText form;
    std::string expr, legendFormat;
    qint64 maxLines = 0;
    Millis step{0};
    bool isOfRule = false;
};

[[nodiscard]] Result<LogsQlTarget> readLogsQlTarget(const SourceQuery &asked);
[[nodiscard]] std::string withLogsQlMacros(std::string_view expr, const TimeRange &range, Millis interval);

} // namespace mdash
