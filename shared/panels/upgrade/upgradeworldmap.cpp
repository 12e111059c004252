#include "frames/reducers.h"
#include "panels/upgrade/fieldconfigtree.h"
#include "panels/upgrade/panelupgrades.h"

namespace mdash {
namespace {

/// Returns the layer's `location` and the name of the value field. Series that are named after places are reduced to rows.
std::pair<JsonTree, std::string> worldmapSource(JsonTree &panel)
{
    const std::string data(panel["locationData"].text("countries"));
    if (data == "table") {
        const JsonTree &table = panel["tableQueryOptions"];
        return {JsonTree::object({{"mode", table["queryType"].text() == "coordinates" ? "coords" : "geohash"},
                                  {"geohash", table["geohashField"]},
                                  {"latitude", table["latitudeField"]},
                                  {"longitude", table["longitudeField"]}}),
                std::string(table["metricField"].text("metric"))};
    }
    if (data == "geohash")
        return {JsonTree::object({{"mode", "geohash"}, {"geohash", panel["esGeoPoint"]}}), std::string(panel["esMetric"].text("Count"))};
    const std::string reducer(reducerName(panel["valueName"].text("total")));
    JsonTree step = JsonTree::object({{"id", "reduce"}});
    step.at("options").at("reducers").append(reducer);
    panel.at("transformations").append(std::move(step));
    const char *gazetteer = data == "states" ? "public/gazetteer/usa-states.json" : "public/gazetteer/countries.json";
    return {JsonTree::object({{"mode", "lookup"}, {"lookup", "Field"}, {"gazetteer", gazetteer}}), reducerTitle(reducer)};
}

} // namespace

void upgradeWorldmap(JsonTree &panel)
{
    const auto [location, value] = worldmapSource(panel);
    JsonTree layer = JsonTree::object({{"type", "markers"}, {"name", value}, {"location", location}});
    JsonTree &style = layer.at("config").set("showLegend", panel["showLegend"].boolean(true)).at("style");
    style.at("size").set("field", value).set("min", panel["circleMinSize"].number(2)).set("max", panel["circleMaxSize"].number(30));
    style.at("color").set("field", value);
    JsonTree options = JsonTree::object();
    options.at("layers").append(std::move(layer));
    options.at("view").set("id", "coords").set("zoom", panel["initialZoom"].number(1));
    options.at("view").set("lat", panel["mapCenterLatitude"].number(0)).set("lon", panel["mapCenterLongitude"].number(0));

    std::vector<std::string> colours;
    for (const JsonTree &colour : panel["colors"].elements())
        colours.emplace_back(colour.text());
    FieldConfigTree config;
    if (!colours.empty())
        config.set("thresholds", thresholdSteps(limitsOf(panel["thresholds"]), colours));
    if (const auto decimals = panel["decimals"].number())
        config.addOverride("byName", value, "decimals", *decimals);
    if (panel["unitPlural"].truthy())
        config.addOverride("byName", value, "unit", "suffix:" + std::string(panel["unitPlural"].text()));
    panel.set("type", "geomap").set("options", std::move(options)).set("fieldConfig", config.take());
}

} // namespace mdash
