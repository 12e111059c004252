#pragma once

#include "api/views/missingsourcetypes.h"
#include "api/views/panelviewtypes.h"
#include "base/dateformats.h"

/// POST /api/dashboards/uid/:uid/view: the request, and the lines of the response. Times are epoch ms.
namespace mdash::view {

struct WantedPanel
{
    std::int64_t id = 0;
    std::optional<int> repeatIndex;
    double width = 640, height = 320; // pixels
    std::string etag; // etag of the view that the page already has
    std::optional<int> frame{}; // the frame that a table shows instead of the one in its options
    bool allRows = false; // a table sends all its rows, in RowsLines
    std::vector<TableFilter> footerFilters{};
};

/// Asks for the data behind the panels, as tables with all rows. A caller who may not query gets only what each panel shows.
struct DataRequest
{
    std::string stage = "transformed"; // `query` is before the transformations; `response` adds a ResponseLine for editors
    bool formatted = false; // with units, decimals and value mappings
};

struct WindowSize
{
    double width = 0, height = 0; // pixels
};

/// What an open page shows, and what has happened since. Without it, variables resolve as when a link is opened.
struct ShownState
{
    int version = 0; // of the dashboard; `variables` is ignored for any other
    std::map<std::string, std::vector<std::string>> variables; // values that the user did not select, which stay while they are valid
    std::vector<std::string> changed; // variables with a new value: those that depend on them take a valid option
    bool timeChanged = false; // a refresh or another range: variables that refresh on time range change take a valid option
};

/// One clone of a repeated row that the viewer expanded or collapsed.
struct RowClone
{
    std::int64_t id = 0;
    std::vector<std::string> values; // its `repeatValues`; visitors send its title
    bool open = false;
};

struct ViewRequest
{
    std::string from, to;
    std::string timezone; // empty uses the dashboard's time zone
    std::optional<std::int64_t> loadedFrom, loadedTo; // the range when the page was loaded, for variables that refresh only on load
    std::string compareWith; // replaces `timeCompare` of each time series panel: a duration such as 1d, or __previousPeriod
    std::string rounded; // the ends of an absolute range to round like `now`: from, to or to-from
    std::string browserZone; // the browser's time zone, used if the dashboard's is `browser` or unset
    std::string weekStart; // used if the dashboard sets none: sunday or saturday; anything else means Monday
    std::map<std::string, std::vector<std::string>>
        variables; // the user's selection; `$__all` means All. Absent variables resolve automatically.
    std::optional<std::vector<WantedPanel>> panels; // the visible panels, in order; absent means all panel instances
    std::optional<WindowSize> window; // replaces `panels` before the layout is known: selects the panels that fit the first screen
    std::map<std::string, bool> rows; // by id: rows that the viewer expanded or collapsed, overriding the saved state
    std::map<std::string, std::string> tabs; // the selected tabs: slugs by URL parameter, see PlacedTab
    std::string reveal; // a panel (`7`) or clone (`7-2`) whose enclosing schema v2 rows and tabs are opened
    bool everyTab = false; // lay out all tabs as rows, one below the other
    bool inspect = false;
    bool panelsOnly = false; // omit the dashboard and variable lines, which say what the panels were computed for
    bool reuse = false; // for previews: reuse the results of earlier queries over the same range
    std::optional<std::int64_t> now; // with `reuse`: a fixed "now", so that relative times do not move
    bool stages = false; // for previews: include the data before and after each transformation
    std::optional<ShownState> shown{};
    std::optional<DataRequest> data{};
    std::string exportTo{}; // callers who may query get PanelView::exported
    std::vector<RowClone> rowClones{}; // override `rows`
    std::map<std::string, bool> annotations{}; // by AnnotationSwitch::key: queries that the viewer turned on or off
    std::optional<std::int64_t> variablesAge{}; // in ms, of the options on the page; the node need not query for newer ones
};

struct RawRange
{
    std::string from, to; // as written in the dashboard or entered by the viewer
};
struct QuickRange
{
    std::string display, from, to;
};
struct ShownRange
{
    std::int64_t from = 0, to = 0;
    RawRange raw;
};

struct PlacedRow
{
    std::int64_t id = 0;
    std::optional<int> repeatIndex;
};
struct PlacedTab
{
    std::string parameter, slug; // select the tab in a URL
};
struct PlacedAutoGrid
{
    int columns = 0, minWidth = 0, rowHeight = 0; // `columns` is a maximum; the others are in pixels
};
struct Placed
{
    std::int64_t id = 0;
    std::optional<int> repeatIndex;
    std::string type; // after upgrade; `row` for rows
    std::string title;
    int x = 0, y = 0, w = 0, h = 0;
    std::optional<bool> collapsed; // for rows; the response has a row's panels only if it is expanded
    std::optional<int> panels; // number of panels in a collapsed row
    std::optional<PlacedRow> row; // the row that contains the panel
    bool transparent = false;
    std::optional<PlacedTab> tab{}; // set for a row that is a tab; `collapsed` unless it is selected
    std::optional<PlacedAutoGrid> autoGrid{}; // how a row or tab arranges its panels
    bool fillScreen = false;
    std::optional<bool> shownWithData{}; // the panel is shown only if it has data, or only if it has none
    std::vector<std::string> repeatValues{}; // identify a clone, outermost repeat first; withheld from visitors
};

struct DashboardFolder
{
    std::string uid, title;
};

struct SnapshotVariable
{
    std::string label, text;
};
struct SnapshotFacts
{
    std::int64_t takenAt = 0;
    std::vector<SnapshotVariable> variables; // the visible variables with their selected values
};

struct AnnotationSwitch
{
    std::string key, name;
    bool enabled = true; // in this response
};

struct DashboardLine
{
    std::string kind = "dashboard";
    std::string uid;
    int version = 0;
    std::string title;
    std::vector<std::string> tags;
    std::string description;
    ShownRange range;
    std::string timezone, refresh;
    std::vector<std::string> refreshChoices;
    std::vector<QuickRange> quickRanges; // offered instead of the default ranges
    std::optional<int> weekStart; // 0 is Sunday; absent means Monday
    int fiscalStart = 0; // month in which fiscal years begin; 0 is January
    int graphTooltip = 0; // 1 shared crosshair, 2 shared tooltip
    bool hideTimePicker = false;
    Links links;
    std::vector<std::string> variables; // Variables whose lines follow, including hidden ones. The page is ready when all have arrived.
    std::vector<Placed> layout; // sent again when a repeat variable resolves later; the latest applies
    bool sections = false; // rows and tabs can be nested; one with height 0 has no heading
    std::vector<Notice> notices;
    std::vector<MissingSource> missingSources;
    std::optional<DashboardFolder> folder;
    bool canEdit = false, starred = false;
    std::optional<std::int64_t> staleSince; // set if the database is unavailable and this is the node's cached copy
    std::optional<SnapshotFacts> snapshot;
    std::int64_t orgId = 0; // 0 for visitors
    std::vector<AnnotationSwitch> annotationSwitches{}; // not sent to visitors
    DateFormats dateFormats{};
};

struct VariableChoice
{
    std::vector<std::string> text, value;
};
struct VariableOption
{
    std::string text, value;
};
struct VariableLine
{
    std::string kind = "variable";
    std::string name, label, type;
    std::optional<std::int64_t> section; // the row or tab that the variable is scoped to
    int hide = 0; // 0 shown, 1 no label, 2 hidden
    std::string state = "loading";
    bool multi = false, includeAll = false;
    VariableChoice current;
    std::vector<VariableOption> options;
    std::optional<std::size_t> more; // number of omitted options
    UserText error;
    bool reset = false; // a requested value is no longer an option, so `current` replaces the selection
    bool allowCustomValue = false; // the picker accepts a typed value
};

struct PanelLine
{
    std::string kind = "panel";
    std::int64_t id = 0;
    std::optional<int> repeatIndex;
    std::string etag;
    bool same = false; // the page already has the view with this etag
    std::optional<PanelView> view;
};

/// Rows of the table in the next PanelLine. Short lines let a browser read a long table without stalling.
struct RowsLine
{
    std::string kind = "rows";
    std::vector<std::vector<Cell>> rows;
};

/// The query results behind the next PanelLine.
struct ResponseLine
{
    std::string kind = "response";
    std::string json; // as from /api/ds/query
};

struct Annotation
{
    std::int64_t time = 0;
    std::optional<std::int64_t> timeEnd;
    std::string title, text;
    Colour colour;
    std::vector<std::string> tags;
    std::vector<std::int64_t> panels; // panels that show it; empty means all
    std::vector<TextNode> nodes{}; // the title and text, if they contain HTML
};
struct AnnotationsLine
{
    std::string kind = "annotations";
    std::vector<Annotation> items;
    std::vector<Notice> notices; // about queries that failed
};

/// The dashboard now has a different URL.
struct MovedLine
{
    std::string kind = "moved";
};
struct ErrorLine
{
    std::string kind = "error";
    std::string messageId;
    UserText message;
};
struct EndLine
{
    std::string kind = "end";
    std::int64_t ms = 0;
};

} // namespace mdash::view

