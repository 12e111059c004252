#pragma once

#include "features/queries/datasourcequery.h"

namespace mdash {

// What becomes of answers that are too large: people are shown their beginning and told so, alert rules fail.

[[nodiscard]] inline bool needsWholeAnswer(const DataQuery &query)
{
    return query.mostSeries != SIZE_MAX;
}

[[nodiscard]] tl::unexpected<Error> tooManySeries(std::size_t most);

/// Makes a whole text of the beginning of one: of JSON, up to its last closing bracket, what is open there closed; else whole lines.
void closeCutAnswer(std::string &body);

/// To the first frame, which is made if there is none.
void addWarning(Frames &frames, std::string text);

/// Gives all their refId, and the first what was sent.
void signFrames(Frames &frames, const std::string &refId, const std::string &executed);

} // namespace mdash
