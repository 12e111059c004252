#pragma once

#include "features/datasources/queries/datasourcequery.h"

namespace mdash {

// Handling of oversized responses: users get a truncated result with a warning, and alert rules fail.

[[nodiscard]] inline bool needsCompleteResponse(const DataQuery &query)
{
    return query.mostSeries != SIZE_MAX;
}

[[nodiscard]] tl::unexpected<Error> tooManySeries(std::size_t limit);

/// Repairs a truncated body. JSON is cut after its last closing bracket, and the open brackets are closed. Other text is cut after its last
/// complete line.
void closeTruncatedResponse(std::string &body);

/// Adds the warning to the first frame, creating a frame if there is none.
void addWarning(Frames &frames, UserText text);

/// Adds those of @p notices that the first frame lacks. Creates that frame, unless the query has failed.
void addNotices(QueryResult &result, const std::vector<Notice> &notices);

/// Warns that there may be more rows than the query's @p limit, which the member @p name sets. It does not stop a rule.
void noteLimitReached(Frame &frame, std::size_t rows, const char *name, qint64 limit);

/// Whether a notice of @p frame says more than how the result was read or computed.
[[nodiscard]] bool mayBeIncomplete(const Frame &frame);

/// Sets the refId on all frames and the executed query on the first.
void signFrames(Frames &frames, const std::string &refId, const std::string &executed);

} // namespace mdash
