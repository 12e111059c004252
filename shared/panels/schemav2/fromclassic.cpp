#include "panels/schemav2/conversions.h"
#include "panels/schemav2/v2objects.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::v2 {
namespace {

using ClassicPanels = std::vector<const JsonTree *>;

/// A row with its panels. Panels before the first row, or after a collapsed one, have no heading.
struct ClassicRow
{
    const JsonTree *heading = nullptr;
    ClassicPanels panels;
};

ClassicPanels fromTopLeft(const JsonTree &panels)
{
    ClassicPanels order;
    for (const JsonTree &panel : panels.elements())
        order.push_back(&panel);
    std::ranges::stable_sort(
        order, {}, [](const JsonTree *panel) { return std::pair((*panel)["gridPos"]["y"].integer(), (*panel)["gridPos"]["x"].integer()); });
    return order;
}

std::vector<ClassicRow> classicRowsOf(const JsonTree &classic)
{
    std::vector<ClassicRow> rows;
    bool isOpen = false;
    for (const JsonTree *panel : fromTopLeft(classic["panels"])) {
        if ((*panel)["type"].text() == "row") {
            rows.push_back({panel, fromTopLeft((*panel)["panels"])});
            isOpen = !(*panel)["collapsed"].boolean();
            continue;
        }
        if (!std::exchange(isOpen, true))
            rows.emplace_back();
        rows.back().panels.push_back(panel);
    }
    return rows;
}

JsonTree repeatOf(const JsonTree &panel)
{
    JsonTree repeat;
    if (!panel["repeat"].truthy())
        return repeat;
    repeat.set("mode", "variable").set("value", panel["repeat"]);
    if (panel["type"].text() != "row")
        put(repeat.set("direction", panel["repeatDirection"].text("h")), "maxPerRow", panel["maxPerRow"]);
    return repeat;
}

JsonTree gridLayoutOf(const ClassicPanels &panels, std::int64_t top, Converted &converted)
{
    JsonTree layout = ofKind("GridLayout", JsonTree().set("items", JsonTree::array()));
    for (const JsonTree *each : panels) {
        const JsonTree &panel = *each, &place = panel["gridPos"];
        const std::string name = std::string("panel-").append(std::to_string(panel["id"].integer()));
        converted.dashboard.at("elements").writableMembers().emplace_back(name, elementOf(panel));
        converted.elements.emplace(panel["id"].integer(), name);
        if (panel["alert"].isObject())
            converted.lost.push_back(
                userText("schemaV2.legacyAlertDropped", u"The legacy alert of panel \"%1\" is omitted."_s, panel["title"].text()));
        JsonTree item;
        item.set("x", place["x"].integer()).set("y", place["y"].integer() - top);
        item.set("width", place["w"].integer(12)).set("height", place["h"].integer(8));
        item.at("element").set("kind", "ElementReference").set("name", name);
        put(item, "repeat", repeatOf(panel));
        layout.at("spec").at("items").append(ofKind("GridLayoutItem", std::move(item)));
    }
    return layout;
}

JsonTree layoutOfRows(const std::vector<ClassicRow> &rows, Converted &converted)
{
    if (std::ranges::none_of(rows, &ClassicRow::heading))
        return gridLayoutOf(rows.empty() ? ClassicPanels() : rows.front().panels, 0, converted);
    JsonTree layout = ofKind("RowsLayout", {});
    for (const ClassicRow &row : rows) {
        JsonTree spec;
        if (const JsonTree *heading = row.heading)
            put(spec.set("title", (*heading)["title"].text()).set("collapse", (*heading)["collapsed"].boolean()), "repeat",
                repeatOf(*heading));
        else
            spec.set("title", "").set("collapse", false).set("hideHeader", true);
        std::int64_t top = INT64_MAX; // not taken from the row, because the panels of a collapsed row keep their last expanded position
        for (const JsonTree *panel : row.panels)
            top = std::min(top, (*panel)["gridPos"]["y"].integer());
        spec.set("layout", gridLayoutOf(row.panels, top, converted));
        layout.at("spec").at("rows").append(ofKind("RowsLayoutRow", std::move(spec)));
    }
    return layout;
}

} // namespace

std::vector<std::int64_t> rowIdsOf(const JsonTree &classic)
{
    std::vector<std::int64_t> ids;
    for (const ClassicRow &row : classicRowsOf(classic))
        ids.push_back(row.heading ? (*row.heading)["id"].integer() : 0);
    return ids;
}

Converted fromClassic(const JsonTree &classic)
{
    Converted converted{settingsOf(classic), {}, {}};
    converted.dashboard.set("variables", JsonTree::array()).set("elements", JsonTree::object());
    for (const JsonTree &each : classic["templating"]["list"].elements()) {
        if (JsonTree variable = variableOf(each); !variable.isNull())
            converted.dashboard.at("variables").append(std::move(variable));
        else
            converted.lost.push_back(userText("schemaV2.unsupportedVariable",
                                              u"The variable \"%1\" has a type that schema v2 does not support."_s, each["name"].text()));
    }
    converted.dashboard.set("layout", layoutOfRows(classicRowsOf(classic), converted));
    return converted;
}

} // namespace mdash::v2
