#include "panels/views/viewlegend.h"

#include "frames/numbertext.h"
#include "frames/reducers.h"
#include "panels/fields/fieldoptions.h"
#include "panels/views/viewbuilders.h"

#include <cmath>

namespace mdash {
namespace {

/// `sortBy` names a column by its title ("Max"), by its reducer, or is "Name".
std::string sortColumn(const view::Legend &legend, std::string_view sortBy)
{
    for (const auto &[id, title] : legend.columns) {
        if (sortBy == title || sortBy == id)
            return id;
    }
    return sortBy == "Name" || sortBy == "name" ? "name" : "";
}

} // namespace

std::optional<OptionLength> lengthIn(const JsonValue &value)
{
    const std::string_view text = value.string();
    const bool isShare = text.ends_with('%');
    const std::size_t unit = isShare ? 1 : text.ends_with("px") ? 2 : 0;
    const double number = unit > 0 ? numberOfText(text.substr(0, text.size() - unit)) : numberIn(value).value_or(NAN);
    if (!std::isfinite(number) || number < 0)
        return std::nullopt;
    return OptionLength{isShare ? std::min(number / 100, 1.0) : number, isShare};
}

view::Legend readLegend(const JsonValue &json)
{
    view::Legend legend;
    const std::string_view mode = json["displayMode"].string("list");
    legend.shown = json["showLegend"].boolean(true) && mode != "hidden" && mode != "none";
    legend.mode = mode == "table" ? "table" : "list";
    legend.placement = json["placement"].string() == "right" ? "right" : "bottom";
    for (const JsonValue &calc : json["calcs"].elements()) {
        if (isReducer(calc.string()))
            legend.columns.push_back({std::string(calc.string()), reducerTitle(calc.string())});
    }
    legend.sortBy = sortColumn(legend, json["sortBy"].string());
    legend.sortDesc = json["sortDesc"].boolean();
    if (const auto width = lengthIn(json["width"]))
        (width->isShare ? legend.widthShare : legend.width) = width->amount;
    legend.limit = static_cast<std::size_t>(numberWithin(json["limit"], 0, 1e6).value_or(0));
    legend.wrap = json["overflow"].string() == "wrap";
    return legend;
}

LegendValues legendValues(const view::Legend &legend, const PanelField &field, const Column &values, const ViewContext &context)
{
    LegendValues shown;
    if (legend.columns.empty())
        return shown;
    Reduction reduction(values);
    const ValueDisplay display(field, context);
    for (const auto &[id, title] : legend.columns) {
        const Reduced reduced = reduction.value(id);
        shown.numbers.push_back(reduction.number(id).value_or(std::nan("")));
        if (id != "count" && id != "countAll" && id != "changeCount" && id != "distinctCount" && id != "diffperc") {
            shown.texts.push_back(display.show(reduced).joined());
            continue;
        }
        PanelField withOwnUnit = field;
        withOwnUnit.field.values = Column();
        withOwnUnit.options.mappings = {}; // they name values of the series, which this is not
        withOwnUnit.options.unit = id == "diffperc" ? "percent" : "none";
        shown.texts.push_back(ValueDisplay(withOwnUnit, context).show(reduced).joined());
    }
    return shown;
}

view::Tooltip readTooltip(const JsonValue &json)
{
    view::Tooltip tooltip;
    const std::string_view mode = json["mode"].string("single");
    const std::string_view sort = json["sort"].string("none");
    tooltip.mode = mode == "multi" || mode == "none" ? mode : "single";
    tooltip.sort = sort == "asc" || sort == "desc" ? sort : "none";
    tooltip.hideZeros = json["hideZeros"].boolean();
    tooltip.maxHeight = numberIn(json["maxHeight"]);
    tooltip.maxWidth = numberWithin(json["maxWidth"], 0, 10'000);
    tooltip.proximity = numberWithin(json["hoverProximity"], 0, 10'000);
    return tooltip;
}

view::Hidden readHidden(const CustomOptions &custom)
{
    return {custom["hideFrom.legend"].boolean(), custom["hideFrom.tooltip"].boolean(),
            custom["hideFrom.viz"].boolean() || custom["hideFrom.graph"].boolean()}; // its name in version 7
}

view::AnnotationStyle readAnnotationStyle(const JsonValue &json)
{
    const view::AnnotationStyle style{numberWithin(json["lines"]["width"], 0, 20), numberWithin(json["regions"]["opacity"], 0, 1)};
    return style.lineWidth == 0 || style.opacity == 0 ? view::AnnotationStyle{0, 0} : style; // Grafana hides both together
}

} // namespace mdash
