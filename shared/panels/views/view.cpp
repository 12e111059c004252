#include "panels/views/view.h"

#include "base/regexbudget.h"
#include "frames/transformations.h"
#include "panels/fields/sourcehistograms.h"
#include "panels/fields/viewmacros.h"
#include "panels/variables/builtins.h"
#include "panels/variables/interpolate.h"
#include "panels/views/panelchoices.h"
#include "panels/views/viewbuilders.h"
#include "panels/views/viewexemplars.h"
#include "panels/views/viewhtml.h"

#include <algorithm>
#include <array>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Builder = void (*)(const ViewInput &, PanelView &);

struct PanelKind
{
    std::string_view type;
    Builder build;
    std::string_view colourMode; // where the options name none
    bool needsData = true;
};

constexpr std::array<PanelKind, 23> kinds{{{"timeseries", buildTimeSeries, "palette-classic"},
                                           {"stat", buildStat, "thresholds"},
                                           {"gauge", buildGauge, "thresholds"},
                                           {"bargauge", buildBarGauge, "thresholds"},
                                           {"table", buildTable, "thresholds"},
                                           {"text", buildText, "thresholds", false},
                                           {"piechart", buildPie, "palette-classic"},
                                           {"barchart", buildBarChart, "palette-classic"},
                                           {"histogram", buildHistogram, "palette-classic"},
                                           {"heatmap", buildHeatmap, "palette-classic"},
                                           {"state-timeline", buildStateTimeline, "thresholds"},
                                           {"status-history", buildStatusHistory, "thresholds"},
                                           {"logs", buildLogs, "thresholds"},
                                           {"trend", buildTrend, "palette-classic"},
                                           {"xychart", buildXyChart, "palette-classic"},
                                           {"candlestick", buildCandlestick, "palette-classic"},
                                           {"geomap", buildGeomap, "thresholds"},
                                           {"nodeGraph", buildNodeGraph, "palette-classic"},
                                           {"traces", buildTrace, "palette-classic"},
                                           {"canvas", buildCanvas, "thresholds"},
                                           {"dashlist", buildDashboardList, "thresholds", false},
                                           {"alertlist", buildAlertList, "thresholds", false},
                                           {"annolist", buildAnnotationList, "thresholds", false}}};

const PanelKind *panelKindOf(std::string_view type)
{
    const auto found = std::ranges::find(kinds, type, &PanelKind::type);
    return found == kinds.end() ? nullptr : &*found;
}

view::Links panelLinks(const PanelModel &panel, const ViewContext &context)
{
    view::Links links;
    const Scope scope(context.scope);
    for (const LinkModel &model : panel.links) {
        const auto url = safeUrl(interpolateUrl(model.url, scope));
        if (model.kind != LinkModel::Kind::Url || !url)
            continue;
        view::Link link;
        link.url = *url;
        link.text = context.replaced(model.title);
        link.newTab = model.newTab;
        link.icon = model.icon;
        link.tooltip = context.replaced(model.tooltip);
        links.push_back(std::move(link));
    }
    return links;
}

PanelView emptyView(const PanelModel &panel, const ViewContext &context)
{
    PanelView view;
    view.type = panel.type;
    view.title = context.replaced(panel.title);
    view.description = context.replaced(panel.description);
    view.descriptionNodes = formattedMarkdown(view.description);
    view.links = panelLinks(panel, context);
    view.timeInfo = context.timeInfo;
    view.timeShiftMs = context.timeShiftMs;
    return view;
}

/// Visualizations over time skip frames without a time field.
void noteFramesWithoutTime(const PanelFrames &frames, PanelView &view)
{
    const bool isOverTime = std::holds_alternative<view::TimeSeriesBody>(view.body) || std::holds_alternative<view::SpansBody>(view.body) ||
                            std::holds_alternative<view::HeatmapBody>(view.body);
    const auto timed =
        std::ranges::count_if(frames, [](const PanelFrame &frame) { return frame.rows() > 0 && frame.first(FieldType::Time); });
    if (isOverTime && timed > 0)
        noteFramesLeftOut(static_cast<std::size_t>(timed), frames, view.notices);
}

/// Other visualizations take the bounds of the buckets for values.
void noteNativeHistograms(const PanelFrames &frames, PanelView &view)
{
    if (view.type != "histogram" && view.type != "heatmap" && view.type != "table" && std::ranges::any_of(frames, isNativeHistogram))
        view.notices.push_back(
            {"warning",
             userText("panels.nativeHistogram",
                      u"The data is a native histogram. Use a heatmap or histogram panel, or a function such as histogram_quantile()."_s)});
}

} // namespace

void addFrameNotices(const Frames &frames, std::vector<Notice> &notices)
{
    constexpr std::size_t most = 20;
    for (const Frame &frame : frames) {
        for (const Notice &notice : frame.meta.notices) {
            if (notices.size() < most && std::ranges::find(notices, notice) == notices.end())
                notices.push_back(notice);
        }
    }
}

