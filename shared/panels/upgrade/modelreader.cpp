#include "panels/upgrade/modelreader.h"

#include "base/utf8.h"
#include "panels/queries/labelfilters.h"
#include "panels/variables/properties.h"

#include <algorithm>
#include <cmath>
#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

// What is read of one dashboard: many times what people make, and little enough that no view of it takes long.
constexpr std::size_t mostModelPanels = 5'000, mostModelVariables = 500, mostModelTargets = 1'000, mostModelExtras = 200;

/// The first @p most of @p list; a notice tells of others.
std::vector<JsonValue> firstOfList(const JsonValue &list, std::size_t most, const UserText &what, DashboardModel &model)
{
    std::vector<JsonValue> elements = list.elements();
    if (elements.size() <= most)
        return elements;
    if (model.notices.size() < 20)
        model.notices.push_back(
            userText("dashboards.itemsLimited", u"There are %1 %2; only the first %3 are used"_s, elements.size(), what, most));
    elements.resize(most);
    return elements;
}

std::string textOf(const JsonValue &json)
{
    return std::string(json.string());
}

std::vector<std::string> textsOf(const JsonValue &json)
{
    std::vector<std::string> texts;
    for (const JsonValue &element : json.elements()) {
        if (element.isString())
            texts.push_back(textOf(element));
    }
    return texts;
}

std::vector<qint64> idsOf(const JsonValue &json)
{
    std::vector<qint64> ids;
    for (const JsonValue &element : json.elements())
        ids.push_back(element.integer());
    return ids;
}

int rounded(const JsonValue &json, int fallback, int least, int most)
{
    return json.isNumber() ? static_cast<int>(std::clamp(std::lround(std::clamp(json.number(), -1e6, 1e6)), long{least}, long{most})) : fallback;
}

/// Both edges on whole columns, so that neighbours whose widths have parts of columns still stand side by side.
int columnsOf(const JsonValue &x, const JsonValue &w)
{
    const double left = std::clamp(x.number(), -1e6, 1e6);
    const double right = left + std::clamp(w.number(12), -1e6, 1e6);
    return static_cast<int>(std::clamp(std::lround(right) - std::lround(left), 1L, 24L));
}

