#pragma once

#include "frames/frame.h"
#include "frames/unittable.h"
#include "panels/views/tablefilter.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

/// What a panel has to draw: finished names, colours, texts and numbers. The wire form is described
/// in shared/api/panelviewtypes.h; shared/api/panelviewjson.h writes it.
namespace mdash::view {

/// A palette name (`green`, `series-3`, `text`, `transparent`) or `#rrggbb[aa]`; clients map names by theme.
using Colour = std::string;
/// Numbers in a row; NaN stands for "none".
using Numbers = std::vector<double>;

enum class PanelState { Done, NoData, Error, Unsupported };

struct Link
{
    std::string text;
    std::string url; // interpolated, scheme checked
    bool newTab = false;
    std::string icon;
    std::string tooltip;
    std::string menu; // stands with others behind a button of this name
    std::string field{}; // of the log line or exemplar that has the link
    UserText problem{}; // why it cannot be followed; `url` is then empty
    friend bool operator==(const Link &, const Link &) = default;
};
using Links = std::vector<Link>;

/// One observation behind a series, usually with the ID of its trace.
struct Exemplar
{
    std::int64_t time = 0;
    double value = 0;
    std::string text{};
    Labels labels;
    Links links{};
    std::vector<std::string> series{}; // names of those in a graph that it belongs to
    Colour colour{}; // in a heatmap
    friend bool operator==(const Exemplar &, const Exemplar &) = default;
};

using Unit = mdash::Unit;

struct Legend
{
    struct LegendColumn
    {
        std::string id;
        std::string title;
        friend bool operator==(const LegendColumn &, const LegendColumn &) = default;
    };
    bool shown = true;
    std::string placement = "bottom"; // bottom, right
    std::string mode = "list";        // list, table
    std::vector<LegendColumn> columns;
    std::string sortBy; // id of a column, or empty
    bool sortDesc = false;
    std::optional<double> width; // pixels
    friend bool operator==(const Legend &, const Legend &) = default;
};

struct Scale
{
    std::string kind = "linear"; // linear, log, symlog
    double base = 10;
    std::optional<double> linear; // symlog: where the logarithm begins
    friend bool operator==(const Scale &, const Scale &) = default;
};

struct Axis
{
    std::string id;
    std::string side = "left"; // left, right, hidden
    std::string label;
    Unit unit;
    std::optional<double> min, max, softMin, softMax;
    Scale scale;
    bool grid = true;
    std::optional<double> width; // pixels
    bool centreZero = false;
    std::map<std::string, std::string> words; // that stand for single values
    bool border = false;
    Colour colour{}; // of its texts and border; empty: the theme's
    friend bool operator==(const Axis &, const Axis &) = default;
};

/// Epoch ms of the points of every series: evenly spaced, or one by one.
struct EvenTimes
{
    std::int64_t start = 0;
    std::int64_t step = 1;
    std::size_t count = 0;
    friend bool operator==(const EvenTimes &, const EvenTimes &) = default;
};
using Times = std::variant<EvenTimes, std::vector<std::int64_t>>;

struct Range
{
    std::int64_t from = 0;
    std::int64_t to = 0;
    friend bool operator==(const Range &, const Range &) = default;
};

struct Hidden
{
    bool legend = false;
    bool tooltip = false;
    bool viz = false;
    friend bool operator==(const Hidden &, const Hidden &) = default;
};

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
    double fill = 0;                      // 0…1
    std::string gradient;                 // opacity, hue, scheme, or empty
    std::vector<ColourStop> stops;        // of a scheme, ascending
    std::string interpolation = "linear"; // linear, smooth, stepBefore, stepAfter
    std::string points = "auto";          // auto, always, never
    std::optional<double> pointSize;
    std::variant<bool, double> spanNulls = false; // a number: bridge gaps up to so many ms
    std::optional<Stack> stack;
    bool negate = false;
    std::string fillBelowTo;
    Hidden hidden;
    std::vector<std::string> legend; // one text a legend column
    Numbers legendNumbers;
    Links links;
    int barAlignment = 0; // the bar is before (-1), around (0) or after (1) its time
    std::optional<double> barWidth{}; // 0…1 of the distance between two times
    friend bool operator==(const Series &, const Series &) = default;
};