void noteFramesLeftOut(std::size_t drawn, const PanelFrames &frames, std::vector<Notice> &notices)
{
    const auto all = static_cast<std::size_t>(std::ranges::count_if(frames, [](const PanelFrame &frame) { return frame.rows() > 0; }));
    if (all > drawn)
        notices.push_back(
            {"warning",
             userText("panels.framesLimited",
                      u"This visualization shows %1 of %2 frames. Use a table to see the others, or combine them with a transformation."_s,
                      drawn, all)});
}

std::optional<double> numberWithin(const JsonValue &value, double low, double high)
{
    const std::optional<double> number = numberIn(value);
    return number && !std::isnan(*number) ? std::optional(std::clamp(*number, low, high)) : std::nullopt;
}

std::string oneOf(std::string_view value, std::initializer_list<std::string_view> known, std::string_view fallback)
{
    return std::string(std::ranges::find(known, value) == known.end() ? fallback : value);
}

Frames transformedForPanel(Frames frames, const std::vector<JsonValue> &steps, const ViewContext &context, std::vector<Notice> &notices)
{
    const auto interpolate = [&context](std::string_view text) { return context.withValues(text); };
    const auto hasRows = [](const Frame &frame) { return frame.rows() > 0; };
    const bool hadRows = std::ranges::any_of(frames, hasRows);
    frames = transformed(std::move(frames), steps, interpolate, context.zone, notices);
    if (hadRows && std::ranges::none_of(frames, hasRows))
        notices.push_back(
            {"info", userText("panels.transformedToNothing", u"The queries returned data, but none is left after the transformations."_s)});
    return frames;
}

static PanelView unwatchedPanelView(const PanelModel &panel, Frames frames, const ViewContext &context)
{
    PanelView view = emptyView(panel, context);
    const PanelKind *kind = panelKindOf(panel.type);
    warnUnknownChoices(panel, view.notices);
    if (kind && !kind->needsData) {
        kind->build({panel, {}, context}, view);
        return view;
    }
    addFrameNotices(frames, view.notices);
    const Frames exemplars = takeExemplarFrames(frames);
    frames = transformedForPanel(std::move(frames), panel.transformations, context, view.notices);
    const FieldDefaults defaults{kind ? kind->colourMode : "thresholds"};
    const PanelFrames fields = resolveFieldOptions(std::move(frames), panel.fieldConfig, defaults, context, view.notices);
    if (kind) {
        kind->build({panel, fields, context}, view);
        addExemplars(exemplars, {panel, fields, context}, view);
        noteFramesWithoutTime(fields, view);
        noteNativeHistograms(fields, view);
        if (view.state == view::PanelState::Done)
            warnMissingFields({panel, fields, context}, view.notices);
        if (view.state == view::PanelState::NoData)
            view.noValue = panel.fieldConfig["defaults"]["noValue"].string();
        return view;
    }
    buildTable({panel, fields, context}, view);
    const UserText unsupported = view.state == view::PanelState::NoData
                                     ? userText("panels.typeUnsupportedSentence", u"Panels of type %1 are not supported."_s, panel.type)
                                     : userText("panels.shownAsTable", u"%1; the data is shown as a table."_s,
                                                userText("panels.typeUnsupported", u"Panels of type %1 are not supported"_s, panel.type));
    view.state = view::PanelState::Unsupported;
    view.error = panel.type.empty()
                     ? view::PanelError{"panel.untyped",
                                        userText("panels.typeMissing",
                                                 u"The panel has no type. For a library panel, the dashboard must include its model."_s),
                                        {},
                                        {}}
                     : view::PanelError{"panel.unsupported", unsupported, {}, {}};
    return view;
}

PanelView buildPanelView(const PanelModel &panel, Frames frames, const ViewContext &context)
{
    if (const auto equal = checkColumnLengths(frames); !equal)
        return buildErrorView(panel, {"panel.invalidData", equal.error().detail, {}, {}}, context);
    auto view = withRegexBudget([&] { return Result<PanelView>(unwatchedPanelView(panel, std::move(frames), context)); });
    return view ? *std::move(view) : buildErrorView(panel, {"regex.limit", view.error().detail, {}, {}}, context);
}

PanelView buildErrorView(const PanelModel &panel, view::PanelError error, const ViewContext &context)
{
    PanelView view = emptyView(panel, context);
    view.state = view::PanelState::Error;
    view.error = std::move(error);
    return view;
}

std::vector<std::string_view> supportedPanelTypes()
{
    std::vector<std::string_view> types;
    for (const PanelKind &kind : kinds)
        types.push_back(kind.type);
    return types;
}

bool showsNoData(std::string_view panelType)
{
    const PanelKind *kind = panelKindOf(panelType);
    return kind && !kind->needsData;
}

} // namespace mdash
