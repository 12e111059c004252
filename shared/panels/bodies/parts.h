#pragma once

#include "frames/frame.h"
#include "frames/unittable.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

// What several kinds of body share.
namespace mdash::view {

/// A palette name (`green`, `series-3`, `text`, `transparent`) or `#rrggbb[aa]`; clients map names by theme.
using Colour = std::string;
/// Numbers in a row; NaN stands for "none".
using Numbers = CheckedVector<double>;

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
    std::string mode = "list"; // list, table
    CheckedVector<LegendColumn> columns;
    std::string sortBy; // id of a column, or empty
    bool sortDesc = false;
    std::optional<double> width; // pixels
    std::optional<double> widthShare{}; // 0…1 of the panel, in place of `width`
    std::size_t limit = 0; // of the entries that are shown at first; 0: all
    bool wrap = false; // long names in a table
    friend bool operator==(const Legend &, const Legend &) = default;
};

struct LegendItem
{
    std::string name;
    Colour colour;
    CheckedVector<std::string> texts{}; // one for each column
    Numbers numbers{};
    friend bool operator==(const LegendItem &, const LegendItem &) = default;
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

struct AnnotationStyle
{
    std::optional<double> lineWidth{}; // pixels
    std::optional<double> opacity{}; // 0…1, of regions
    friend bool operator==(const AnnotationStyle &, const AnnotationStyle &) = default;
};

struct Tooltip
{
    std::string mode = "single"; // single, multi, none
    std::string sort = "none"; // none, asc, desc
    bool hideZeros = false;
    std::optional<double> maxHeight{}; // pixels
    std::optional<double> maxWidth{}; // pixels
    std::optional<double> proximity{}; // pixels within which the pointer selects a series
    friend bool operator==(const Tooltip &, const Tooltip &) = default;
};

} // namespace mdash::view
