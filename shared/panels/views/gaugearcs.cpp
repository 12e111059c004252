#include "panels/views/gaugearcs.h"

#include "panels/fields/viewcolours.h"
#include "panels/views/viewbuilders.h"

#include <algorithm>

namespace mdash {
namespace {

int segmentCountOf(const JsonValue &options)
{
    return static_cast<int>(numberWithin(options["segmentCount"], 1, 100).value_or(1));
}

/// The colours along a gauge, at places from 0 to 1.
struct GaugeColours
{
    [[nodiscard]] view::Colour ofValueAt(double place) const
    {
        return display.show(std::lerp(*item.min, *item.max, place), *item.min, *item.max).colour;
    }

    /// Blends from each threshold to the next. A single colour grows lighter instead.
    [[nodiscard]] view::Colour blendedAt(double place) const
    {
        const auto next = std::ranges::find_if(item.steps, [&](const view::GaugeStep &step) { return step.at > place; });
        view::Colour own = ofValueAt(place);
        const bool isThreshold = next != item.steps.begin() && own == next[-1].colour;
        if (isThreshold && next != item.steps.end() && next->at < 1)
            return blendedColour(own, next->colour, ratioOf(place, next[-1].at, next->at));
        return !isThreshold && ofValueAt(0) == ofValueAt(1) ? blendedColour(own, "#ffffff", 0.4 * place) : own;
    }

    const view::StatItem &item;
    const ValueDisplay &display;
};

} // namespace

view::GaugeStyle readGaugeStyle(const JsonValue &options)
{
    const bool isRounded = options["barShape"].string() == "rounded" && segmentCountOf(options) == 1;
    return {.circle = options["shape"].string() == "circle",
            .barWidth = numberWithin(options["barWidthFactor"], 0.1, 1).value_or(0.5),
            .rounded = isRounded,
            .marker = isRounded ? oneOf(options["endpointMarker"].string("point"), {"point", "glow"}, "") : "",
            .barGlow = options["effects"]["barGlow"].boolean(),
            .centreGlow = options["effects"]["centerGlow"].boolean()};
}

std::vector<view::GaugeArc> gaugeArcsOf(const view::StatItem &item, const ValueDisplay &display, const JsonValue &options)
{
    constexpr double shortest = 0.012, shadeLength = 1.0 / 48;
    const GaugeColours colours{item, display};
    const double neutral = ratioOf(numberIn(options["neutral"]).value_or(*item.min), *item.min, *item.max);
    const auto [from, to] = std::minmax({neutral, item.number ? *item.ratio : neutral});
    const bool isBlended = isGaugeEffectOn(options["effects"]["gradient"], options);
    std::vector<view::GaugeArc> arcs;
    if (const int count = segmentCountOf(options); count > 1) {
        const double length = (1 - numberWithin(options["segmentSpacing"], 0, 1).value_or(0.3) / 1.5) / count;
        for (int i = 0; i < count; ++i) {
            const double start = static_cast<double>(i) / count;
            arcs.push_back({start, start + length});
            if (start >= from && start < to)
                arcs.back().colour = isBlended ? colours.blendedAt(start) : colours.ofValueAt(start);
        }
        return arcs;
    }
    arcs.push_back({0, 1});
    if (!isBlended || to - from < shortest) {
        const double start = std::min(from, 1 - shortest);
        arcs.push_back({start, std::max(to, start + shortest), item.colour});
        return arcs;
    }
    for (int i = 0; from + i * shadeLength < to; ++i) { // they overlap, so that no seam shows
        const double start = from + i * shadeLength;
        arcs.push_back({start, std::min(start + 2 * shadeLength, to), colours.blendedAt(start)});
    }
    return arcs;
}

} // namespace mdash
