#include "frames/fieldmatcher.h"
#include "frames/places.h"
#include "panels/fields/viewcolours.h"
#include "panels/views/markstyle.h"
#include "panels/views/viewbuilders.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t maxMapLayers = 50;

void readMapView(const JsonValue &json, view::MapBody &body)
{
    using Region = std::pair<std::string_view, GeoPoint>;
    static constexpr std::array<Region, 10> regions{{{"north-america", {-100, 40}},
                                                     {"south-america", {-60, -20}},
                                                     {"europe", {14, 46}},
                                                     {"africa", {30, 0}},
                                                     {"west-asia", {53, 26}},
                                                     {"s-asia", {80, 19.5}},
                                                     {"se-asia", {106, 10}},
                                                     {"e-asia", {120, 33}},
                                                     {"australia", {135, -25}},
                                                     {"oceania", {-140, -10}}}};
    const std::string_view id = json["id"].string("fit");
    if (id == "fit")
        return;
    const auto region = std::ranges::find(regions, id, &Region::first);
    const GeoPoint centre = region != regions.end() ? region->second
                            : id == "zero"          ? GeoPoint()
                                                    : GeoPoint{json["lon"].number(), json["lat"].number()};
    body.longitude = std::clamp(centre.longitude, -180.0, 180.0);
    body.latitude = std::clamp(centre.latitude, -85.0, 85.0);
    body.zoom = std::clamp(json["zoom"].number(region == regions.end() ? 1 : 3), 0.0, 18.0);
}

/// Early versions stored the style directly in the layer's config.
JsonValue mapStyleOf(const JsonValue &layer)
{
    return layer["config"]["style"].isObject() ? layer["config"]["style"] : layer["config"];
}

view::MarkLayer mapLayerOf(const JsonValue &json, std::size_t index, const ViewInput &input)
{
    const JsonValue style = mapStyleOf(json);
    std::string_view symbol = style["symbol"]["fixed"].string(style["shape"].string()); // img/icons/marker/x-mark.svg
    symbol = symbol.substr(symbol.rfind('/') + 1);
    view::MarkLayer layer;
    layer.name = input.context.replaced(json["name"].string("Layer " + std::to_string(index + 1)));
    layer.colour = colourNamed(style["color"]["fixed"].string(json["type"].string() == "heatmap" ? "red" : "green"));
    layer.shape = oneOf(symbol.substr(0, symbol.find_first_of("-.")), {"square", "triangle", "star", "cross", "x"}, "circle");
    layer.fill = std::clamp(style["opacity"].number(style["fillOpacity"].number(0.4)), 0.0, 1.0);
    layer.hidden.legend = !json["config"]["showLegend"].boolean(true);
    layer.hidden.tooltip = !json["tooltip"].boolean(true) || input.options()["tooltip"]["mode"].string() == "none";
    if (json["type"].string() == "heatmap")
        layer.shape = "heat";
    if (json["type"].string() == "route") {
        layer.shape = "none";
        layer.line = std::clamp(style["lineWidth"].number(style["size"]["fixed"].number(2)), 1.0, 20.0);
    }
    return layer;
}

struct MapTally
{
    std::size_t placed = 0;
    std::size_t unplaced = 0;
    UserText problem;
};