struct ThresholdBand
{
    std::optional<double> value; // absent: from minus infinity
    std::optional<double> to;    // absent: to plus infinity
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

struct Tooltip
{
    std::string mode = "single"; // single, multi, none
    std::string sort = "none";   // none, asc, desc
    bool hideZeros = false;
    std::optional<double> maxHeight{}; // pixels
    friend bool operator==(const Tooltip &, const Tooltip &) = default;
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
    std::vector<Series> series;
    std::vector<Axis> axes;
    std::vector<ThresholdBand> thresholds;
    Legend legend;
    Tooltip tooltip;
    std::vector<TimeRegion> timeRegions;
    std::optional<Candles> candles{};
    bool hideTimeAxis = false;
    std::vector<Exemplar> exemplars{};
    friend bool operator==(const TimeSeriesBody &, const TimeSeriesBody &) = default;
};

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
    friend bool operator==(const StatItem &, const StatItem &) = default;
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
    friend bool operator==(const StatsBody &, const StatsBody &) = default;
};

struct TableColumn
{
    std::string name;
    std::string type = "string"; // time, number, string, boolean
    std::optional<double> width, minWidth;
    std::string align = "left"; // left, center, right
    std::string cell = "auto";
    bool sortable = true;
    bool filterable = false;
    bool wrap = false, wrapHeader = false;
    bool inspect = false; // a cell can be opened to read its whole value
    friend bool operator==(const TableColumn &, const TableColumn &) = default;
};

struct Pill
{
    std::string text;
    Colour colour;
    friend bool operator==(const Pill &, const Pill &) = default;
};

struct Cell
{
    std::string text;
    std::variant<std::monostate, double, std::string> value; // for sorting; a NaN is null
    Colour colour;
    Colour background;
    std::optional<double> ratio;
    Numbers spark;
    Links links;
    std::optional<std::size_t> nested{}; // place among the nested tables
    std::vector<Pill> pills{}; // shown in place of the text and the background
    friend bool operator==(const Cell &, const Cell &) = default;
};

struct TableSort
{
    std::size_t column = 0;
    bool desc = false;
    friend bool operator==(const TableSort &, const TableSort &) = default;
};

struct TableBody
{
    std::vector<TableColumn> columns;
    std::vector<std::vector<Cell>> rows;
    std::vector<Cell> footer;
    std::optional<TableSort> sort;
    std::size_t total = 0; // rows there are, also those not sent
    bool showHeader = true;
    std::string cellHeight; // sm, md, lg or empty
    bool pagination = false;
    std::vector<std::string> frames; // names to choose from, when there are several
    std::vector<TableBody> nested{}; // that cells open
    std::size_t frame = 0; // which of `frames` is shown
    std::string data{}; // the stage of a DataRequest that this answers, or `visible` for only the columns that the panel shows
    bool combined = false; // the last of `frames` has the rows of all others
    std::vector<TableFilter> footerFilters{}; // the footer covers the rows that pass these
    friend bool operator==(const TableBody &, const TableBody &) = default;
};

struct Slice
{
    std::string name;
    double number = 0;
    std::string text;
    double ratio = 0;
    Colour colour;
    std::vector<std::string> legend;
    Links links{};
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
    std::vector<Bucket> x;
    std::vector<Bucket> y;
    Numbers cells; // column by column: cells[i * y.size() + j]
    std::vector<Colour> colours;
    ColourScale scale;
    Unit unit;
    std::optional<int> steps{}; // number of shades to interpolate from `colours`
    std::optional<double> cellGap{}; // pixels
    bool hideLegend = false;
    std::vector<Exemplar> exemplars{};
    friend bool operator==(const HeatmapBody &, const HeatmapBody &) = default;
};

struct BarSeries
{
    std::string name;
    Colour colour;
    Numbers values;
    std::vector<std::string> texts;
    std::vector<std::string> legend;
    std::vector<Links> links{}; // by category; or empty
    std::string axis{}; // empty: the first
    std::vector<Colour> colours{}; // by category; or empty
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
    std::vector<std::string> names{}; // shorter than the categories; or empty
    std::string label{};
    double rotation = 0; // degrees clockwise; 0: as needed
    double spacing = 0; // least distance of two names in pixels; if negative, the last category is named instead of the first
    bool isTime = false; // names may be skipped, because their neighbours imply them
    bool hidden = false;
    friend bool operator==(const CategoryAxis &, const CategoryAxis &) = default;
};

struct BarsBody
{
    std::vector<std::string> categories;
    std::vector<BarSeries> series;
    std::vector<BarSeries> hiddenSeries; // only in the legend, until the viewer selects them
    std::vector<Axis> axes;
    std::string orientation = "vertical"; // horizontal, vertical
    std::string stacking = "none";        // none, normal, percent
    Legend legend;
    std::optional<double> groupWidth, barWidth; // 0…1
    Numbers edges;                              // histogram
    std::string showValue = "never";            // auto, always, never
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
    friend bool operator==(const Span &, const Span &) = default;
};

struct SpanRow
{
    std::string name;
    std::vector<Span> spans;
    friend bool operator==(const SpanRow &, const SpanRow &) = default;
};

