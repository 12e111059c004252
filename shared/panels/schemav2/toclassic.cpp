#include "panels/dashboardmodel.h"
#include "panels/schemav2/conversions.h"
#include "panels/schemav2/v2objects.h"
#include "panels/upgrade/upgrade.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash::v2 {
namespace {

int numberWithin(const JsonTree &number, int fallback, int minimum, int limit)
{
    return static_cast<int>(std::clamp<std::int64_t>(number.truthy() ? number.integer(fallback) : fallback, minimum, limit));
}

AutoGrid autoGridOf(const JsonTree &spec)
{
    const std::string_view width = spec["columnWidthMode"].text(), height = spec["rowHeightMode"].text();
    AutoGrid grid;
    grid.columns = numberWithin(spec["maxColumnCount"], grid.columns, 1, gridColumns);
    grid.minWidth = width == "custom"   ? numberWithin(spec["columnWidth"], grid.minWidth, 50, 4'000)
                    : width == "narrow" ? 192
                    : width == "wide"   ? 768
                                        : grid.minWidth;
    grid.rowHeight = height == "custom"  ? numberWithin(spec["rowHeight"], grid.rowHeight, 50, 4'000)
                     : height == "short" ? 168
                     : height == "tall"  ? 512
                                         : grid.rowHeight;
    return grid;
}

JsonTree classicGridPos(const GridPos &place)
{
    return JsonTree::object({{"x", place.x}, {"y", place.y}, {"w", place.w}, {"h", place.h}});
}

/// Writes the layout of a spec as a flat list of panels and rows.
class Flattening
{
public:
    Flattening(const JsonTree &spec, Reader reader) : m_reader(reader)
    {
        for (const auto &[name, element] : spec["elements"].members()) {
            m_elements[name] = &element;
            m_lastId = std::max(m_lastId, element["spec"]["id"].integer());
        }
        addVariables(spec, 0);
        if (reader == Reader::Engine && spec["layout"]["kind"].text() == "AutoGridLayout")
            addSection(JsonTree::object({{"hideHeader", true}, {"layout", spec["layout"]}}), false, 0);
        else
            addLayout(spec["layout"], 0, m_panels);
        if (m_placed.size() < m_elements.size())
            lose(userText("schemaV2.unplacedPanelsDropped", u"Panels that are not in the layout are omitted."_s));
    }

    Converted take(JsonTree dashboard)
    {
        dashboard.at("templating").set("list", std::move(m_variables));
        dashboard.set("panels", std::move(m_panels));
        return {std::move(dashboard), {m_lost.begin(), m_lost.end()}, std::move(m_names)};
    }

private:
    void lose(const UserText &message)
    {
        if (m_reader != Reader::Engine)
            m_lost.insert(message);
    }

    void report(const UserText &problem)
    {
        constexpr std::size_t maxReports = 10;
        if (m_lost.size() < maxReports)
            m_lost.insert(problem);
    }

    static std::string_view shownName(std::string_view name)
    {
        constexpr std::size_t maxNameLength = 200;
        return name.size() <= maxNameLength ? name : "…";
    }

    void addVariables(const JsonTree &parent, std::int64_t section)
    {
        for (const JsonTree &variable : parent["variables"].elements()) {
            const bool isFirst = m_variableNames.emplace(variable["spec"]["name"].text()).second;
            if (section != 0)
                lose(userText(
                    "schemaV2.variablesMerged",
                    u"Variables of rows and tabs become dashboard variables. If several have the same name, the first is used."_s));
            if (!variable.isObject() || (section != 0 && (m_reader == Reader::Client || (m_reader == Reader::File && !isFirst))))
                continue;
            JsonTree classic = classicVariable(variable);
            if (m_reader == Reader::Engine)
                classic.at("v2").set("section", section);
            m_variables.append(std::move(classic));
        }
    }

    /// Sets the fields that items, rows and tabs have in common.
    void setPlacement(JsonTree &classic, const JsonTree &spec, std::int64_t section)
    {
        if (spec["repeat"]["value"].truthy())
            classic.set("repeat", spec["repeat"]["value"]);
        if (!spec["conditionalRendering"]["spec"]["items"].elements().empty())
            lose(userText("schemaV2.conditionsDropped", u"Show/hide rules are omitted."_s));
        if (m_reader == Reader::Engine)
            classic.at("v2").set("section", section).set("rule", spec["conditionalRendering"]["spec"]);
    }

    void addLayout(const JsonTree &layout, std::int64_t section, JsonTree &panels)
    {
        const std::string_view kind = layout["kind"].text("GridLayout"), list = sectionListOf(layout);
        if (!list.empty()) {
            for (const JsonTree &each : layout["spec"][list].elements()) {
                if (each["spec"].isObject())
                    addSection(each["spec"], list == "tabs", section);
            }
        } else if (kind == "GridLayout") {
            addGrid(layout["spec"], section, panels);
        } else if (kind == "AutoGridLayout") {
            addAutoGrid(layout["spec"], section, panels);
        } else {
            report(userText("schemaV2.unknownLayout", u"The layout \"%1\" is unknown; its panels are not shown."_s, shownName(kind)));
        }
    }

    static void describeSection(JsonTree &more, const JsonTree &spec, bool isTab)
    {
        const JsonTree &layout = spec["layout"];
        more.set("tab", isTab).set("hideHeader", !isTab && spec["hideHeader"].boolean());
        more.set("fillScreen", spec["fillScreen"].boolean() || layout["spec"]["fillScreen"].boolean());
        if (layout["kind"].text() != "AutoGridLayout")
            return;
        const AutoGrid grid = autoGridOf(layout["spec"]);
        more.at("autoGrid").set("columns", grid.columns).set("minWidth", grid.minWidth).set("rowHeight", grid.rowHeight);
    }

    void addSection(const JsonTree &spec, bool isTab, std::int64_t parent)
    {
        const std::int64_t id = ++m_lastId;
        const bool isBare = spec["hideHeader"].boolean(), isClosed = !isTab && !isBare && spec["collapse"].boolean();
        const bool isFirst = !std::exchange(m_hasSections, true);
        if (isTab)
            lose(userText("schemaV2.tabsBecomeRows", u"Tabs become rows."_s));
        if (parent != 0)
            lose(userText("schemaV2.nestingFlattened", u"Nested rows and tabs are flattened."_s));
        if (isBare && !isFirst)
            lose(userText("schemaV2.rowHeadersAdded", u"Rows with a hidden header get a visible one."_s));
        if (!spec["annotations"].elements().empty())
            report(userText("schemaV2.sectionAnnotations",
                            u"Annotations of a single row or tab are not shown. Move them to the dashboard."_s));
        addVariables(spec, id);
        JsonTree row = JsonTree::object({{"id", id}, {"type", "row"}, {"title", spec["title"].text()}, {"collapsed", isClosed}});
        row.set("gridPos", classicGridPos({0, m_y, gridColumns, 1})).set("panels", JsonTree::array());
        setPlacement(row, spec, parent);
        if (m_reader == Reader::Engine)
            describeSection(row.at("v2"), spec, isTab);
        const bool hasHeading = m_reader == Reader::Engine || !isFirst || !isBare;
        const int below = m_y += hasHeading ? 1 : 0;
        const bool holdsPanels = isClosed && m_reader != Reader::Engine && sectionListOf(spec["layout"]).empty();
        if (holdsPanels)
            addLayout(spec["layout"], id, row.at("panels"));
        m_y = below;
        if (hasHeading)
            m_panels.append(std::move(row));
        if (!holdsPanels)
            addLayout(spec["layout"], id, m_panels);
    }

    /// Returns null if @p item refers to no element.
    JsonTree panelOfItem(const JsonTree &item, std::int64_t section)
    {
        constexpr std::size_t maxCopiedBytes = 1 << 20;
        const std::string_view name = item["element"]["name"].text();
        const auto found = m_elements.find(name);
        if (found == m_elements.end() || (m_placed.contains(name) && m_copiedBytes > maxCopiedBytes)) {
            report(found == m_elements.end()
                       ? userText("schemaV2.elementMissing", u"The element \"%1\" is referenced by the layout, but does not exist."_s,
                                  shownName(name))
                       : userText("schemaV2.elementRepeated", u"The element \"%1\" is referenced too many times."_s, shownName(name)));
            return {};
        }
        const JsonTree &element = *found->second;
        if (!m_placed.insert(found->first).second)
            m_copiedBytes += element.json().size() + 200;
        JsonTree panel = classicPanel(element);
        const std::int64_t own = panel["id"].integer(), id = own > 0 && !m_names.contains(own) ? own : ++m_lastId;
        m_names.emplace(id, name);
        setPlacement(panel.set("id", id), item, section);
        if (const std::string_view subtitle = element["spec"]["subtitle"].text(); !subtitle.empty() && m_reader != Reader::Client)
            panel.set("description",
                      std::string(subtitle).append(panel["description"].truthy() ? "\n\n" : "").append(panel["description"].text()));
        return panel;
    }

    void addGrid(const JsonTree &spec, std::int64_t section, JsonTree &panels)
    {
        const int top = m_y;
        for (const JsonTree &each : spec["items"].elements()) {
            const JsonTree &item = each["spec"];
            JsonTree panel = panelOfItem(item, section);
            if (panel.isNull())
                continue;
            put(panel, "repeatDirection", item["repeat"]["direction"]);
            if (item["repeat"]["maxPerRow"].truthy())
                panel.set("maxPerRow", item["repeat"]["maxPerRow"]);
            const GridPos place{numberWithin(item["x"], 0, 0, gridColumns), top + numberWithin(item["y"], 0, 0, 100'000),
                                numberWithin(item["width"], 12, 1, gridColumns), numberWithin(item["height"], 8, 1, 1'000)};
            addPanel(std::move(panel), place, panels);
        }
    }

    void addAutoGrid(const JsonTree &spec, std::int64_t section, JsonTree &panels)
    {
        lose(userText("schemaV2.autoGridsFixed", u"Auto grids become custom grids."_s));
        const AutoGrid grid = autoGridOf(spec);
        const int top = m_y, width = gridColumns / grid.columns, height = grid.gridRows();
        int count = 0;
        for (const JsonTree &item : spec["items"].elements()) {
            JsonTree panel = panelOfItem(item["spec"], section);
            if (panel.isNull())
                continue;
            if (panel.has("repeat"))
                panel.set("repeatDirection", "h").set("maxPerRow", grid.columns);
            addPanel(std::move(panel), {count % grid.columns * width, top + count / grid.columns * height, width, height}, panels);
            ++count;
        }
    }

    void addPanel(JsonTree panel, const GridPos &place, JsonTree &panels)
    {
        constexpr int lowest = 100'000'000;
        panel.set("gridPos", classicGridPos(place));
        panels.append(std::move(panel));
        m_y = std::max(m_y, std::min(place.y + place.h, lowest));
    }

    const Reader m_reader;
    std::map<std::string_view, const JsonTree *> m_elements;
    std::set<std::string_view> m_placed;
    std::map<std::int64_t, std::string> m_names;
    std::set<std::string> m_variableNames;
    std::set<UserText> m_lost;
    JsonTree m_panels = JsonTree::array(), m_variables = JsonTree::array();
    std::int64_t m_lastId = 0;
    std::size_t m_copiedBytes = 0; // size of the elements that are placed more than once
    int m_y = 0;
    bool m_hasSections = false;
};

} // namespace

Converted toClassic(const JsonTree &spec, Reader reader)
{
    JsonTree dashboard = classicSettings(spec);
    dashboard.set("schemaVersion", newestSchemaVersion);
    if (reader == Reader::Client)
        dashboard.set("derivedFrom", "v2");
    copyMembers(spec, dashboard, {"__elements"});
    return Flattening(spec, reader).take(std::move(dashboard));
}

} // namespace mdash::v2
