#include "base/computation.h"
#include "base/try.h"
#include "base/utf8.h"
#include "frames/fieldnames.h"
#include "frames/places.h"
#include "frames/transformcontext.h"

#include <cmath>
#include <numbers>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr double radiansPerDegree = std::numbers::pi / 180;
constexpr double earthRadiusMetres = 6'371'008.8;

/// Creates a field with the result of @p read for each of @p places. Missing places give empty cells.
template<class Places, class Read>
Field fieldOfPlaces(std::string name, const Places &places, Read read)
{
    std::vector<Reduced> values(places.size());
    for (std::size_t row = 0; row < places.size(); ++row) {
        checkpoint();
        if (places[row])
            values[row] = std::invoke(read, *places[row]);
    }
    return plainField(std::move(name), columnOf(values));
}

struct GeoLeg
{
    double heading; // degrees from north, on a plane of longitudes and latitudes
    double metres; // along a great circle
};

GeoLeg legBetween(const GeoPoint &from, const GeoPoint &to)
{
    checkpoint();
    const double a = from.latitude * radiansPerDegree;
    const double b = to.latitude * radiansPerDegree;
    const double apart = (to.longitude - from.longitude) * radiansPerDegree;
    const double east = std::cos(b) * std::sin(apart);
    const double north = std::cos(a) * std::sin(b) - std::sin(a) * std::cos(b) * std::cos(apart);
    const double up = std::sin(a) * std::sin(b) + std::cos(a) * std::cos(b) * std::cos(apart);
    return {std::fmod(std::atan2(apart, b - a) / radiansPerDegree + 360, 360), std::atan2(std::hypot(east, north), up) * earthRadiusMetres};
}

std::vector<std::optional<GeoLeg>> legsToNext(const GeoPoints &points)
{
    std::vector<std::optional<GeoLeg>> legs(points.size());
    for (std::size_t row = 0; row + 1 < points.size(); ++row) {
        if (points[row] && points[row + 1])
            legs[row] = legBetween(*points[row], *points[row + 1]);
    }
    return legs;
}

/// The last row repeats the heading of the previous row.
Field headingField(std::string name, const GeoPoints &points)
{
    auto legs = legsToNext(points);
    if (!legs.empty())
        legs.back() = legs.size() > 1 ? legs[legs.size() - 2] : GeoLeg{0, 0};
    return fieldOfPlaces(std::move(name), legs, &GeoLeg::heading);
}

} // namespace

Result<Frames> fieldLookup(Frames frames, const TransformContext &context)
{
    for (Frame &frame : frames) {
        const auto key = fieldNamed(frame, fieldDisplayNames(frame), context.text("lookupField"));
        if (!key)
            continue;
        const auto found = TRY(lookUpPlaces(context.text("gazetteer"), frame.fields[*key].values));
        frame.fields.insert(frame.fields.begin() + static_cast<std::ptrdiff_t>(*key) + 1,
                            {fieldOfPlaces("id", found, &GazetteerEntry::code), fieldOfPlaces("name", found, &GazetteerEntry::name),
                             fieldOfPlaces("lng", found, [](const GazetteerEntry &entry) { return entry.point.longitude; }),
                             fieldOfPlaces("lat", found, [](const GazetteerEntry &entry) { return entry.point.latitude; })});
    }
    return frames;
}

Result<Frames> spatial(Frames frames, const TransformContext &context)
{
    const std::string action = context.text("action", "prepare");
    const JsonValue calculate = context.options["calculate"];
    const std::string work = action == "calculate" ? std::string(calculate["calc"].string("heading")) : action;
    if (work != "prepare" && work != "heading" && work != "distance")
        return fail(ErrorCode::InvalidInput, userText("transformations.unsupportedSpatialOperation",
                                                      u"%1 is not supported, only prepare, heading and distance are"_s, work));
    std::size_t withoutPlaces = 0;
    for (Frame &frame : frames) {
        const auto points = locateRows(frame, context.options["source"]);
        if (!points && ++withoutPlaces == frames.size())
            return tl::unexpected(points.error());
        if (!points)
            continue;
        if (work == "prepare") {
            std::erase_if(frame.fields, [](const Field &field) { return field.name == "longitude" || field.name == "latitude"; });
            frame.fields.push_back(fieldOfPlaces("longitude", *points, &GeoPoint::longitude));
            frame.fields.push_back(fieldOfPlaces("latitude", *points, &GeoPoint::latitude));
        } else {
            const std::string name(calculate["field"].string(work));
            frame.fields.push_back(work == "heading" ? headingField(name, *points)
                                                     : fieldOfPlaces(name, legsToNext(*points), &GeoLeg::metres));
            frame.fields.back().config.unit = work == "heading" ? "degree" : "lengthm";
        }
    }
    return frames;
}

} // namespace mdash