struct LegendItem
{
    std::string name;
    Colour colour;
    friend bool operator==(const LegendItem &, const LegendItem &) = default;
};

struct SpansBody
{
    Range range;
    std::vector<SpanRow> rows;
    Legend legend;
    std::vector<LegendItem> legendItems;
    std::string showValue = "auto";  // auto, always, never
    std::optional<double> rowHeight; // 0…1
    friend bool operator==(const SpansBody &, const SpansBody &) = default;
};

struct LogLine
{
    std::int64_t time = 0;
    std::string level;
    std::string text;
    Labels labels;
    std::string detail;
    Links links{};
    friend bool operator==(const LogLine &, const LogLine &) = default;
};

struct LogsBody
{
    std::vector<LogLine> lines;
    bool showTime = false;
    bool showLabels = false;
    bool wrap = false;
    std::string order = "newest"; // newest, oldest
    friend bool operator==(const LogsBody &, const LogsBody &) = default;
};

/// One node of a sanitised tree: plain text if `tag` is empty, else an element of a fixed list with attributes of a
/// fixed list. It never holds markup.
struct TextNode
{
    std::string tag;
    std::string text;
    std::map<std::string, std::string> attributes;
    std::vector<TextNode> children;
    friend bool operator==(const TextNode &, const TextNode &) = default;
};

struct TextBody
{
    std::vector<TextNode> nodes;
    std::string plain;
    friend bool operator==(const TextBody &, const TextBody &) = default;
};

/// What to list; the page asks for the items, since they follow what its user may see, stars and opens.
struct ListBody
{
    std::string of; // dashboards, alerts, or annotations of the dashboard that is shown
    bool starred = false;
    bool recent = false;
    bool found = false; // those that match the query, the tags and the folder
    bool headings = false;
    bool keepTime = false;
    bool keepVariables = false;
    std::size_t limit = 0; // of each part
    std::string query;
    std::vector<std::string> tags;
    std::string folderUid;
    // Of alerts, whose rules have `query` in their titles and lie in the folder:
    std::vector<std::string> states; // firing, pending, normal, error, nodata, paused; none: any
    std::string matchers; // that their labels meet: `{job=~"a|b"}`
    bool ofDashboard = false; // only rules that are linked to the dashboard that is shown
    std::string order; // name, nameDescending, importance, oldest, newest
    std::vector<std::string> groupBy; // labels; none: by rule
    bool countOnly = false; // their number in place of the list

    friend bool operator==(const ListBody &, const ListBody &) = default;
};

/// Series over a number that ascends.
struct TrendBody
{
    TimeSeriesBody chart; // its times count the rows
    Numbers x;
    Axis axis;
    friend bool operator==(const TrendBody &, const TrendBody &) = default;
};

/// Points of one look. The marks of all layers of a body, one after the other, are the rows of its `data`.
struct MarkLayer
{
    std::string name;
    Colour colour;
    std::string axis; // of y in an XY chart
    Numbers x; // on a map the longitude
    Numbers y;
    Numbers sizes; // diameters in pixels
    std::vector<Colour> colours; // empty: all have that of the layer
    std::vector<std::string> labels;
    std::string shape = "circle"; // circle, square, triangle, star, cross, x, heat, none
    double fill = 0.5; // 0…1
    double line = 0; // width of the line through the marks
    std::vector<double> dash;
    Hidden hidden;
    std::vector<std::string> legend; // one text a legend column
    std::vector<LegendItem> key; // what the colours mean
    friend bool operator==(const MarkLayer &, const MarkLayer &) = default;
};

struct XyBody
{
    std::vector<MarkLayer> layers;
    Axis x;
    std::vector<Axis> axes;
    Legend legend;
    TableBody data;
    friend bool operator==(const XyBody &, const XyBody &) = default;
};

/// Marks on the outline of resources/world, in the Mercator projection.
struct MapBody
{
    std::vector<MarkLayer> layers;
    double longitude = 0; // of the centre
    double latitude = 0;
    std::optional<double> zoom; // the world is 256 × 2^zoom pixels wide. Absent: the marks fill the panel
    bool showZoom = true;
    TableBody data;
    friend bool operator==(const MapBody &, const MapBody &) = default;
};

struct GraphArc
{
    double ratio = 0;
    Colour colour;
    friend bool operator==(const GraphArc &, const GraphArc &) = default;
};

struct GraphNode
{
    double x = 0; // pixels before any zoom
    double y = 0;
    double radius = 40;
    std::string title;
    std::string subtitle;
    std::vector<std::string> stats; // within the circle
    Colour colour;
    std::vector<GraphArc> arcs;
    bool highlighted = false;
    friend bool operator==(const GraphNode &, const GraphNode &) = default;
};

