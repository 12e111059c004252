#include "panels/views/tablecolumn.h"

#include "panels/views/markstyle.h"
#include "panels/views/viewtable.h"

namespace mdash {

std::string cellKind(const CustomOptions &custom)
{
    const JsonValue options = custom["cellOptions"];
    const std::string_view type = options["type"].string(custom["displayMode"].string("auto"));
    const std::string_view mode = options["mode"].string();
    if (type == "color-background")
        return mode == "basic" ? "color-background-solid" : "color-background";
    if (type == "gauge" || type == "gradient-gauge")
        return mode == "basic" ? "gauge-basic" : mode == "lcd" ? "gauge-lcd" : "gauge-gradient";
    if (type == "basic")
        return "gauge-basic";
    if (type == "lcd-gauge")
        return "gauge-lcd";
    if (type == "pill")
        return "color-background-solid";
    if (type == "json-view")
        return "json";
    return oneOf(type, {"color-text", "color-background-solid", "image", "sparkline"}, "auto");
}

view::TableColumn styledTableColumn(const PanelField &field)
{
    const CustomOptions &custom = field.options.custom;
    view::TableColumn column = plainTableColumn(field);
    column.width = numberIn(custom["width"]);
    column.minWidth = numberIn(custom["minWidth"]);
    column.align = oneOf(custom["align"].string(), {"left", "center", "right"}, column.align);
    column.cell = cellKind(custom);
    column.filterable = custom["filterable"].boolean();
    column.wrap = custom["wrapText"].boolean() || custom["cellOptions.wrapText"].boolean() || custom["cellOptions.dynamicHeight"].boolean();
    column.inspect = custom["inspect"].boolean();
    column.wrapHeader = custom["wrapHeaderText"].boolean();
    column.showsLinks = custom["cellOptions.type"].string() == "data-links";
    column.imageAlt = custom["cellOptions.alt"].string();
    column.imageTitle = custom["cellOptions.title"].string();
    if (column.cell.starts_with("gauge"))
        column.gaugeValue = oneOf(custom["cellOptions.valueDisplayMode"].string("text"), {"text", "hidden"}, "");
    if (column.cell == "sparkline") {
        column.sparkStyle = view::Series{.fill = 0.17, .gradient = "hue", .interpolation = "smooth", .points = "never", .pointSize = 2};
        readLineStyle(CustomOptions(custom["cellOptions"]), *column.sparkStyle);
        column.sparkStyle->spanNulls = custom["cellOptions.spanNulls"].boolean();
    }
    return column;
}

} // namespace mdash
