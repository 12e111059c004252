#pragma once

#include "panels/bodies/charts.h"
#include "panels/bodies/trace.h"
#include "panels/views/tablefilter.h"

// Tables, logs, text and lists.
namespace mdash::view {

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
    std::string gaugeValue{}; // text, hidden, or empty for the colour of the bar
    std::string imageAlt{}, imageTitle{};
    bool showsLinks = false; // in place of the values
    std::optional<Series> sparkStyle{}; // has no values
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
    std::vector<TextNode> markup{}; // shown in place of the text
    std::string tip{};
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
    CheckedVector<TableColumn> columns;
    CheckedVector<std::vector<Cell>> rows;
    CheckedVector<Cell> footer;
    std::optional<TableSort> sort;
    std::size_t total = 0; // rows there are, also those not sent
    bool showHeader = true;
    std::string cellHeight; // sm, md, lg or empty
    bool pagination = false;
    CheckedVector<std::string> frames; // names to choose from, when there are several
    CheckedVector<TableBody> nested{}; // that cells open
    std::size_t frame = 0; // which of `frames` is shown
    std::string data{}; // the stage of a DataRequest that this answers, or `visible` for only the columns that the panel shows
    bool combined = false; // the last of `frames` has the rows of all others
    std::vector<TableFilter> footerFilters{}; // the footer covers the rows that pass these
    std::size_t frozenColumns = 0;
    std::optional<double> maxRowHeight{}; // pixels
    std::optional<Trace> trace{}; // browsers draw it in place of the rows
    friend bool operator==(const TableBody &, const TableBody &) = default;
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
    bool hideLevel = false, largeFont = false;
    bool indentJson = false, highlight = false;
    std::string details{}; // sidebar, none, or empty for below the line
    bool controls = false, download = false;
    friend bool operator==(const LogsBody &, const LogsBody &) = default;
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

} // namespace mdash::view