struct GraphEdge
{
    std::size_t source = 0; // places among the nodes
    std::size_t target = 0;
    std::string text;
    Colour colour;
    double width = 1;
    bool dashed = false;
    friend bool operator==(const GraphEdge &, const GraphEdge &) = default;
};

struct GraphBody
{
    std::vector<GraphNode> nodes;
    std::vector<GraphEdge> edges;
    std::vector<LegendItem> key; // what the arcs mean
    TableBody data; // a row a node, then a row an edge
    friend bool operator==(const GraphBody &, const GraphBody &) = default;
};

/// So many pixels plus a share of the panel's width or height.
struct CanvasLength
{
    double pixels = 0;
    double share = 0;
    friend bool operator==(const CanvasLength &, const CanvasLength &) = default;
};

struct CanvasPoint
{
    CanvasLength x;
    CanvasLength y;
    friend bool operator==(const CanvasPoint &, const CanvasPoint &) = default;
};

struct CanvasElement
{
    std::string shape = "rectangle"; // rectangle, ellipse, triangle, parallelogram, cloud, server
    CanvasPoint from; // upper left
    CanvasPoint to;
    double rotation = 0; // degrees
    Colour background = "transparent";
    Colour border = "transparent";
    double borderWidth = 0;
    double radius = 0;
    std::string text;
    Colour colour; // empty: what can be read on the background
    double size = 14;
    std::string align = "center"; // left, center, right
    std::string valign = "middle"; // top, middle, bottom
    friend bool operator==(const CanvasElement &, const CanvasElement &) = default;
};

struct CanvasConnection
{
    std::vector<CanvasPoint> points;
    Colour colour;
    double width = 2;
    bool dashed = false;
    std::string direction = "forward"; // forward, reverse, both, none
    friend bool operator==(const CanvasConnection &, const CanvasConnection &) = default;
};

struct CanvasBody
{
    std::vector<CanvasElement> elements; // from back to front
    std::vector<CanvasConnection> connections;
    Colour background = "transparent";
    TableBody data; // a row an element
    friend bool operator==(const CanvasBody &, const CanvasBody &) = default;
};

struct PanelError
{
    std::string messageId;
    UserText message;
    std::string hint;
    std::string refId;
    std::string source{}; // name of the data source, if the source failed and not the query
    friend bool operator==(const PanelError &, const PanelError &) = default;
};

/// One query as it was sent; filled only for viewers who may inspect it.
struct QueryInfo
{
    std::string refId;
    std::string text;
    std::string source;
    double milliseconds = 0;
    std::size_t points = 0;
    std::string sourceUid, expression; // to ask the same in Explore; empty where the query is no text
    friend bool operator==(const QueryInfo &, const QueryInfo &) = default;
};

/// A query or expression with its variables replaced and its macros kept.
struct ExportedQuery
{
    std::string refId, sourceUid, sourceType;
    std::string model; // JSON
    bool hidden = false;
    friend bool operator==(const ExportedQuery &, const ExportedQuery &) = default;
};

/// A panel's queries for Explore or for an alert rule.
struct ExportedQueries
{
    std::vector<ExportedQuery> queries{};
    Range range{}; // for a rule, relative to the evaluation time
    // For Explore:
    bool hasOwnRange = false; // not the dashboard's
    std::string minInterval{};
    std::optional<std::int64_t> maxDataPoints{};
    // For a rule:
    std::string condition{}; // a refId
    bool needsThreshold = false; // the condition is a placeholder
    bool isNoDataNormal = false; // the query returns only the series that fire
    friend bool operator==(const ExportedQueries &, const ExportedQueries &) = default;
};

using Body = std::variant<std::monostate, TimeSeriesBody, StatsBody, TableBody, SlicesBody, HeatmapBody, BarsBody, SpansBody, LogsBody,
                          TextBody, ListBody, TrendBody, XyBody, MapBody, GraphBody, CanvasBody>;

} // namespace mdash::view

namespace mdash {

/// Everything needed to draw one panel instance.
struct PanelView
{
    std::string type; // after upgrade
    view::PanelState state = view::PanelState::Done;
    std::string title;
    std::string description;
    std::vector<view::TextNode> descriptionNodes; // empty if the description has no Markdown
    view::Links links;
    std::vector<Notice> notices;
    std::optional<view::PanelError> error;
    std::vector<view::QueryInfo> queries;
    std::optional<std::size_t> count; // series, slices, bars, values or rows shown; absent for text and lists
    UserText timeInfo;
    std::string noValue; // what the panel says in place of "no data", if it says so itself
    view::Body body;
    std::optional<view::ExportedQueries> exported{}; // in place of a body; the notices then name what it lacks

    friend bool operator==(const PanelView &, const PanelView &) = default;
};

} // namespace mdash
