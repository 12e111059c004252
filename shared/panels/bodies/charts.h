#pragma once

#include "panels/bodies/parts.h"

// Bodies with axes.
namespace mdash::view {

struct Stack
{
    std::string group;
    std::string mode = "normal"; // normal, percent
    friend bool operator==(const Stack &, const Stack &) = default;
};

struct ColourStop
{
    std::optional<double> from; // absent: from minus infinity
    Colour colour;
    friend bool operator==(const ColourStop &, const ColourStop &) = default;
};

struct Series
{
    std::string name;
    Colour colour;
    std::string axis;
    Unit unit;
    Numbers values;
    std::string draw = "line"; // line, bars, points
    double width = 1;
    std::vector<double> dash;
    double fill = 0; // 0…1
    std::string gradient; // opacity, hue, scheme, or empty
    std::vector<ColourStop> stops; // of a scheme, ascending
    std::string interpolation = "linear"; // linear, smooth, stepBefore, stepAfter
    std::string points = "auto"; // auto, always, never
    std::optional<double> pointSize;
    std::variant<bool, double> spanNulls = false; // a number: bridge gaps up to so many ms
    std::optional<Stack> stack;
    bool negate = false;
    std::string fillBelowTo;
    Hidden hidden;
    CheckedVector<std::string> legend; // one text a legend column
    Numbers legendNumbers;
    Links links;
    int barAlignment = 0; // the bar is before (-1), around (0) or after (1) its time
    std::optional<double> barWidth{}; // 0…1 of the distance between two times
    bool showValues = false; // beside its points or bars
    friend bool operator==(const Series &, const Series &) = default;
};

struct ThresholdBand
{
    std::optional<double> value; // absent: from minus infinity
    std::optional<double> to; // absent: to plus infinity
    Colour colour;
    std::string axis;
    std::string mode = "line"; // line, area, line+area
    bool dashed = false;
    friend bool operator==(const ThresholdBand &, const ThresholdBand &) = default;
};

struct TimeRegion
{
    std::int64_t from = 0;
    std::int64_t to = 0;
    Colour colour;
    friend bool operator==(const TimeRegion &, const TimeRegion &) = default;
};

/// Makes candles of four series of a chart, which then have no lines of their own.
struct Candles
{
    std::size_t open = 0; // places among the series
    std::size_t high = 0;
    std::size_t low = 0;
    std::size_t close = 0;
    std::optional<std::size_t> volume; // bars at the foot, in the colours of the candles
    std::string style = "candles"; // candles, ohlcbars, none
    Colour up = "green";
    Colour down = "red";
    bool sincePrevious = false; // up or down since the close before, and hollow where a period itself rose
    friend bool operator==(const Candles &, const Candles &) = default;
};

struct TimeSeriesBody
{
    Times x;
    Range range;
    CheckedVector<Series> series;
    CheckedVector<Axis> axes;
    std::vector<ThresholdBand> thresholds;
    Legend legend;
    Tooltip tooltip;
    std::vector<TimeRegion> timeRegions;
    std::optional<Candles> candles{};
    bool hideTimeAxis = false;
    std::vector<Exemplar> exemplars{};
    AnnotationStyle annotationStyle{};
    friend bool operator==(const TimeSeriesBody &, const TimeSeriesBody &) = default;
};

/// The axis that names the rows of a heatmap or timeline.
struct RowAxis
{
    std::string side{}; // right, hidden, or empty for the left
    std::string label{};
    std::optional<double> width{}; // pixels
    bool reversed = false;
    std::string bound{}; // upper or lower: a name is that bound of its row, and stands at that edge
    friend bool operator==(const RowAxis &, const RowAxis &) = default;
};

struct Bucket
{
    std::string text;
    double from = 0;
    double to = 0;
    friend bool operator==(const Bucket &, const Bucket &) = default;
};

struct HeatmapBody
{
    struct ColourScale
    {
        double min = 0;
        double max = 0;
        std::string minText;
        std::string maxText;
        std::optional<double> exponent;
        friend bool operator==(const ColourScale &, const ColourScale &) = default;
    };
    CheckedVector<Bucket> x;
    CheckedVector<Bucket> y;
    Numbers cells; // column by column: cells[i * y.size() + j]
    CheckedVector<Colour> colours;
    ColourScale scale;
    Unit unit;
    std::optional<int> steps{}; // number of shades to interpolate from `colours`
    std::optional<double> cellGap{}; // pixels
    bool hideLegend = false;
    std::vector<Exemplar> exemplars{};
    std::string reversedIn{}; // light or dark: the themes in which `colours` run backwards
    RowAxis axis{};
    std::optional<Legend> legend{};
    std::optional<Tooltip> tooltip{};
    std::string valueName{};
    bool tipHistogram = false, tipScale = false;
    AnnotationStyle annotationStyle{};
    friend bool operator==(const HeatmapBody &, const HeatmapBody &) = default;
};

struct BarSeries
{
    std::string name;
    Colour colour;
    Numbers values;
    CheckedVector<std::string> texts;
    CheckedVector<std::string> legend;
    CheckedVector<Links> links{}; // by category; or empty
    std::string axis{}; // empty: the first
    CheckedVector<Colour> colours{}; // by category; or empty
    std::optional<double> fill{}; // 0…1
    double lineWidth = 0;
    std::string gradient{}; // opacity, hue, or empty
    bool negate = false;
    Hidden hidden{};
    Numbers legendNumbers{};
    friend bool operator==(const BarSeries &, const BarSeries &) = default;
};

struct CategoryAxis
{
    CheckedVector<std::string> names{}; // shorter than the categories; or empty
    std::string label{};
    double rotation = 0; // degrees clockwise; 0: as needed
    double spacing = 0; // least distance of two names in pixels; if negative, the last category is named instead of the first
    bool isTime = false; // names may be skipped, because their neighbours imply them
    bool hidden = false;
    friend bool operator==(const CategoryAxis &, const CategoryAxis &) = default;
};

struct BarsBody
{
    CheckedVector<std::string> categories;
    CheckedVector<BarSeries> series;
    CheckedVector<BarSeries> hiddenSeries; // only in the legend, until the viewer selects them
    CheckedVector<Axis> axes;
    std::string orientation = "vertical"; // horizontal, vertical
    std::string stacking = "none"; // none, normal, percent
    Legend legend;
    std::optional<double> groupWidth, barWidth; // 0…1
    Numbers edges; // histogram
    std::string showValue = "never"; // auto, always, never
    std::optional<double> barRadius{}; // 0…0.5 of the width of a bar
    std::optional<Tooltip> tooltip{};
    CategoryAxis categoryAxis{};
    std::vector<ThresholdBand> thresholds{};
    std::optional<double> valueSize{}; // pixels
    bool fullHighlight = false; // the whole height of a bar's lane responds to the pointer
    friend bool operator==(const BarsBody &, const BarsBody &) = default;
};

struct Span
{
    std::int64_t from = 0;
    std::int64_t to = 0;
    std::string text;
    Colour colour;
    Links links{};
    std::optional<double> value{}; // at its start
    friend bool operator==(const Span &, const Span &) = default;
};

struct SpanRow
{
    std::string name;
    std::vector<Span> spans;
    std::optional<double> fill{}; // 0…1
    double lineWidth = 0;
    Hidden hidden{};
    friend bool operator==(const SpanRow &, const SpanRow &) = default;
};

struct SpansStyle
{
    std::string align{}; // of the texts: center, right, or empty for the left
    std::size_t perPage = 0; // rows; 0: all
    RowAxis axis{};
    std::optional<Tooltip> tooltip{};
    AnnotationStyle annotationStyle{};
    friend bool operator==(const SpansStyle &, const SpansStyle &) = default;
};

struct SpansBody
{
    Range range;
    std::vector<SpanRow> rows;
    Legend legend;
    std::vector<LegendItem> legendItems;
    std::string showValue = "auto"; // auto, always, never
    std::optional<double> rowHeight; // 0…1
    SpansStyle style{};
    friend bool operator==(const SpansBody &, const SpansBody &) = default;
};

/// Series over a number that ascends.
struct TrendBody
{
    TimeSeriesBody chart; // its times count the rows
    Numbers x;
    Axis axis;
    friend bool operator==(const TrendBody &, const TrendBody &) = default;
};

} // namespace mdash::view
