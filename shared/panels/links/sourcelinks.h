#pragma once

#include "base/json.h"
#include "frames/frame.h"

#include <functional>

namespace mdash {

/// A stored correlation, as far as its links need it.
struct CorrelationLink
{
    std::string sourceUid, targetUid, label;
    std::string config; // a JSON object
};

/// Which links to other data sources a reader gets. Links to Explore contain query text.
struct LinkRights
{
    bool mayExplore = false;
    /// Without Explore, a link that gives such a data source only an ID opens that trace on a page of its own.
    std::function<bool(std::string_view uid)> isTraceSource = [](std::string_view) { return false; };
};

/// Adds the derived fields of a data source's @p jsonData to its @p frames, and all links that it defines to `config.links` of their
/// fields. An invalid setting becomes a notice.
void addSourceLinks(Frames &frames, const JsonValue &jsonData, const LinkRights &rights);

/// Call it after addSourceLinks(), because a correlation can start from a derived field.
void addCorrelationLinks(Frames &frames, const CorrelationLink &correlation, const LinkRights &rights);

void noteMissingLinks(Frames &frames, const UserText &reason);

/// What is wrong with the settings that addSourceLinks() reads.
[[nodiscard]] UserTextList linkSettingWarnings(const JsonValue &jsonData);

} // namespace mdash
