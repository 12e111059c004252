#pragma once

#include "api/codec/described.h"
#include "api/views/tableviewtypes.h"
#include "panels/panelview.h"

namespace mdash::view {

// Types whose JSON form differs from their form in panels/panelview.h.

struct SingleTimes
{
    std::vector<std::int64_t> t;
};

struct SpansLegend : Legend
{
    std::vector<LegendItem> items;
};
struct SpansForm
{
    Range range;
    std::vector<SpanRow> rows;
    SpansLegend legend;
    std::string showValue;
    std::optional<double> rowHeight;
    SpansStyle style;
};

struct TextElement
{
    std::string tag;
    std::map<std::string, std::string> attributes;
    std::vector<TextNode> children;
};

} // namespace mdash::view

/// The JSON form of PanelView and everything in it. The browser's types are generated from it.
namespace mdash {

template<>
struct OtherForm<view::Times>
{
    using Form = std::variant<view::EvenTimes, view::SingleTimes>;
    static Form of(const view::Times &times)
    {
        if (const auto *even = std::get_if<view::EvenTimes>(&times))
            return *even;
        return view::SingleTimes{std::get<1>(times)};
    }
    static view::Times from(Form form)
    {
        if (const auto *even = std::get_if<view::EvenTimes>(&form))
            return *even;
        return std::get<1>(std::move(form)).t;
    }
};

template<>
struct OtherForm<view::SpansBody>
{
    using Form = view::SpansForm;
    static Form of(const view::SpansBody &body)
    {
        return {body.range, body.rows, {body.legend, body.legendItems}, body.showValue, body.rowHeight, body.style};
    }
    static view::SpansBody from(Form form)
    {
        return {form.range,     std::move(form.rows), std::move(form.legend), std::move(form.legend.items), std::move(form.showValue),
                form.rowHeight, std::move(form.style)};
    }
};

/// A node without a tag is written as a plain string.
template<>
struct OtherForm<view::TextNode>
{
    using Form = std::variant<std::string, view::TextElement>;
    static Form of(const view::TextNode &node)
    {
        if (node.tag.empty())
            return node.text;
        return view::TextElement{node.tag, node.attributes, node.children};
    }
    static view::TextNode from(Form form)
    {
        if (auto *text = std::get_if<std::string>(&form))
            return {{}, std::move(*text), {}, {}};
        auto &element = std::get<view::TextElement>(form);
        return {std::move(element.tag), {}, std::move(element.attributes), std::move(element.children)};
    }
};

template<>
inline constexpr auto names<view::PanelState> =
    std::array{named(view::PanelState::Done, "done"), named(view::PanelState::NoData, "nodata"), named(view::PanelState::Error, "error"),
               named(view::PanelState::Unsupported, "unsupported")};
template<>
inline constexpr auto members<Notice> =
    MemberList{member("severity", &Notice::severity, "info|warning|error"), member("text", &Notice::text)};
template<>
inline constexpr auto members<Unit> =
    MemberList{member("id", &Unit::id),         member("kernel", &Unit::kernel),     sparse("prefix", &Unit::prefix),
               sparse("suffix", &Unit::suffix), member("decimals", &Unit::decimals), sparse("scale", &Unit::scale)};
template<>
inline constexpr auto members<view::Link> =
    MemberList{member("text", &view::Link::text),   member("url", &view::Link::url),         sparse("newTab", &view::Link::newTab),
               sparse("icon", &view::Link::icon),   sparse("tooltip", &view::Link::tooltip), sparse("menu", &view::Link::menu),
               sparse("field", &view::Link::field), sparse("problem", &view::Link::problem)};
template<>
inline constexpr auto members<view::Exemplar> =
    MemberList{member("time", &view::Exemplar::time),    member("value", &view::Exemplar::value),
               member("text", &view::Exemplar::text),    member("labels", &view::Exemplar::labels),
               sparse("links", &view::Exemplar::links),  sparse("series", &view::Exemplar::series),
               sparse("colour", &view::Exemplar::colour)};
template<>
inline constexpr auto members<view::Legend::LegendColumn> =
    MemberList{member("id", &view::Legend::LegendColumn::id), member("title", &view::Legend::LegendColumn::title)};
template<>
inline constexpr auto members<view::Legend> = MemberList{member("shown", &view::Legend::shown),
                                                         member("placement", &view::Legend::placement, "bottom|right"),
                                                         member("mode", &view::Legend::mode, "list|table"),
                                                         member("columns", &view::Legend::columns),
                                                         sparse("sortBy", &view::Legend::sortBy),
                                                         sparse("sortDesc", &view::Legend::sortDesc),
                                                         member("width", &view::Legend::width),
                                                         member("widthShare", &view::Legend::widthShare),
                                                         sparse("limit", &view::Legend::limit),
                                                         sparse("wrap", &view::Legend::wrap)};
template<>
inline constexpr auto members<view::LegendItem> =
    MemberList{member("name", &view::LegendItem::name), member("colour", &view::LegendItem::colour),
               sparse("texts", &view::LegendItem::texts), drawn(sparse("numbers", &view::LegendItem::numbers))};
template<>
inline constexpr auto members<view::Scale> = MemberList{member("kind", &view::Scale::kind, "linear|log|symlog"),
                                                        member("base", &view::Scale::base), member("linear", &view::Scale::linear)};
template<>
inline constexpr auto members<view::Axis> =
    MemberList{member("id", &view::Axis::id),           member("side", &view::Axis::side, "left|right|hidden"),
               sparse("label", &view::Axis::label),     member("unit", &view::Axis::unit),
               member("min", &view::Axis::min),         member("max", &view::Axis::max),
               member("softMin", &view::Axis::softMin), member("softMax", &view::Axis::softMax),
               member("scale", &view::Axis::scale),     member("grid", &view::Axis::grid),
               member("width", &view::Axis::width),     sparse("centreZero", &view::Axis::centreZero),
               sparse("words", &view::Axis::words),     sparse("border", &view::Axis::border),
               sparse("colour", &view::Axis::colour)};
template<>
inline constexpr auto members<view::EvenTimes> =
    MemberList{member("start", &view::EvenTimes::start), member("step", &view::EvenTimes::step), member("count", &view::EvenTimes::count)};
template<>
inline constexpr auto members<view::SingleTimes> = MemberList{member("t", &view::SingleTimes::t)};
template<>
inline constexpr auto members<view::Range> = MemberList{member("from", &view::Range::from), member("to", &view::Range::to)};
template<>
inline constexpr auto members<view::Hidden> =
    MemberList{sparse("legend", &view::Hidden::legend), sparse("tooltip", &view::Hidden::tooltip), sparse("viz", &view::Hidden::viz)};
template<>
inline constexpr auto members<view::Stack> =
    MemberList{member("group", &view::Stack::group), member("mode", &view::Stack::mode, "normal|percent")};
template<>
inline constexpr auto members<view::ColourStop> =
    MemberList{member("from", &view::ColourStop::from), member("colour", &view::ColourStop::colour)};
template<>
inline constexpr auto members<view::Series> =
    MemberList{member("name", &view::Series::name),
               member("colour", &view::Series::colour),
               member("axis", &view::Series::axis),
               member("unit", &view::Series::unit),
               drawn(member("values", &view::Series::values)),
               member("draw", &view::Series::draw, "line|bars|points"),
               member("width", &view::Series::width),
               sparse("dash", &view::Series::dash),
               member("fill", &view::Series::fill),
               sparse("gradient", &view::Series::gradient, "opacity|hue|scheme"),
               sparse("stops", &view::Series::stops),
               member("interpolation", &view::Series::interpolation, "linear|smooth|stepBefore|stepAfter"),
               member("points", &view::Series::points, "auto|always|never"),
               member("pointSize", &view::Series::pointSize),
               sparse("barAlignment", &view::Series::barAlignment),
               member("barWidth", &view::Series::barWidth),
               sparse("spanNulls", &view::Series::spanNulls),
               member("stack", &view::Series::stack),
               sparse("negate", &view::Series::negate),
               sparse("fillBelowTo", &view::Series::fillBelowTo),
               sparse("hidden", &view::Series::hidden),
               member("legend", &view::Series::legend),
               drawn(sparse("legendNumbers", &view::Series::legendNumbers)),
               sparse("links", &view::Series::links),
               sparse("showValues", &view::Series::showValues)};
template<>
inline constexpr auto members<view::ThresholdBand> = MemberList{nullable("value", &view::ThresholdBand::value),
                                                                member("to", &view::ThresholdBand::to),
                                                                member("colour", &view::ThresholdBand::colour),
                                                                member("axis", &view::ThresholdBand::axis),
                                                                member("mode", &view::ThresholdBand::mode, "line|area|line+area"),
                                                                sparse("dashed", &view::ThresholdBand::dashed)};
template<>
inline constexpr auto members<view::TimeRegion> =
    MemberList{member("from", &view::TimeRegion::from), member("to", &view::TimeRegion::to), member("colour", &view::TimeRegion::colour)};
template<>
inline constexpr auto members<view::AnnotationStyle> =
    MemberList{member("lineWidth", &view::AnnotationStyle::lineWidth), member("opacity", &view::AnnotationStyle::opacity)};
template<>
inline constexpr auto members<view::Tooltip> = MemberList{member("mode", &view::Tooltip::mode, "single|multi|none"),
                                                          member("sort", &view::Tooltip::sort, "none|asc|desc"),
                                                          sparse("hideZeros", &view::Tooltip::hideZeros),
                                                          member("maxHeight", &view::Tooltip::maxHeight),
                                                          member("maxWidth", &view::Tooltip::maxWidth),
                                                          member("proximity", &view::Tooltip::proximity)};
template<>
inline constexpr auto members<view::Candles> = MemberList{member("open", &view::Candles::open),
                                                          member("high", &view::Candles::high),
                                                          member("low", &view::Candles::low),
                                                          member("close", &view::Candles::close),
                                                          member("volume", &view::Candles::volume),
                                                          member("style", &view::Candles::style, "candles|ohlcbars|none"),
                                                          member("up", &view::Candles::up),
                                                          member("down", &view::Candles::down),
                                                          sparse("sincePrevious", &view::Candles::sincePrevious)};

template<>
inline constexpr auto members<view::TimeSeriesBody> = MemberList{member("x", &view::TimeSeriesBody::x),
                                                                 member("range", &view::TimeSeriesBody::range),
                                                                 member("series", &view::TimeSeriesBody::series),
                                                                 member("axes", &view::TimeSeriesBody::axes),
                                                                 sparse("hideTimeAxis", &view::TimeSeriesBody::hideTimeAxis),
                                                                 sparse("thresholds", &view::TimeSeriesBody::thresholds),
                                                                 member("legend", &view::TimeSeriesBody::legend),
                                                                 member("tooltip", &view::TimeSeriesBody::tooltip),
                                                                 sparse("timeRegions", &view::TimeSeriesBody::timeRegions),
                                                                 member("candles", &view::TimeSeriesBody::candles),
                                                                 sparse("exemplars", &view::TimeSeriesBody::exemplars),
                                                                 sparse("annotationStyle", &view::TimeSeriesBody::annotationStyle)};
template<>
inline constexpr auto members<view::Spark> = MemberList{member("x", &view::Spark::x), drawn(member("values", &view::Spark::values))};
template<>
inline constexpr auto members<view::GaugeStep> =
    MemberList{member("at", &view::GaugeStep::at), member("colour", &view::GaugeStep::colour), sparse("text", &view::GaugeStep::text)};
template<>
inline constexpr auto members<view::GaugeArc> =
    MemberList{member("from", &view::GaugeArc::from), member("to", &view::GaugeArc::to), sparse("colour", &view::GaugeArc::colour)};
template<>
inline constexpr auto members<view::StatItem> =
    MemberList{member("name", &view::StatItem::name),       member("text", &view::StatItem::text),
               sparse("prefix", &view::StatItem::prefix),   sparse("suffix", &view::StatItem::suffix),
               nullable("number", &view::StatItem::number), member("ratio", &view::StatItem::ratio),
               member("min", &view::StatItem::min),         member("max", &view::StatItem::max),
               member("colour", &view::StatItem::colour),   member("spark", &view::StatItem::spark),
               sparse("steps", &view::StatItem::steps),     sparse("change", &view::StatItem::change),
               sparse("links", &view::StatItem::links),     sparse("changeColour", &view::StatItem::changeColour),
               sparse("arcs", &view::StatItem::arcs)};
template<>
inline constexpr auto members<view::GaugeStyle> =
    MemberList{sparse("circle", &view::GaugeStyle::circle),   member("barWidth", &view::GaugeStyle::barWidth),
               sparse("rounded", &view::GaugeStyle::rounded), sparse("marker", &view::GaugeStyle::marker, "point|glow"),
               sparse("barGlow", &view::GaugeStyle::barGlow), sparse("centreGlow", &view::GaugeStyle::centreGlow)};
template<>
inline constexpr auto members<view::StatsBody> =
    MemberList{member("kind", &view::StatsBody::kind, "stat|gauge|bargauge"),
               member("items", &view::StatsBody::items),
               member("orientation", &view::StatsBody::orientation, "auto|horizontal|vertical"),
               member("textMode", &view::StatsBody::textMode, "auto|value|value_and_name|name|none"),
               member("colourMode", &view::StatsBody::colourMode, "none|value|background|background_solid"),
               member("graphMode", &view::StatsBody::graphMode, "none|area"),
               member("justify", &view::StatsBody::justify, "auto|center"),
               sparse("displayMode", &view::StatsBody::displayMode, "basic|gradient|lcd"),
               sparse("showThresholdLabels", &view::StatsBody::showThresholdLabels),
               sparse("showThresholdMarkers", &view::StatsBody::showThresholdMarkers),
               sparse("showUnfilled", &view::StatsBody::showUnfilled),
               member("titleSize", &view::StatsBody::titleSize),
               member("minBarWidth", &view::StatsBody::minBarWidth),
               member("minBarHeight", &view::StatsBody::minBarHeight),
               member("maxBarHeight", &view::StatsBody::maxBarHeight),
               member("valueSize", &view::StatsBody::valueSize),
               member("changeSize", &view::StatsBody::changeSize),
               sparse("nameOnTop", &view::StatsBody::nameOnTop),
               member("gauge", &view::StatsBody::gauge),
               member("legend", &view::StatsBody::legend),
               sparse("legendItems", &view::StatsBody::legendItems)};
template<>
inline constexpr auto members<view::Slice> =
    MemberList{member("name", &view::Slice::name),   member("number", &view::Slice::number), member("text", &view::Slice::text),
               member("ratio", &view::Slice::ratio), member("colour", &view::Slice::colour), sparse("legend", &view::Slice::legend),
               sparse("links", &view::Slice::links), sparse("hidden", &view::Slice::hidden)};
template<>
inline constexpr auto members<view::SlicesBody> = MemberList{member("items", &view::SlicesBody::items),
                                                             sparse("hiddenItems", &view::SlicesBody::hiddenItems),
                                                             member("kind", &view::SlicesBody::kind, "pie|donut"),
                                                             member("labels", &view::SlicesBody::labels, "name|value|percent"),
                                                             member("legend", &view::SlicesBody::legend),
                                                             member("tooltip", &view::SlicesBody::tooltip)};
template<>
inline constexpr auto members<view::RowAxis> =
    MemberList{sparse("side", &view::RowAxis::side, "right|hidden"), sparse("label", &view::RowAxis::label),
               member("width", &view::RowAxis::width), sparse("reversed", &view::RowAxis::reversed),
               sparse("bound", &view::RowAxis::bound, "upper|lower")};
template<>
inline constexpr auto members<view::Bucket> =
    MemberList{member("text", &view::Bucket::text), member("from", &view::Bucket::from), member("to", &view::Bucket::to)};
template<>
inline constexpr auto members<view::HeatmapBody::ColourScale> =
    MemberList{member("min", &view::HeatmapBody::ColourScale::min), member("max", &view::HeatmapBody::ColourScale::max),
               member("minText", &view::HeatmapBody::ColourScale::minText), member("maxText", &view::HeatmapBody::ColourScale::maxText),
               member("exponent", &view::HeatmapBody::ColourScale::exponent)};
template<>
inline constexpr auto members<view::HeatmapBody> = MemberList{member("x", &view::HeatmapBody::x),
                                                              member("y", &view::HeatmapBody::y),
                                                              drawn(member("cells", &view::HeatmapBody::cells)),
                                                              member("colours", &view::HeatmapBody::colours),
                                                              member("steps", &view::HeatmapBody::steps),
                                                              member("cellGap", &view::HeatmapBody::cellGap),
                                                              sparse("hideLegend", &view::HeatmapBody::hideLegend),
                                                              member("scale", &view::HeatmapBody::scale),
                                                              member("unit", &view::HeatmapBody::unit),
                                                              sparse("exemplars", &view::HeatmapBody::exemplars),
                                                              sparse("reversedIn", &view::HeatmapBody::reversedIn, "light|dark"),
                                                              sparse("axis", &view::HeatmapBody::axis),
                                                              member("legend", &view::HeatmapBody::legend),
                                                              member("tooltip", &view::HeatmapBody::tooltip),
                                                              sparse("valueName", &view::HeatmapBody::valueName),
                                                              sparse("tipHistogram", &view::HeatmapBody::tipHistogram),
                                                              sparse("tipScale", &view::HeatmapBody::tipScale),
                                                              sparse("annotationStyle", &view::HeatmapBody::annotationStyle)};
template<>
inline constexpr auto members<view::BarSeries> = MemberList{member("name", &view::BarSeries::name),
                                                            member("colour", &view::BarSeries::colour),
                                                            drawn(member("values", &view::BarSeries::values)),
                                                            member("texts", &view::BarSeries::texts),
                                                            sparse("legend", &view::BarSeries::legend),
                                                            sparse("links", &view::BarSeries::links),
                                                            sparse("axis", &view::BarSeries::axis),
                                                            sparse("colours", &view::BarSeries::colours),
                                                            member("fill", &view::BarSeries::fill),
                                                            sparse("lineWidth", &view::BarSeries::lineWidth),
                                                            sparse("negate", &view::BarSeries::negate),
                                                            sparse("hidden", &view::BarSeries::hidden),
                                                            sparse("gradient", &view::BarSeries::gradient, "opacity|hue"),
                                                            drawn(sparse("legendNumbers", &view::BarSeries::legendNumbers))};
template<>
inline constexpr auto members<view::CategoryAxis> =
    MemberList{sparse("names", &view::CategoryAxis::names),       sparse("label", &view::CategoryAxis::label),
               sparse("rotation", &view::CategoryAxis::rotation), sparse("spacing", &view::CategoryAxis::spacing),
               sparse("isTime", &view::CategoryAxis::isTime),     sparse("hidden", &view::CategoryAxis::hidden)};
template<>
inline constexpr auto members<view::BarsBody> = MemberList{member("categories", &view::BarsBody::categories),
                                                           member("series", &view::BarsBody::series),
                                                           sparse("hiddenSeries", &view::BarsBody::hiddenSeries),
                                                           member("axes", &view::BarsBody::axes),
                                                           member("orientation", &view::BarsBody::orientation, "horizontal|vertical"),
                                                           member("stacking", &view::BarsBody::stacking, "none|normal|percent"),
                                                           member("legend", &view::BarsBody::legend),
                                                           member("groupWidth", &view::BarsBody::groupWidth),
                                                           member("barWidth", &view::BarsBody::barWidth),
                                                           member("barRadius", &view::BarsBody::barRadius),
                                                           member("tooltip", &view::BarsBody::tooltip),
                                                           member("showValue", &view::BarsBody::showValue, "auto|always|never"),
                                                           sparse("edges", &view::BarsBody::edges),
                                                           sparse("categoryAxis", &view::BarsBody::categoryAxis),
                                                           sparse("thresholds", &view::BarsBody::thresholds),
                                                           member("valueSize", &view::BarsBody::valueSize),
                                                           sparse("fullHighlight", &view::BarsBody::fullHighlight)};
template<>
inline constexpr auto members<view::Span> =
    MemberList{member("from", &view::Span::from),     member("to", &view::Span::to),       member("text", &view::Span::text),
               member("colour", &view::Span::colour), sparse("links", &view::Span::links), member("value", &view::Span::value)};
template<>
inline constexpr auto members<view::SpanRow> =
    MemberList{member("name", &view::SpanRow::name), member("spans", &view::SpanRow::spans), member("fill", &view::SpanRow::fill),
               sparse("lineWidth", &view::SpanRow::lineWidth), sparse("hidden", &view::SpanRow::hidden)};
template<>
inline constexpr auto members<view::SpansLegend> = MemberList{members<view::Legend>, member("items", &view::SpansLegend::items)};
template<>
inline constexpr auto members<view::SpansStyle> =
    MemberList{sparse("align", &view::SpansStyle::align, "center|right"), sparse("perPage", &view::SpansStyle::perPage),
               sparse("axis", &view::SpansStyle::axis), member("tooltip", &view::SpansStyle::tooltip),
               sparse("annotationStyle", &view::SpansStyle::annotationStyle)};
template<>
inline constexpr auto members<view::SpansForm> =
    MemberList{member("range", &view::SpansForm::range),         member("rows", &view::SpansForm::rows),
               member("legend", &view::SpansForm::legend),       member("showValue", &view::SpansForm::showValue, "auto|always|never"),
               member("rowHeight", &view::SpansForm::rowHeight), sparse("style", &view::SpansForm::style)};
template<>
inline constexpr auto members<view::LogLine> =
    MemberList{member("time", &view::LogLine::time),     member("level", &view::LogLine::level),   member("text", &view::LogLine::text),
               member("labels", &view::LogLine::labels), sparse("detail", &view::LogLine::detail), sparse("links", &view::LogLine::links)};
template<>
inline constexpr auto members<view::LogsBody> = MemberList{member("lines", &view::LogsBody::lines),
                                                           member("showTime", &view::LogsBody::showTime),
                                                           member("showLabels", &view::LogsBody::showLabels),
                                                           member("wrap", &view::LogsBody::wrap),
                                                           member("order", &view::LogsBody::order, "newest|oldest"),
                                                           sparse("hideLevel", &view::LogsBody::hideLevel),
                                                           sparse("largeFont", &view::LogsBody::largeFont),
                                                           sparse("indentJson", &view::LogsBody::indentJson),
                                                           sparse("highlight", &view::LogsBody::highlight),
                                                           sparse("details", &view::LogsBody::details, "sidebar|none"),
                                                           sparse("controls", &view::LogsBody::controls),
                                                           sparse("download", &view::LogsBody::download)};
template<>
inline constexpr auto members<view::TextElement> =
    MemberList{member("tag", &view::TextElement::tag), sparse("attrs", &view::TextElement::attributes),
               sparse("children", &view::TextElement::children)};
template<>
inline constexpr auto members<view::TextBody> =
    MemberList{member("nodes", &view::TextBody::nodes), member("plain", &view::TextBody::plain)};
template<>
inline constexpr auto members<view::ListBody> =
    MemberList{member("of", &view::ListBody::of, "dashboards|annotations|alerts"),
               member("limit", &view::ListBody::limit),
               sparse("starred", &view::ListBody::starred),
               sparse("recent", &view::ListBody::recent),
               sparse("found", &view::ListBody::found),
               sparse("headings", &view::ListBody::headings),
               sparse("keepTime", &view::ListBody::keepTime),
               sparse("keepVariables", &view::ListBody::keepVariables),
               sparse("query", &view::ListBody::query),
               sparse("tags", &view::ListBody::tags),
               sparse("folderUid", &view::ListBody::folderUid),
               sparse("states", &view::ListBody::states),
               sparse("matchers", &view::ListBody::matchers),
               sparse("ofDashboard", &view::ListBody::ofDashboard),
               sparse("order", &view::ListBody::order, "name|nameDescending|importance|oldest|newest"),
               sparse("groupBy", &view::ListBody::groupBy),
               sparse("countOnly", &view::ListBody::countOnly)};
template<>
inline constexpr auto members<view::TrendBody> =
    MemberList{member("chart", &view::TrendBody::chart), drawn(member("x", &view::TrendBody::x)), member("axis", &view::TrendBody::axis)};

template<>
inline constexpr auto members<view::MarkLayer> =
    MemberList{member("name", &view::MarkLayer::name),
               member("colour", &view::MarkLayer::colour),
               sparse("axis", &view::MarkLayer::axis),
               drawn(member("x", &view::MarkLayer::x)),
               drawn(member("y", &view::MarkLayer::y)),
               drawn(member("sizes", &view::MarkLayer::sizes)),
               sparse("colours", &view::MarkLayer::colours),
               sparse("labels", &view::MarkLayer::labels),
               member("shape", &view::MarkLayer::shape, "circle|square|triangle|star|cross|x|heat|none"),
               member("fill", &view::MarkLayer::fill),
               sparse("line", &view::MarkLayer::line),
               sparse("dash", &view::MarkLayer::dash),
               sparse("hidden", &view::MarkLayer::hidden),
               sparse("legend", &view::MarkLayer::legend),
               sparse("key", &view::MarkLayer::key)};

template<>
inline constexpr auto members<view::XyBody> =
    MemberList{member("layers", &view::XyBody::layers), member("x", &view::XyBody::x), member("axes", &view::XyBody::axes),
               member("legend", &view::XyBody::legend), member("data", &view::XyBody::data)};

template<>
inline constexpr auto members<view::MapBody> =
    MemberList{member("layers", &view::MapBody::layers),     member("longitude", &view::MapBody::longitude),
               member("latitude", &view::MapBody::latitude), member("zoom", &view::MapBody::zoom),
               member("showZoom", &view::MapBody::showZoom), member("data", &view::MapBody::data)};

template<>
inline constexpr auto members<view::GraphArc> =
    MemberList{member("ratio", &view::GraphArc::ratio), member("colour", &view::GraphArc::colour)};

template<>
inline constexpr auto members<view::GraphNode> = MemberList{member("x", &view::GraphNode::x),
                                                            member("y", &view::GraphNode::y),
                                                            member("radius", &view::GraphNode::radius),
                                                            member("title", &view::GraphNode::title),
                                                            sparse("subtitle", &view::GraphNode::subtitle),
                                                            sparse("stats", &view::GraphNode::stats),
                                                            member("colour", &view::GraphNode::colour),
                                                            sparse("arcs", &view::GraphNode::arcs),
                                                            sparse("highlighted", &view::GraphNode::highlighted)};

template<>
inline constexpr auto members<view::GraphEdge> =
    MemberList{member("source", &view::GraphEdge::source), member("target", &view::GraphEdge::target),
               sparse("text", &view::GraphEdge::text),     sparse("colour", &view::GraphEdge::colour),
               member("width", &view::GraphEdge::width),   sparse("dashed", &view::GraphEdge::dashed)};

template<>
inline constexpr auto members<view::GraphBody> =
    MemberList{member("nodes", &view::GraphBody::nodes), member("edges", &view::GraphBody::edges), member("key", &view::GraphBody::key),
               member("data", &view::GraphBody::data)};

template<>
inline constexpr auto members<view::CanvasLength> =
    MemberList{member("pixels", &view::CanvasLength::pixels), member("share", &view::CanvasLength::share)};

template<>
inline constexpr auto members<view::CanvasPoint> = MemberList{member("x", &view::CanvasPoint::x), member("y", &view::CanvasPoint::y)};

template<>
inline constexpr auto members<view::CanvasElement> =
    MemberList{member("shape", &view::CanvasElement::shape, "rectangle|ellipse|triangle|parallelogram|cloud|server"),
               member("from", &view::CanvasElement::from),
               member("to", &view::CanvasElement::to),
               sparse("rotation", &view::CanvasElement::rotation),
               member("background", &view::CanvasElement::background),
               member("border", &view::CanvasElement::border),
               member("borderWidth", &view::CanvasElement::borderWidth),
               member("radius", &view::CanvasElement::radius),
               sparse("text", &view::CanvasElement::text),
               sparse("colour", &view::CanvasElement::colour),
               member("size", &view::CanvasElement::size),
               member("align", &view::CanvasElement::align, "left|center|right"),
               member("valign", &view::CanvasElement::valign, "top|middle|bottom")};

template<>
inline constexpr auto members<view::CanvasConnection> =
    MemberList{member("points", &view::CanvasConnection::points), member("colour", &view::CanvasConnection::colour),
               member("width", &view::CanvasConnection::width), sparse("dashed", &view::CanvasConnection::dashed),
               member("direction", &view::CanvasConnection::direction, "forward|reverse|both|none")};

template<>
inline constexpr auto members<view::CanvasBody> =
    MemberList{member("elements", &view::CanvasBody::elements), member("connections", &view::CanvasBody::connections),
               member("background", &view::CanvasBody::background), member("data", &view::CanvasBody::data)};

template<>
inline constexpr auto members<view::PanelError> =
    MemberList{member("messageId", &view::PanelError::messageId), member("message", &view::PanelError::message),
               sparse("hint", &view::PanelError::hint), sparse("refId", &view::PanelError::refId),
               sparse("source", &view::PanelError::source)};
template<>
inline constexpr auto members<view::QueryInfo> =
    MemberList{member("refId", &view::QueryInfo::refId),          member("text", &view::QueryInfo::text),
               member("source", &view::QueryInfo::source),        member("ms", &view::QueryInfo::milliseconds),
               member("points", &view::QueryInfo::points),        sparse("sourceUid", &view::QueryInfo::sourceUid),
               sparse("expression", &view::QueryInfo::expression)};
template<>
inline constexpr auto members<view::ExportedQuery> =
    MemberList{member("refId", &view::ExportedQuery::refId), member("sourceUid", &view::ExportedQuery::sourceUid),
               member("sourceType", &view::ExportedQuery::sourceType), member("model", &view::ExportedQuery::model),
               sparse("hidden", &view::ExportedQuery::hidden)};
template<>
inline constexpr auto members<view::ExportedQueries> = MemberList{member("queries", &view::ExportedQueries::queries),
                                                                  member("range", &view::ExportedQueries::range),
                                                                  sparse("hasOwnRange", &view::ExportedQueries::hasOwnRange),
                                                                  sparse("minInterval", &view::ExportedQueries::minInterval),
                                                                  member("maxDataPoints", &view::ExportedQueries::maxDataPoints),
                                                                  sparse("condition", &view::ExportedQueries::condition),
                                                                  sparse("needsThreshold", &view::ExportedQueries::needsThreshold),
                                                                  sparse("isNoDataNormal", &view::ExportedQueries::isNoDataNormal)};
template<>
inline constexpr auto members<PanelView> =
    MemberList{member("type", &PanelView::type),
               member("state", &PanelView::state),
               member("title", &PanelView::title),
               sparse("description", &PanelView::description),
               sparse("descriptionNodes", &PanelView::descriptionNodes),
               sparse("links", &PanelView::links),
               sparse("notices", &PanelView::notices),
               member("error", &PanelView::error),
               sparse("queries", &PanelView::queries),
               member("exported", &PanelView::exported),
               member("count", &PanelView::count),
               sparse("timeInfo", &PanelView::timeInfo),
               sparse("timeShiftMs", &PanelView::timeShiftMs),
               sparse("streams", &PanelView::streams),
               sparse("noValue", &PanelView::noValue),
               alternatives(&PanelView::body, "timeseries", "stats", "table", "slices", "heatmap", "bars", "spans", "logs", "text", "list",
                            "trend", "xy", "map", "graph", "canvas")};

} // namespace mdash
