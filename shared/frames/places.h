#pragma once

#include "base/json.h"
#include "frames/frame.h"

namespace mdash {

/// Degrees.
struct GeoPoint
{
    double longitude = 0;
    double latitude = 0;
};

struct GazetteerEntry
{
    GeoPoint point;
    std::string code;
    std::string name;
};

/// Returns the place for each of @p keys, or nullptr if it is unknown. A key is a code or an English name, in any letter case. @p gazetteer
/// is a path as used in dashboards, or empty for countries. Fails if that gazetteer is not built in.
[[nodiscard]] Result<std::vector<const GazetteerEntry *>> lookUpPlaces(std::string_view gazetteer, const Column &keys);

using GeoPoints = std::vector<std::optional<GeoPoint>>;

/// Returns the position of each row of @p frame, using the `location` of a map layer. Fails if the frame lacks the required fields.
[[nodiscard]] Result<GeoPoints> locateRows(const Frame &frame, const JsonValue &location);

} // namespace mdash
