#include "panels/schemav2/v2objects.h"

#include <algorithm>
#include <array>

namespace mdash::v2 {
namespace {

constexpr std::array<std::string_view, 4> hideWords{"dontHide", "hideLabel", "hideVariable", "inControlsMenu"};
constexpr std::array<std::string_view, 3> refreshWords{"never", "onDashboardLoad", "onTimeRangeChanged"};
constexpr std::array<std::string_view, 3> cursorWords{"Off", "Crosshair", "Tooltip"};
constexpr std::array<std::string_view, 9> sortWords{"disabled",
                                                    "alphabeticalAsc",
                                                    "alphabeticalDesc",
                                                    "numericalAsc",
                                                    "numericalDesc",
                                                    "alphabeticalCaseInsensitiveAsc",
                                                    "alphabeticalCaseInsensitiveDesc",
                                                    "naturalAsc",
                                                    "naturalDesc"};

struct Format
{
    std::string_view classic, second;
};
constexpr std::array<Format, 9> variableKinds{{{"query", "QueryVariable"},
                                               {"custom", "CustomVariable"},
                                               {"datasource", "DatasourceVariable"},
                                               {"interval", "IntervalVariable"},
                                               {"textbox", "TextVariable"},
                                               {"constant", "ConstantVariable"},
                                               {"switch", "SwitchVariable"},
                                               {"adhoc", "AdhocVariable"},
                                               {"groupby", "GroupByVariable"}}};
constexpr std::array<Format, 4> timePickerNames{{{"refresh_intervals", "autoRefreshIntervals"},
                                                 {"hidden", "hideTimepicker"},
                                                 {"nowDelay", "nowDelay"},
                                                 {"quick_ranges", "quickRanges"}}};

const Names commonSettingNames{"title", "description", "tags", "editable", "liveNow", "preload", "revision", "links"};
const Names commonAnnotationNames{"name", "enable", "hide", "iconColor", "filter", "mappings", "placement"};

JsonTree plainOption(std::string_view value)
{
    return JsonTree::object({{"text", value}, {"value", value}});
}

void setClassicSwitch(JsonTree &classic, const JsonTree &spec)
{
    const std::string_view on = spec["enabledValue"].text("true"), off = spec["disabledValue"].text("false");
    classic.set("options", JsonTree::array({plainOption(on), plainOption(off)}));
    classic.set("current", plainOption(spec["current"].text(spec["current"].boolean() ? on : off)));
}

void setSwitch(JsonTree &spec, const JsonTree &classic)
{
    const auto &options = classic["options"].elements();
    const std::string_view off = options.size() > 1 ? options[1]["value"].text() : "false";
    spec.set("enabledValue", options.empty() ? "true" : options[0]["value"].text()).set("disabledValue", off);
    spec.set("current", classic["current"]["value"].text(off));
}

void setChoice(JsonTree &spec, const JsonTree &classic)
{
    spec.set("multi", classic["multi"].boolean()).set("includeAll", classic["includeAll"].boolean());
    spec.set("allowCustomValue", classic["allowCustomValue"].boolean(true));
    copyMembers(classic, spec,
                {"allValue", "valuesFormat", "definition", "regexApplyTo", "placeholder", "staticOptions", "staticOptionsOrder"});
    if (classic["type"].text() != "custom")
        spec.set("regex", classic["regex"].text()).set("refresh", wordOfNumber(classic["refresh"].integer(1), refreshWords));
}

/// For the variable kinds that have a current option.
void setDefinition(JsonTree &spec, const JsonTree &classic)
{
    const std::string_view type = classic["type"].text();
    const JsonTree &query = classic["query"];
    const std::string text = query.isNumber() ? query.json() : std::string(query["query"].text(query.text()));
    const bool isFree = type == "textbox" || type == "constant";
    spec.set("current", classic["current"]["value"].isNull() ? plainOption(isFree ? text : "") : classic["current"]);
    if (!isFree)
        spec.set("options", JsonTree::array(classic["options"].elements()));
    if (type == "query" || type == "custom" || type == "datasource")
        setChoice(spec, classic);
    if (type == "query") {
        spec.set("query", dataQuery(classic["datasource"], query.isObject() ? query : JsonTree().set("__legacyStringValue", text)));
        spec.set("sort", wordOfNumber(classic["sort"], sortWords));
    } else if (type == "groupby") {
        put(spec.set("multi", classic["multi"].boolean(true)), "defaultValue", classic["defaultValue"]);
    } else {
        spec.set(type == "datasource" ? "pluginId" : "query", text);
    }
    if (type == "interval") {
        spec.set("auto", classic["auto"].boolean()).set("auto_min", classic["auto_min"].text("10s"));
        spec.set("auto_count", classic["auto_count"].integer(30)).set("refresh", refreshWords[2]);
    }
}

JsonTree classicAnnotation(const JsonTree &annotation)
{
    const JsonTree &spec = annotation["spec"];
    JsonTree classic = without(spec["legacyOptions"]);
    copyMembers(spec, classic, commonAnnotationNames);
    put(classic, "datasource", classicSource(spec["query"]));
    if (!spec["query"]["spec"].members().empty())
        classic.set("target", spec["query"]["spec"]);
    if (spec["builtIn"].truthy())
        classic.set("builtIn", 1).setDefault("type", "dashboard");
    return classic;
}

JsonTree annotationQueryOf(const JsonTree &classic)
{
    JsonTree spec;
    spec.set("name", "").set("enable", true).set("hide", false).set("iconColor", "red").set("builtIn", classic["builtIn"].truthy());
    copyMembers(classic, spec, commonAnnotationNames);
    spec.set("query", dataQuery(classic["datasource"], without(classic["target"])));
    if (JsonTree rest = without(without(classic, commonAnnotationNames), {"datasource", "target", "builtIn"}); !rest.members().empty())
        spec.set("legacyOptions", std::move(rest));
    return ofKind("AnnotationQuery", std::move(spec));
}

JsonTree completeLink(const JsonTree &classic)
{
    JsonTree link = classic;
    for (const std::string_view name : {"title", "icon", "tooltip"})
        link.setDefault(name, "");
    for (const std::string_view name : {"asDropdown", "targetBlank", "includeVars", "keepTime"})
        link.setDefault(name, false);
    return link.setDefault("type", "link").setDefault("tags", JsonTree::array());
}

} // namespace

JsonTree classicVariable(const JsonTree &variable)
{
    const JsonTree &spec = variable["spec"];
    const auto kind = std::ranges::find(variableKinds, variable["kind"].text(), &Format::second);
    const std::string_view type = kind == variableKinds.end() ? variable["kind"].text() : kind->classic;
    JsonTree classic = without(spec, {"pluginId", "enabledValue", "disabledValue", "origin", "v2"});
    classic.set("type", type).set("hide", type == "constant" ? 2 : numberOfWord(spec["hide"], hideWords));
    if (spec.has("refresh"))
        classic.set("refresh", numberOfWord(spec["refresh"], refreshWords));
    put(classic, "datasource", classicSource(type == "query" ? spec["query"] : variable));
    if (type == "query") {
        const JsonTree &query = spec["query"].isObject() ? spec["query"]["spec"] : spec["query"];
        classic.set("query", query.has("__legacyStringValue") ? query["__legacyStringValue"] : query);
        classic.set("sort", numberOfWord(spec["sort"], sortWords));
        if (!spec["current"]["value"].truthy() && !spec["current"]["text"].truthy()) // schema v2's form of an empty selection
            classic.set("current", JsonTree::object());
    } else if (type == "datasource") {
        classic.set("query", spec["pluginId"].text());
    } else if (type == "switch") {
        setClassicSwitch(classic, spec);
    } else if (type == "interval" && !spec["auto_count"].truthy()) {
        classic.remove("auto_count");
    }
    return classic;
}

JsonTree variableOf(const JsonTree &classic)
{
    const std::string_view type = classic["type"].text();
    const auto kind = std::ranges::find(variableKinds, type, &Format::classic);
    if (kind == variableKinds.end())
        return {};
    JsonTree spec;
    copyMembers(classic, spec, {"name", "label", "description"});
    spec.set("hide", wordOfNumber(classic["hide"], hideWords)).set("skipUrlSync", classic["skipUrlSync"].boolean());
    if (type == "switch") {
        setSwitch(spec, classic);
    } else if (type == "adhoc") {
        for (const std::string_view list : {"filters", "baseFilters", "defaultKeys"})
            spec.set(list, JsonTree::array(classic[list].elements()));
        put(spec.set("allowCustomValue", classic["allowCustomValue"].boolean(true)), "enableGroupBy", classic["enableGroupBy"]);
    } else {
        setDefinition(spec, classic);
    }
    JsonTree variable = ofKind(kind->second, std::move(spec));
    if (type == "adhoc" || type == "groupby")
        setSource(variable, classic["datasource"]);
    return variable;
}

JsonTree classicSettings(const JsonTree &spec)
{
    const JsonTree &time = spec["timeSettings"];
    JsonTree classic;
    copyMembers(spec, classic, commonSettingNames);
    classic.setDefault("tags", JsonTree::array()).setDefault("links", JsonTree::array()).setDefault("editable", true);
    classic.set("graphTooltip", numberOfWord(spec["cursorSync"], cursorWords));
    classic.at("time")
        .set("from", time["from"].truthy() ? time["from"] : JsonTree("now-6h"))
        .set("to", time["to"].truthy() ? time["to"] : JsonTree("now"));
    copyMembers(time, classic, {"timezone", "weekStart", "fiscalYearStartMonth"});
    classic.set("refresh", time["autoRefresh"].text()).set("timepicker", JsonTree::object());
    for (const Format &name : timePickerNames)
        put(classic.at("timepicker"), name.classic, time[name.second]);
    classic.at("annotations").set("list", mapped(spec["annotations"], classicAnnotation));
    return classic;
}

JsonTree settingsOf(const JsonTree &classic)
{
    JsonTree spec, time;
    time.set("from", classic["time"]["from"].text("now-6h")).set("to", classic["time"]["to"].text("now"));
    time.set("timezone", classic["timezone"].text("browser")).set("autoRefresh", classic["refresh"].text());
    time.set("autoRefreshIntervals", JsonTree::array({"5s", "10s", "30s", "1m", "5m", "15m", "30m", "1h", "2h", "1d"}));
    time.set("hideTimepicker", false).set("fiscalYearStartMonth", classic["fiscalYearStartMonth"].integer());
    if (classic["weekStart"].text().ends_with("day"))
        time.set("weekStart", classic["weekStart"]);
    for (const Format &name : timePickerNames)
        put(time, name.second, classic["timepicker"][name.classic]);
    copyMembers(classic, spec, commonSettingNames);
    if (!spec["revision"].isNumber())
        spec.remove("revision");
    spec.setDefault("tags", JsonTree::array()).setDefault("editable", true).setDefault("preload", false);
    spec.set("links", mapped(classic["links"], completeLink)).set("cursorSync", wordOfNumber(classic["graphTooltip"], cursorWords));
    spec.set("timeSettings", std::move(time)).set("annotations", mapped(classic["annotations"]["list"], annotationQueryOf));
    return spec;
}

} // namespace mdash::v2