GridPos gridOf(const JsonValue &json)
{
    GridPos grid;
    grid.w = columnsOf(json["x"], json["w"]);
    grid.h = rounded(json["h"], 8, 1, 1000);
    grid.x = rounded(json["x"], 0, 0, 24 - grid.w);
    grid.y = rounded(json["y"], 0, 0, 100'000);
    return grid;
}

std::vector<LinkModel> linksOf(const JsonValue &json, DashboardModel &model)
{
    std::vector<LinkModel> links;
    for (const JsonValue &element : firstOfList(json, mostModelExtras, userText("dashboards.itemLinks", u"links"_s), model)) {
        LinkModel link;
        link.kind = element["type"].string() == "dashboards" ? LinkModel::Kind::Dashboards : LinkModel::Kind::Url;
        link.title = textOf(element["title"]);
        link.url = textOf(element["url"]);
        link.icon = textOf(element["icon"]);
        link.tooltip = textOf(element["tooltip"]);
        link.tags = textsOf(element["tags"]);
        link.asDropdown = element["asDropdown"].boolean();
        link.includeVariables = element["includeVars"].boolean();
        link.keepTime = element["keepTime"].boolean();
        link.newTab = element["targetBlank"].boolean();
        links.push_back(std::move(link));
    }
    return links;
}

std::vector<Target> targetsOf(const JsonValue &panel, const SourceRef &ofPanel, DashboardModel &model)
{
    std::vector<Target> targets;
    for (const JsonValue &element :
         firstOfList(panel["targets"], mostModelTargets, userText("dashboards.itemQueries", u"queries in one panel"_s), model)) {
        if (!element.isObject())
            continue;
        Target target{textOf(element["refId"]), readDataSource(element["datasource"]), element["hide"].boolean(), element};
        if (!target.datasource.isSet() && !ofPanel.isMixed())
            target.datasource = ofPanel;
        targets.push_back(std::move(target));
    }
    return targets;
}

ShowRule showRuleOf(const JsonValue &json, DashboardModel &model)
{
    using Kind = ShowRule::Test::Kind;
    ShowRule rule{{}, json["condition"].string() != "or", json["visibility"].string() == "hide"};
    for (const JsonValue &item :
         firstOfList(json["items"], mostModelExtras, userText("dashboards.itemConditions", u"conditions in one rule"_s), model)) {
        const JsonValue spec = item["spec"];
        const std::string_view kind = item["kind"].string(), comparison = spec["operator"].string();
        const std::string value = spec["value"].isNumber() || spec["value"].isBool() ? spec["value"].json() : textOf(spec["value"]);
        const bool isPattern = comparison == "matches" || comparison == "notMatches";
        if (kind == "ConditionalRenderingVariable")
            rule.tests.push_back(
                {isPattern ? Kind::Matches : Kind::Equals, comparison.starts_with("not"), textOf(spec["variable"]), value});
        else if (kind == "ConditionalRenderingData")
            rule.tests.push_back({Kind::HasData, value != "true", {}, {}});
        else if (kind == "ConditionalRenderingTimeRangeSize")
            rule.tests.push_back({Kind::RangeBelow, false, {}, value});
    }
    return rule;
}

void readPlacement(const JsonValue &json, PanelModel &panel, DashboardModel &model)
{
    panel.section = json["section"].integer();
    panel.rule = showRuleOf(json["rule"], model);
    panel.isTab = json["tab"].boolean();
    panel.hidesHeader = json["hideHeader"].boolean();
    panel.fillsScreen = json["fillScreen"].boolean();
    if (const JsonValue grid = json["autoGrid"]; grid.isObject())
        panel.autoGrid = {rounded(grid["columns"], 1, 1, gridColumns), rounded(grid["minWidth"], 1, 1, 4'000),
                          rounded(grid["rowHeight"], 1, 1, 4'000)};
    model.hasSections = model.hasSections || panel.isRow();
}

PanelModel panelOf(const JsonValue &json, DashboardModel &model)
{
    PanelModel panel;
    panel.id = json["id"].integer();
    panel.type = textOf(json["type"]);
    panel.sourceType = textOf(json["sourceType"]);
    panel.title = repairedUtf8(json["title"].string().substr(0, longestPanelTitle));
    panel.description = textOf(json["description"]);
    panel.grid = gridOf(json["gridPos"]);
    panel.alert = json["alert"];
    panel.transparent = json["transparent"].boolean();
    panel.datasource = readDataSource(json["datasource"]);
    panel.targets = targetsOf(json, panel.datasource, model);
    panel.options = json["options"];
    panel.fieldConfig = json["fieldConfig"];
    panel.transformations = json["transformations"].elements();
    panel.links = linksOf(json["links"], model);
    panel.repeat = textOf(json["repeat"]);
    panel.repeatsVertically = json["repeatDirection"].string() == "v";
    panel.maxPerRow = rounded(json["maxPerRow"], 4, 1, 24);
    panel.minInterval = textOf(json["interval"]);
    if (json["maxDataPoints"].isNumber() && json["maxDataPoints"].number() >= 1)
        panel.maxDataPoints = static_cast<qint64>(std::min(json["maxDataPoints"].number(), 1e6));
    panel.timeFrom = textOf(json["timeFrom"]);
    panel.timeCompare = textOf(json["timeCompare"]);
    panel.timeShift = textOf(json["timeShift"]);
    panel.hideTimeOverride = json["hideTimeOverride"].boolean();
    panel.collapsed = json["collapsed"].boolean();
    if (panel.isRow()) {
        for (const JsonValue &inner :
             firstOfList(json["panels"], mostModelPanels, userText("dashboards.itemRowPanels", u"panels in one row"_s), model))
            panel.panels.push_back(panelOf(inner, model));
    }
    if (model.isV2 || model.document.root()["keepsSections"].boolean()) // as the snapshot of a v2 dashboard does
        readPlacement(json["v2"], panel, model);
    return panel;
}

VariableKind kindOf(std::string_view type)
{
    static constexpr std::array<std::pair<std::string_view, VariableKind>, 9> kinds = {{{"query", VariableKind::Query},
                                                                                        {"custom", VariableKind::Custom},
                                                                                        {"constant", VariableKind::Constant},
                                                                                        {"interval", VariableKind::Interval},
                                                                                        {"datasource", VariableKind::DataSource},
                                                                                        {"textbox", VariableKind::TextBox},
                                                                                        {"adhoc", VariableKind::AdHoc},
                                                                                        {"switch", VariableKind::Switch},
                                                                                        {"groupby", VariableKind::GroupBy}}};
    const auto found = std::find_if(kinds.begin(), kinds.end(), [type](const auto &kind) { return kind.first == type; });
    return found == kinds.end() ? VariableKind::Unknown : found->second;
}

/// A string, a number or a list of them, as the current value of a variable is saved.
std::vector<std::string> valuesOf(const JsonValue &json)
{
    std::vector<std::string> values;
    if (json.isArray()) {
        for (const JsonValue &element : json.elements())
            values.push_back(element.isString() ? textOf(element) : element.json());
    } else if (json.isString()) {
        values.push_back(textOf(json));
    } else if (json.isNumber() || json.isBool()) {
        values.push_back(json.json());
    }
    return values;
}

/// `[{"key":"job","operator":"=","value":"api"}]` as labelfilters.h writes them. Those without a value were never finished.
std::vector<std::string> filtersOf(const JsonValue &json)
{
    std::vector<std::string> filters;
    for (const JsonValue &element : json.elements()) {
        LabelFilter filter{textOf(element["key"]), std::string(element["operator"].string("=")), textsOf(element["values"])};
        if (filter.values.empty())
            filter.values.push_back(textOf(element["value"]));
        if (!filter.label.empty() && !filter.values.front().empty())
            filters.push_back(writeLabelFilter(filter));
    }
    return filters;
}

void readQuery(const JsonValue &json, VariableModel &variable)
{
    const JsonValue &query = json["query"];
    if (query.isObject()) {
        variable.query = textOf(query["query"]);
        variable.queryJson = query.json();
        return;
    }
    const auto texts = valuesOf(query);
    variable.query = texts.empty() ? std::string() : texts.front();
    JsonWriter(variable.queryJson).value(variable.query);
}

std::vector<VariableOption> listedOptionsOf(const JsonValue &json, bool membersAreProperties = false)
{
    std::vector<VariableOption> options;
    for (const JsonValue &option : json.elements()) {
        const auto values = valuesOf(option.isObject() ? option["value"] : option);
        const auto texts = valuesOf(option["text"]);
        if (!values.empty())
            options.push_back({texts.empty() || texts.front().empty() ? values.front() : texts.front(), values.front(),
                               propertiesOfObject(membersAreProperties ? option : option["properties"])});
    }
    return options;
}

void readChoices(const JsonValue &json, VariableModel &variable)
{
    using Order = VariableModel::StaticOrder;
    variable.options = listedOptionsOf(json["options"]);
    variable.currentValues = valuesOf(json["current"]["value"]);
    variable.currentTexts = valuesOf(json["current"]["text"]);
    variable.staticOptions = listedOptionsOf(json["staticOptions"]);
    const std::string_view order = json["staticOptionsOrder"].string();
    variable.staticOrder = order == "after" ? Order::After : order == "sorted" ? Order::Sorted : Order::Before;
    variable.hasJsonValues = json["valuesFormat"].string() == "json";
    if (variable.hasJsonValues) {
        if (const auto listed = JsonDocument::parse(variable.query))
            variable.options = listedOptionsOf(listed->root(), true);
    }
    if (variable.kind == VariableKind::Switch && variable.options.size() != 2)
        variable.options = {{"true", "true"}, {"false", "false"}};
    if (variable.kind == VariableKind::GroupBy) {
        variable.multi = json["multi"].boolean(true);
        std::erase(variable.currentValues, "");
        if (variable.currentValues.empty())
            variable.currentValues = valuesOf(json["defaultValue"]["value"]);
    }
}

VariableModel variableOf(const JsonValue &json)
{
    VariableModel variable;
    variable.name = textOf(json["name"]);
    variable.label = textOf(json["label"]);
    variable.description = textOf(json["description"]);
    variable.typeName = textOf(json["type"]);
    variable.kind = kindOf(variable.typeName);
    variable.hide = json["hide"].integer() == 3 ? 0 : rounded(json["hide"], 0, 0, 2); // 3: in a menu, which the page has not
    variable.multi = json["multi"].boolean();
    variable.includeAll = json["includeAll"].boolean();
    variable.skipUrlSync = json["skipUrlSync"].boolean();
    variable.allowCustomValue = json["allowCustomValue"].boolean(true);
    variable.allValue = textOf(json["allValue"]);
    readQuery(json, variable);
    variable.regex = textOf(json["regex"]);
    variable.regexAppliesToText = json["regexApplyTo"].string() == "text";
    variable.sort = rounded(json["sort"], 0, 0, 8);
    const auto refresh = json["refresh"].integer(1);
    variable.refresh = refresh == 2 ? VariableModel::Refresh::OnTimeRange : refresh == 0 ? VariableModel::Refresh::Never : VariableModel::Refresh::OnLoad;
    variable.datasource = readDataSource(json["datasource"]);
    readChoices(json, variable);
    if (variable.kind == VariableKind::AdHoc) {
        variable.currentValues = filtersOf(json["filters"]);
        variable.baseFilters = filtersOf(json["baseFilters"]);
    }
    variable.autoInterval = json["auto"].boolean();
    variable.autoCount = rounded(json["auto_count"], 30, 1, 10'000);
    if (json["auto_min"].isString())
        variable.autoMin = textOf(json["auto_min"]);
    return variable;
}

AnnotationModel annotationOf(const JsonValue &json, std::size_t index)
{
    AnnotationModel annotation;
    annotation.name = textOf(json["name"]);
    annotation.key = std::to_string(index) + ':' + annotation.name;
    annotation.colour = std::string(json["iconColor"].string("red"));
    annotation.enabled = json["enable"].boolean(true);
    annotation.hidden = json["hide"].boolean();
    annotation.builtIn = json["builtIn"].integer() == 1 || json["builtIn"].boolean();
    annotation.datasource = readDataSource(json["datasource"]);
    annotation.model = json;
    annotation.panels = idsOf(json["filter"]["ids"]);
    annotation.excludesPanels = json["filter"]["exclude"].boolean();
    return annotation;
}

/// "" and "default" mean the browser's zone, as "browser" does; "UTC" is "utc".
std::string zoneOf(std::string_view zone)
{
    if (zone == "default")
        return {};
    return std::string(zone == "UTC" ? "utc" : zone);
}

TimeSettings timeOf(const JsonValue &json)
{
    TimeSettings time;
    time.from = std::string(json["time"]["from"].string(time.from));
    time.to = std::string(json["time"]["to"].string(time.to));
    time.timezone = zoneOf(json["timezone"].string());
    time.refresh = textOf(json["refresh"]);
    time.refreshChoices = textsOf(json["timepicker"]["refresh_intervals"]);
    time.nowDelay = textOf(json["timepicker"]["nowDelay"]);
    time.weekStart = textOf(json["weekStart"]);
    time.fiscalStart = rounded(json["fiscalYearStartMonth"], 0, 0, 11);
    time.hidden = json["timepicker"]["hidden"].boolean();
    return time;
}

} // namespace

SourceRef readDataSource(const JsonValue &json)
{
    if (json.isString())
        return {textOf(json) == "default" ? std::string() : textOf(json), {}};
    SourceRef source{textOf(json["uid"]), textOf(json["type"])};
    if (source.uid == "default")
        source.uid.clear();
    if (source.uid == "-100")
        source.uid = "__expr__";
    return source;
}

void readModel(DashboardModel &model)
{
    const JsonValue root = model.document.root();
    model.uid = textOf(root["uid"]);
    model.title = textOf(root["title"]);
    model.description = textOf(root["description"]);
    model.tags = textsOf(root["tags"]);
    model.editable = root["editable"].boolean(true);
    model.graphTooltip = rounded(root["graphTooltip"], 0, 0, 2);
    model.savedSchemaVersion = rounded(root["schemaVersion"], 0, 0, 10'000);
    model.time = timeOf(root);
    model.time.quickRanges =
        firstOfList(root["timepicker"]["quick_ranges"], mostModelExtras, userText("dashboards.itemQuickRanges", u"quick ranges"_s), model);
    std::map<std::string, int> namesakes;
    for (const JsonValue &json :
         firstOfList(root["templating"]["list"], mostModelVariables, userText("dashboards.itemVariables", u"variables"_s), model)) {
        if (json["name"].string().empty())
            continue;
        VariableModel &variable = model.variables.emplace_back(variableOf(json));
        variable.section = model.isV2 ? json["v2"]["section"].integer() : 0;
        variable.key = variable.name;
        if (const int count = ++namesakes[variable.name]; count > 1 && variable.section != 0)
            variable.key.append(1, '-').append(std::to_string(count));
    }
    for (const JsonValue &annotation : firstOfList(root["annotations"]["list"], mostModelExtras,
                                                   userText("dashboards.itemAnnotationQueries", u"annotation queries"_s), model))
        model.annotations.push_back(annotationOf(annotation, model.annotations.size()));
    model.links = linksOf(root["links"], model);
    for (const JsonValue &panel : firstOfList(root["panels"], mostModelPanels, userText("dashboards.itemPanels", u"panels"_s), model))
        model.panels.push_back(panelOf(panel, model));
}

} // namespace mdash
