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

/// The place that each of @p keys names by code or English name, in any case; else nullptr. @p gazetteer is a path as dashboards write it,
/// or empty for countries. Fails for one that is not built in.
[[nodiscard]] Result<std::vector<const GazetteerEntry *>> lookUpPlaces(std::string_view gazetteer, const Column &keys);

using GeoPoints = std::vector<std::optional<GeoPoint>>;

/// Where each row of @p frame lies, by a `location` of a map's layer. Fails if the frame lacks the fields for it.
[[nodiscard]] Result<GeoPoints> locateRows(const Frame &frame, const JsonValue &location);

} // namespace mdash
