#include "panels/fields/sourcehistograms.h"
#include "panels/fields/viewbuckets.h"
#include "panels/fields/viewcolours.h"
#include "panels/fields/viewvalue.h"
#include "panels/views/builtinoptions.h"
#include "panels/views/viewbuilders.h"
#include "panels/views/viewlegend.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace mdash {
namespace {

/// One colour from nearly transparent to full.
std::vector<view::Colour> fading(const std::string &hex)
{
    static constexpr std::array<std::string_view, 8> alphas{"26", "46", "66", "86", "a6", "c6", "e6", "ff"};
    std::vector<view::Colour> colours;
    for (const std::string_view alpha : alphas)
        colours.push_back(hex + std::string(alpha));
    return colours;
}

/// As in Grafana, an unknown scheme is Spectral, and only opacity can be exponential.
void setRamp(const JsonValue &colour, view::HeatmapBody &body)
{
    if (colour["mode"].string() == "opacity") {
        const std::string hex = hexOf(colourNamed(colour["fill"].string("dark-orange")));
        body.colours = fading(hex.empty() ? hexOf("orange") : hex);
        if (const double exponent = colour["exponent"].number(0.5); colour["scale"].string("exponential") == "exponential" && exponent > 0)
            body.scale.exponent = exponent;
        return;
    }
    const JsonValue named = heatmapSchemes()[colour["scheme"].string("Oranges")];
    const JsonValue scheme = named.exists() ? named : heatmapSchemes()["Spectral"];
    constexpr std::size_t digits = 6;
    for (std::string_view rest = scheme["stops"].string(); !rest.empty(); rest.remove_prefix(digits))
        body.colours.push_back('#' + std::string(rest.substr(0, digits)));
    body.reversedIn = oneOf(scheme["reversed"].string(), {"light", "dark"}, "");
    if (colour["reverse"].boolean() != (scheme["reversed"].string() == "always"))
        std::ranges::reverse(body.colours);
}

void readAxisAndTips(const JsonValue &options, view::HeatmapBody &body)
{
    const JsonValue axis = options["yAxis"], tooltip = options["tooltip"];
    body.axis.side = oneOf(axis["axisPlacement"].string(), {"right", "hidden"}, "");
    body.axis.label = axis["axisLabel"].string();
    body.axis.width = numberWithin(axis["axisWidth"], 5, 1'000);
    body.axis.reversed = axis["reverse"].boolean();
    body.legend = readLegend(options["legend"]);
    body.tooltip = readTooltip(tooltip);
    if (!tooltip["mode"].exists() && !tooltip["show"].boolean(true)) // before Grafana 10.3
        body.tooltip->mode = "none";
    body.tipHistogram = tooltip["yHistogram"].boolean();
    body.tipScale = tooltip["showColorScale"].boolean();
    body.valueName = options["rowsFrame"]["value"].string();
    body.annotationStyle = readAnnotationStyle(options["annotations"]);
}

/// Least and greatest value of all cells; as set in the options where they say so.
void setScale(const JsonValue &colour, const ValueFormat &format, view::HeatmapBody &body)
{
    double least = 0;
    double greatest = 0;
    bool any = false;
    for (const double cell : body.cells) {
        if (std::isnan(cell))
            continue;
        least = any ? std::min(least, cell) : cell;
        greatest = any ? std::max(greatest, cell) : cell;
        any = true;
    }
    body.scale.min = numberIn(colour["min"]).value_or(std::min(least, 0.0));
    body.scale.max = numberIn(colour["max"]).value_or(greatest);
    body.scale.minText = format.format(body.scale.min).joined();
    body.scale.maxText = format.format(body.scale.max).joined();
}

/// Cells of no consequence are left out: `filterValues` says up to which value, usually nothing but zero.
void filterCells(const JsonValue &filter, view::HeatmapBody &body)
{
    const double least = numberIn(filter["le"]).value_or(1e-9);
    const double greatest = numberIn(filter["ge"]).value_or(INFINITY);
    for (double &cell : body.cells) {
        if (cell <= least || cell >= greatest)
            cell = std::nan("");
    }
}

} // namespace

void buildHeatmap(const ViewInput &input, PanelView &view)
{
    const JsonValue options = input.options();
    const bool calculates = options["calculate"].boolean() && std::ranges::none_of(input.frames, isNativeHistogram);
    auto buckets = calculates ? countedBuckets(input) : givenBuckets(input, view.notices);
    if (!buckets || buckets->x.empty() || buckets->y.empty()) {
        view.state = view::PanelState::NoData;
        return;
    }
    view::HeatmapBody body;
    body.x = std::move(buckets->x);
    body.y = std::move(buckets->y);
    body.cells = std::move(buckets->cells);
    filterCells(options["filterValues"], body);
    const JsonValue values = options["cellValues"];
    const std::string_view unit = values["unit"].string("short");
    const auto decimals = numberWithin(values["decimals"], 0, 20);
    const ValueFormat format(unit, decimals ? std::optional(static_cast<int>(*decimals)) : std::nullopt, input.context.format());
    setScale(options["color"], format, body);
    setRamp(options["color"], body);
    body.axis.bound = buckets->namedBound;
    readAxisAndTips(options, body);
    body.steps = static_cast<int>(numberWithin(options["color"]["steps"], 2, 256).value_or(64));
    body.cellGap = numberWithin(options["cellGap"], 0, 25);
    body.hideLegend = !options["legend"]["show"].boolean(true);
    body.unit = format.unit();
    view.count = body.y.size();
    view.body = std::move(body);
}

} // namespace mdash
