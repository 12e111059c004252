#pragma once

#include "base/json.h"
#include "frames/frame.h"

namespace mdash {

/// A stored correlation, as far as its links need it.
struct CorrelationLink
{
    std::string sourceUid, targetUid, label;
    std::string config; // a JSON object
};

/// Adds the derived fields of a data source's @p jsonData to its @p frames, and all links that it defines to `config.links` of their
/// fields. Links to Explore contain query text, so they are added only with @p mayExplore. An invalid setting becomes a notice.
void addSourceLinks(Frames &frames, const JsonValue &jsonData, bool mayExplore);

/// Call it after addSourceLinks(), because a correlation can start from a derived field.
void addCorrelationLinks(Frames &frames, const CorrelationLink &correlation, bool mayExplore);

void noteMissingLinks(Frames &frames, const UserText &reason);

/// What is wrong with the settings that addSourceLinks() reads.
[[nodiscard]] UserTextList linkSettingWarnings(const JsonValue &jsonData);

} // namespace mdash