void addMapMarks(const PanelFrame &frame, const JsonValue &json, const ViewContext &context, view::MarkLayer &layer, DataRows &rows,
                 MapTally &tally)
{
    if (rows.size() == maxMarks) {
        tally.placed += frame.rows();
        return;
    }
    const auto points = locateRows(frame.plain(), json["location"]);
    if (!points) {
        tally.problem = points.error().detail;
        return;
    }
    const JsonValue style = mapStyleOf(json);
    const bool isHeat = layer.shape == "heat";
    const JsonValue radius = style[isHeat ? "weight" : "size"];
    const double glow = 2 * (style["radius"].number(5) + style["blur"].number(15));
    const MarkSizes sizes = isHeat ? MarkSizes{glow, glow / 3, glow, true}
                                   : MarkSizes{2 * radius["fixed"].number(5), 2 * radius["min"].number(2), 2 * radius["max"].number(15)};
    const MarkStyle marks(sizes, frame.named(radius["field"].string()), frame.named(style["color"]["field"].string()), context);
    const PanelField *label = style["text"]["mode"].string() == "fixed" ? nullptr : frame.named(style["text"]["field"].string());
    const std::string fixedLabel = QString::fromStdString(context.replaced(style["text"]["fixed"].string())).left(200).toStdString();
    if (layer.key.empty())
        layer.key = marks.key();
    for (std::size_t row = 0; row < points->size(); ++row) {
        const std::optional<GeoPoint> &point = (*points)[row];
        ++(point ? tally.placed : tally.unplaced);
        if (!point || rows.size() == maxMarks)
            continue;
        marks.addMark(point->longitude, point->latitude, row, layer);
        if (label || !fixedLabel.empty()) {
            layer.labels.resize(layer.x.size());
            layer.labels.back() = label ? rows.show(*label, row).joined() : fixedLabel;
        }
        rows.addRow();
        for (const PanelField &field : frame.fields) {
            if (!field.options.custom["hideFrom.tooltip"].boolean())
                rows.setValue(field.name, frame, field, row);
        }
    }
}

} // namespace

void buildGeomap(const ViewInput &input, PanelView &view)
{
    std::vector<JsonValue> layers = input.options()["layers"].elements();
    if (layers.size() > maxMapLayers)
        view.notices.push_back(
            {"warning", userText("panels.layersLimited", u"The first %1 of %2 layers are shown."_s, maxMapLayers, layers.size())});
    layers.resize(std::clamp<std::size_t>(layers.size(), 1, maxMapLayers));
    view::MapBody body;
    DataRows rows(input.context);
    MapTally tally;
    for (const JsonValue &json : layers) {
        const std::string type(json["type"].string("markers"));
        if (oneOf(type, {"markers", "heatmap", "route", "photos", "network"}, "").empty()) {
            view.notices.push_back({"warning", userText("panels.layerUnsupported", u"Layers of type %1 are not supported."_s, type)});
            continue;
        }
        if (type == "photos" || type == "network")
            view.notices.push_back(
                {"warning", userText("panels.layerSimplified", u"Layers of type %1 are drawn as markers only."_s, type)});
        view::MarkLayer layer = mapLayerOf(json, body.layers.size(), input);
        const FrameMatcher matcher(json["filterData"]);
        for (std::size_t i = 0; i < input.frames.size(); ++i) {
            if (input.frames[i].rows() > 0 && matcher.matches(input.frames[i].name, input.frames[i].refId, i))
                addMapMarks(input.frames[i], json, input.context, layer, rows, tally);
        }
        if (!layer.colours.empty())
            layer.colours.resize(layer.x.size(), layer.colour);
        if (!layer.labels.empty())
            layer.labels.resize(layer.x.size());
        body.layers.push_back(std::move(layer));
    }
    if (tally.placed == 0)
        return showUnfitAsTable(input,
                                tally.problem.isEmpty()
                                    ? userText("panels.noLocations", u"No row has a location"_s)
                                    : userText("panels.noLocationsWithReason", u"No row has a location: %1"_s, tally.problem),
                                view);
    if (!tally.problem.isEmpty())
        view.notices.push_back({"info", userText("panels.locationsMissing", u"Some of the data is not on the map: %1."_s, tally.problem)});
    if (tally.unplaced > 0)
        view.notices.push_back(
            {"warning", userText("panels.unknownLocations", u"Rows with an unknown location are not shown: %1."_s, tally.unplaced)});
    if (tally.placed > maxMarks)
        view.notices.push_back(
            {"warning", userText("panels.locationsLimited", u"The first %1 of %2 places are shown."_s, maxMarks, tally.placed)});
    readMapView(input.options()["view"], body);
    body.showZoom = input.options()["controls"]["showZoom"].boolean(true);
    view.count = rows.size();
    body.data = rows.take();
    view.body = std::move(body);
}

} // namespace mdash
