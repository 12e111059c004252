#include "frames/places.h"

#include "base/asciitext.h"
#include "base/try.h"
#include "base/utf8.h"
#include "frames/fieldnames.h"
#include "frames/placesjson.h"
#include "frames/transformcontext.h"

#include <cmath>
#include <unordered_map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Gazetteer = std::unordered_map<std::string, GazetteerEntry>;

Gazetteer readGazetteer(std::string_view name)
{
    Gazetteer places;
    const auto document = JsonDocument::parse(placesJson);
    for (const JsonValue &line : (document ? document->root()[name] : JsonValue()).elements()) {
        const std::vector<JsonValue> parts = line.elements();
        const GazetteerEntry entry{
            {parts.at(0).number(), parts.at(1).number()}, std::string(parts.at(2).string()), std::string(parts.at(3).string())};
        for (std::size_t i = 2; i < parts.size(); ++i)
            places.emplace(lowered(parts[i].string()), entry);
    }
    return places;
}

/// Each bit halves a range, alternating between longitude and latitude.
std::optional<GeoPoint> centreOfGeohash(std::string_view hash)
{
    constexpr std::string_view alphabet = "0123456789bcdefghjkmnpqrstuvwxyz";
    std::array<double, 2> centre{0, 0};
    std::array<double, 2> connectivity{180, 90};
    std::size_t turn = 0;
    for (const char letter : lowered(hash)) {
        const std::size_t bits = alphabet.find(letter);
        if (bits == std::string_view::npos)
            return std::nullopt;
        for (std::size_t bit = 16; bit > 0; bit /= 2, turn = 1 - turn) {
            connectivity[turn] /= 2;
            centre[turn] += bits & bit ? connectivity[turn] : -connectivity[turn];
        }
    }
    return hash.empty() ? std::nullopt : std::optional(GeoPoint{centre[0], centre[1]});
}

std::optional<GeoPoint> pointOnEarth(std::optional<double> longitude, std::optional<double> latitude)
{
    if (longitude && latitude && std::abs(*longitude) <= 360 && std::abs(*latitude) <= 90)
        return GeoPoint{std::remainder(*longitude, 360), *latitude};
    return std::nullopt;
}

} // namespace

Result<std::vector<const GazetteerEntry *>> lookUpPlaces(std::string_view gazetteer, const Column &keys)
{
    static const Gazetteer countries = readGazetteer("countries");
    static const Gazetteer states = readGazetteer("usa-states");
    const bool ofStates = gazetteer.ends_with("usa-states.json");
    if (!ofStates && !gazetteer.empty() && !gazetteer.ends_with("countries.json"))
        return fail(ErrorCode::NotFound,
                    userText("transformations.unknownGazetteer",
                             u"the gazetteer %1 is not built in, only countries.json and usa-states.json are"_s, gazetteer));
    const Gazetteer &places = ofStates ? states : countries;
    std::vector<const GazetteerEntry *> entries;
    for (std::size_t row = 0; row < keys.size(); ++row) {
        const auto found = places.find(lowered(trimmed(wordOf(keys, row), " ")));
        entries.push_back(found == places.end() ? nullptr : &found->second);
    }
    return entries;
}

Result<GeoPoints> locateRows(const Frame &frame, const JsonValue &location)
{
    const std::vector<std::string> shown = fieldDisplayNames(frame);
    const std::string_view mode = location["mode"].string("auto");
    // The first default name is also the name of the option.
    const auto column = [&](std::string_view ofMode, std::initializer_list<std::string_view> defaultValue) -> const Column * {
        if (mode != "auto" && mode != ofMode)
            return nullptr;
        if (const auto requested = fieldNamed(frame, shown, std::string(location[*defaultValue.begin()].string()));
            requested && mode == ofMode)
            return &frame.fields[*requested].values;
        for (std::size_t i = 0; i < shown.size(); ++i) {
            if (std::ranges::count(defaultValue, lowered(shown[i])) > 0 ||
                std::ranges::count(defaultValue, lowered(frame.fields[i].name)) > 0)
                return &frame.fields[i].values;
        }
        return nullptr;
    };
    GeoPoints points;
    const Column *longitudes = column("coords", {"longitude", "lon", "lng"});
    if (const Column *latitudes = column("coords", {"latitude", "lat"}); longitudes && latitudes) {
        for (std::size_t row = 0; row < frame.rows(); ++row)
            points.push_back(pointOnEarth(longitudes->asNumber(row), latitudes->asNumber(row)));
    } else if (const Column *hashes = column("geohash", {"geohash"})) {
        for (std::size_t row = 0; row < frame.rows(); ++row)
            points.push_back(centreOfGeohash(wordOf(*hashes, row)));
    } else if (const Column *keys = column("lookup", {"lookup", "country"})) {
        const auto entries = TRY(lookUpPlaces(location["gazetteer"].string(), *keys));
        for (const GazetteerEntry *entry : entries)
            points.push_back(entry ? std::optional(entry->point) : std::nullopt);
    } else {
        return fail(ErrorCode::NotFound, userText("transformations.noLocationFields",
                                                  u"no fields contain latitude and longitude, a geohash or a location to look up"_s));
    }
    return points;
}

} // namespace mdash