namespace mdash {

template<>
inline constexpr auto members<view::WantedPanel> =
    MemberList{member("id", &view::WantedPanel::id),           member("repeatIndex", &view::WantedPanel::repeatIndex),
               member("width", &view::WantedPanel::width),     member("height", &view::WantedPanel::height),
               sparse("etag", &view::WantedPanel::etag),       member("frame", &view::WantedPanel::frame),
               sparse("allRows", &view::WantedPanel::allRows), sparse("footerFilters", &view::WantedPanel::footerFilters)};
template<>
inline constexpr auto members<view::DataRequest> = MemberList{member("stage", &view::DataRequest::stage, "query|transformed|response"),
                                                              sparse("formatted", &view::DataRequest::formatted)};
template<>
inline constexpr auto members<view::RowsLine> =
    MemberList{member("kind", &view::RowsLine::kind, "rows"), member("rows", &view::RowsLine::rows)};
template<>
inline constexpr auto members<view::ResponseLine> =
    MemberList{member("kind", &view::ResponseLine::kind, "response"), member("json", &view::ResponseLine::json)};
template<>
inline constexpr auto members<view::WindowSize> =
    MemberList{member("width", &view::WindowSize::width), member("height", &view::WindowSize::height)};
template<>
inline constexpr auto members<view::ShownState> =
    MemberList{sparse("version", &view::ShownState::version), sparse("variables", &view::ShownState::variables),
               sparse("changed", &view::ShownState::changed), sparse("timeChanged", &view::ShownState::timeChanged)};
template<>
inline constexpr auto members<view::RowClone> =
    MemberList{member("id", &view::RowClone::id), member("values", &view::RowClone::values), member("open", &view::RowClone::open)};
template<>
inline constexpr auto members<view::ViewRequest> = MemberList{member("from", &view::ViewRequest::from),
                                                              member("to", &view::ViewRequest::to),
                                                              sparse("timezone", &view::ViewRequest::timezone),
                                                              sparse("compareWith", &view::ViewRequest::compareWith),
                                                              sparse("rounded", &view::ViewRequest::rounded),
                                                              sparse("browserZone", &view::ViewRequest::browserZone),
                                                              member("loadedFrom", &view::ViewRequest::loadedFrom),
                                                              member("loadedTo", &view::ViewRequest::loadedTo),
                                                              sparse("weekStart", &view::ViewRequest::weekStart),
                                                              sparse("variables", &view::ViewRequest::variables),
                                                              member("panels", &view::ViewRequest::panels),
                                                              member("window", &view::ViewRequest::window),
                                                              sparse("rows", &view::ViewRequest::rows),
                                                              sparse("rowClones", &view::ViewRequest::rowClones),
                                                              sparse("annotations", &view::ViewRequest::annotations),
                                                              sparse("tabs", &view::ViewRequest::tabs),
                                                              sparse("reveal", &view::ViewRequest::reveal),
                                                              sparse("everyTab", &view::ViewRequest::everyTab),
                                                              sparse("inspect", &view::ViewRequest::inspect),
                                                              member("data", &view::ViewRequest::data),
                                                              sparse("exportTo", &view::ViewRequest::exportTo, "explore|rule"),
                                                              sparse("reuse", &view::ViewRequest::reuse),
                                                              sparse("stages", &view::ViewRequest::stages),
                                                              sparse("panelsOnly", &view::ViewRequest::panelsOnly),
                                                              member("shown", &view::ViewRequest::shown),
                                                              member("variablesAge", &view::ViewRequest::variablesAge),
                                                              member("now", &view::ViewRequest::now)};
template<>
inline constexpr auto members<view::RawRange> = MemberList{member("from", &view::RawRange::from), member("to", &view::RawRange::to)};
template<>
inline constexpr auto members<view::QuickRange> =
    MemberList{member("display", &view::QuickRange::display), member("from", &view::QuickRange::from), member("to", &view::QuickRange::to)};
template<>
inline constexpr auto members<view::ShownRange> =
    MemberList{member("from", &view::ShownRange::from), member("to", &view::ShownRange::to), member("raw", &view::ShownRange::raw)};
template<>
inline constexpr auto members<view::PlacedRow> =
    MemberList{member("id", &view::PlacedRow::id), member("repeatIndex", &view::PlacedRow::repeatIndex)};
template<>
inline constexpr auto members<view::PlacedTab> =
    MemberList{member("parameter", &view::PlacedTab::parameter), member("slug", &view::PlacedTab::slug)};
template<>
inline constexpr auto members<view::PlacedAutoGrid> =
    MemberList{member("columns", &view::PlacedAutoGrid::columns), member("minWidth", &view::PlacedAutoGrid::minWidth),
               member("rowHeight", &view::PlacedAutoGrid::rowHeight)};
template<>
inline constexpr auto members<view::Placed> = MemberList{member("id", &view::Placed::id),
                                                         member("repeatIndex", &view::Placed::repeatIndex),
                                                         sparse("repeatValues", &view::Placed::repeatValues),
                                                         member("type", &view::Placed::type),
                                                         member("title", &view::Placed::title),
                                                         member("x", &view::Placed::x),
                                                         member("y", &view::Placed::y),
                                                         member("w", &view::Placed::w),
                                                         member("h", &view::Placed::h),
                                                         member("collapsed", &view::Placed::collapsed),
                                                         member("panels", &view::Placed::panels),
                                                         member("row", &view::Placed::row),
                                                         member("tab", &view::Placed::tab),
                                                         member("autoGrid", &view::Placed::autoGrid),
                                                         sparse("fillScreen", &view::Placed::fillScreen),
                                                         member("shownWithData", &view::Placed::shownWithData),
                                                         sparse("transparent", &view::Placed::transparent)};
template<>
inline constexpr auto members<view::DashboardFolder> =
    MemberList{member("uid", &view::DashboardFolder::uid), member("title", &view::DashboardFolder::title)};
template<>
inline constexpr auto members<view::SnapshotVariable> =
    MemberList{member("label", &view::SnapshotVariable::label), member("text", &view::SnapshotVariable::text)};
template<>
inline constexpr auto members<view::SnapshotFacts> =
    MemberList{member("takenAt", &view::SnapshotFacts::takenAt), member("variables", &view::SnapshotFacts::variables)};
template<>
inline constexpr auto members<view::AnnotationSwitch> =
    MemberList{member("key", &view::AnnotationSwitch::key), member("name", &view::AnnotationSwitch::name),
               member("enabled", &view::AnnotationSwitch::enabled)};
template<>
inline constexpr auto members<DateFormats> =
    MemberList{sparse("fullDate", &DateFormats::fullDate), sparse("second", &DateFormats::second), sparse("minute", &DateFormats::minute),
               sparse("hour", &DateFormats::hour),         sparse("day", &DateFormats::day),       sparse("month", &DateFormats::month),
               sparse("year", &DateFormats::year)};
template<>
inline constexpr auto members<view::DashboardLine> = MemberList{member("kind", &view::DashboardLine::kind, "dashboard"),
                                                                member("uid", &view::DashboardLine::uid),
                                                                member("version", &view::DashboardLine::version),
                                                                member("orgId", &view::DashboardLine::orgId),
                                                                member("title", &view::DashboardLine::title),
                                                                member("tags", &view::DashboardLine::tags),
                                                                sparse("description", &view::DashboardLine::description),
                                                                member("range", &view::DashboardLine::range),
                                                                member("timezone", &view::DashboardLine::timezone),
                                                                member("refresh", &view::DashboardLine::refresh),
                                                                member("refreshChoices", &view::DashboardLine::refreshChoices),
                                                                sparse("quickRanges", &view::DashboardLine::quickRanges),
                                                                member("weekStart", &view::DashboardLine::weekStart),
                                                                sparse("dateFormats", &view::DashboardLine::dateFormats),
                                                                member("graphTooltip", &view::DashboardLine::graphTooltip),
                                                                sparse("fiscalStart", &view::DashboardLine::fiscalStart),
                                                                sparse("missingSources", &view::DashboardLine::missingSources),
                                                                sparse("hideTimePicker", &view::DashboardLine::hideTimePicker),
                                                                member("links", &view::DashboardLine::links),
                                                                sparse("annotationSwitches", &view::DashboardLine::annotationSwitches),
                                                                member("variables", &view::DashboardLine::variables),
                                                                member("layout", &view::DashboardLine::layout),
                                                                sparse("sections", &view::DashboardLine::sections),
                                                                sparse("notices", &view::DashboardLine::notices),
                                                                member("folder", &view::DashboardLine::folder),
                                                                member("canEdit", &view::DashboardLine::canEdit),
                                                                member("starred", &view::DashboardLine::starred),
                                                                member("staleSince", &view::DashboardLine::staleSince),
                                                                member("snapshot", &view::DashboardLine::snapshot)};
template<>
inline constexpr auto members<view::VariableChoice> =
    MemberList{member("text", &view::VariableChoice::text), member("value", &view::VariableChoice::value)};
template<>
inline constexpr auto members<view::VariableOption> =
    MemberList{member("text", &view::VariableOption::text), member("value", &view::VariableOption::value)};
template<>
inline constexpr auto members<view::VariableLine> =
    MemberList{member("kind", &view::VariableLine::kind, "variable"),
               member("name", &view::VariableLine::name),
               member("label", &view::VariableLine::label),
               member("type", &view::VariableLine::type, "query|custom|constant|interval|datasource|textbox|adhoc|switch|groupby"),
               member("section", &view::VariableLine::section),
               member("hide", &view::VariableLine::hide),
               member("state", &view::VariableLine::state, "loading|ready|error"),
               sparse("multi", &view::VariableLine::multi),
               sparse("allowCustomValue", &view::VariableLine::allowCustomValue),
               sparse("includeAll", &view::VariableLine::includeAll),
               member("current", &view::VariableLine::current),
               sparse("reset", &view::VariableLine::reset),
               member("options", &view::VariableLine::options),
               member("more", &view::VariableLine::more),
               sparse("error", &view::VariableLine::error)};
template<>
inline constexpr auto members<view::PanelLine> = MemberList{member("kind", &view::PanelLine::kind, "panel"),
                                                            member("id", &view::PanelLine::id),
                                                            member("repeatIndex", &view::PanelLine::repeatIndex),
                                                            member("etag", &view::PanelLine::etag),
                                                            sparse("same", &view::PanelLine::same),
                                                            member("view", &view::PanelLine::view)};
template<>
inline constexpr auto members<view::Annotation> =
    MemberList{member("time", &view::Annotation::time),     member("timeEnd", &view::Annotation::timeEnd),
               member("title", &view::Annotation::title),   member("text", &view::Annotation::text),
               member("colour", &view::Annotation::colour), sparse("tags", &view::Annotation::tags),
               sparse("panels", &view::Annotation::panels), sparse("nodes", &view::Annotation::nodes)};
template<>
inline constexpr auto members<view::AnnotationsLine> =
    MemberList{member("kind", &view::AnnotationsLine::kind, "annotations"), member("items", &view::AnnotationsLine::items),
               sparse("notices", &view::AnnotationsLine::notices)};
template<>
inline constexpr auto members<view::MovedLine> = MemberList{member("kind", &view::MovedLine::kind, "moved")};
template<>
inline constexpr auto members<view::ErrorLine> =
    MemberList{member("kind", &view::ErrorLine::kind, "error"), member("messageId", &view::ErrorLine::messageId),
               member("message", &view::ErrorLine::message)};
template<>
inline constexpr auto members<view::EndLine> = MemberList{member("kind", &view::EndLine::kind, "end"), member("ms", &view::EndLine::ms)};

} // namespace mdash
