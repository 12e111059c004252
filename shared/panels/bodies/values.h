#pragma once

#include "panels/bodies/parts.h"

// Single values and shares.
namespace mdash::view {

struct Spark
{
    Numbers x; // epoch ms
    Numbers values;
    friend bool operator==(const Spark &, const Spark &) = default;
};

struct GaugeStep
{
    double at = 0; // 0…1
    Colour colour;
    std::string text;
    friend bool operator==(const GaugeStep &, const GaugeStep &) = default;
};

struct GaugeArc
{
    double from = 0, to = 0; // 0…1
    Colour colour{}; // empty: that of the track
    friend bool operator==(const GaugeArc &, const GaugeArc &) = default;
};

struct StatItem
{
    std::string name;
    std::string text;
    std::string prefix;
    std::string suffix;
    std::optional<double> number;
    std::optional<double> ratio; // 0…1
    std::optional<double> min, max;
    Colour colour;
    std::optional<Spark> spark;
    std::vector<GaugeStep> steps;
    std::string change; // formatted, or empty
    Links links;
    Colour changeColour{};
    std::vector<GaugeArc> arcs{}; // from back to front
    friend bool operator==(const StatItem &, const StatItem &) = default;
};

struct GaugeStyle
{
    bool circle = false;
    double barWidth = 0.5; // 0.1…1
    bool rounded = false;
    std::string marker{}; // at the value: point, glow, or empty
    bool barGlow = false, centreGlow = false;
    friend bool operator==(const GaugeStyle &, const GaugeStyle &) = default;
};

struct StatsBody
{
    std::string kind = "stat"; // stat, gauge, bargauge
    std::vector<StatItem> items;
    std::string orientation = "auto";
    std::string textMode = "auto";
    std::string colourMode = "value";
    std::string graphMode = "none";
    std::string justify = "auto";
    std::string displayMode; // bar gauge: basic, gradient, lcd
    bool showThresholdLabels = false;
    bool showThresholdMarkers = false;
    bool showUnfilled = false;
    std::optional<double> titleSize, valueSize; // pixels
    std::optional<double> minBarWidth{}, minBarHeight{}, maxBarHeight{}; // pixels
    std::optional<double> changeSize{}; // pixels
    bool nameOnTop = false; // also where there is room beside the value
    std::optional<GaugeStyle> gauge{};
    std::optional<Legend> legend{};
    std::vector<LegendItem> legendItems{};
    friend bool operator==(const StatsBody &, const StatsBody &) = default;
};

struct Slice
{
    std::string name;
    double number = 0;
    std::string text;
    double ratio = 0;
    Colour colour;
    CheckedVector<std::string> legend;
    Links links{};
    Hidden hidden{};
    friend bool operator==(const Slice &, const Slice &) = default;
};

struct SlicesBody
{
    std::vector<Slice> items;
    std::vector<Slice> hiddenItems; // only in the legend, until the viewer selects them
    std::string kind = "pie"; // pie, donut
    std::vector<std::string> labels;
    Legend legend;
    std::optional<Tooltip> tooltip{};
    friend bool operator==(const SlicesBody &, const SlicesBody &) = default;
};

} // namespace mdash::view
