#include "panels/schemav2/conversions.h"
#include "panels/schemav2/v2objects.h"

#include <algorithm>

namespace mdash::v2 {
namespace {

constexpr std::string_view exportLabel = "grafana.app/export-label";
constexpr std::string_view exportNameLabel = "grafana.app/export-datasource-name";

/// The visitors for the parts of a spec in which the dialects differ.
struct DialectPlaces
{
    using Visit = std::function<void(JsonTree &)>;
    Visit vizConfig{}, transformation{};
    Visit querySource{}; // the spec of a panel's query, a query variable or an annotation
    Visit filter{}; // an ad-hoc or group-by variable
};

void visitPlaces(JsonTree &spec, const DialectPlaces &places)
{
    const auto visit = [](const DialectPlaces::Visit &change, JsonTree *place) {
        if (change && place && place->isObject())
            change(*place);
    };
    const auto visitControls = [&](JsonTree &parent) {
        for (JsonTree &annotation : listAt(parent, {"annotations"}))
            visit(places.querySource, annotation.find("spec"));
        for (JsonTree &variable : listAt(parent, {"variables"})) {
            const std::string_view kind = variable["kind"].text();
            if (kind == "QueryVariable")
                visit(places.querySource, variable.find("spec"));
            else if (kind == "AdhocVariable" || kind == "GroupByVariable")
                visit(places.filter, &variable);
        }
    };
    visitControls(spec);
    forEachSection(spec, visitControls);
    for (auto &[name, element] : spec.at("elements").writableMembers()) {
        if (JsonTree *panel = element.find("spec"))
            visit(places.vizConfig, panel->find("vizConfig"));
        for (JsonTree &query : listAt(element, {"spec", "data", "spec", "queries"}))
            visit(places.querySource, query.find("spec"));
        for (JsonTree &transformation : listAt(element, {"spec", "data", "spec", "transformations"}))
            visit(places.transformation, &transformation);
    }
}

void upgradeVizConfig(JsonTree &config)
{
    if (config["kind"].text("VizConfig") == "VizConfig")
        return;
    const JsonTree version = config.at("spec").take("pluginVersion");
    config.set("group", config["kind"]).set("kind", "VizConfig").set("version", version.text());
}

void upgradeTransformation(JsonTree &transformation)
{
    const JsonTree id = transformation.at("spec").take("id");
    transformation.setDefault("group", id.truthy() ? id : transformation["kind"]).set("kind", "Transformation");
}

void upgradeQuerySource(JsonTree &querySource)
{
    const bool isCurrent = querySource["query"]["kind"].text() == "DataQuery" || querySource["query"].has("group");
    if (querySource["query"].isString() || (isCurrent && (!querySource.has("datasource") || querySource["query"].has("datasource"))))
        return;
    JsonTree source = querySource.take("datasource");
    JsonTree &query = querySource.at("query");
    if (!source.isString() && !source["type"].truthy())
        source.set("type", query[isCurrent ? "group" : "kind"]);
    setSource(query.set("kind", "DataQuery").setDefault("version", "v0").setDefault("spec", JsonTree::object()), source);
}

void upgradeFilter(JsonTree &variable)
{
    if (variable["spec"].has("datasource"))
        setSource(variable, variable.at("spec").take("datasource"));
}

void downgradeVizConfig(JsonTree &config)
{
    const JsonTree version = config.take("version");
    config.set("kind", config.take("group")).at("spec").set("pluginVersion", version.text());
}

void downgradeTransformation(JsonTree &transformation)
{
    const JsonTree id = transformation.take("group");
    transformation.set("kind", id).at("spec").set("id", id);
}

void downgradeQuerySource(JsonTree &querySource)
{
    if (!querySource["query"].isObject())
        return;
    if (querySource["query"].has("datasource"))
        put(querySource, "datasource", classicSource(querySource["query"]));
    querySource.set("query",
                    without(querySource["query"], {"group", "version", "datasource"}).set("kind", querySource["query"]["group"].text()));
}

void downgradeFilter(JsonTree &variable)
{
    JsonTree source = classicSource(variable);
    variable = without(variable, {"group", "datasource"});
    put(variable.at("spec"), "datasource", std::move(source));
}

/// The earliest files had rows among the items of a grid.
void upgradeGridRows(JsonTree &parent)
{
    const auto items = listAt(parent, {"layout", "spec", "items"});
    const auto isRow = [](const JsonTree &item) { return item["kind"].text() == "GridLayoutRow"; };
    if (std::ranges::none_of(items, isRow))
        return;
    std::ranges::stable_sort(items, {}, [](const JsonTree &item) { return item["spec"]["y"].integer(); });
    JsonTree::Array rows;
    for (JsonTree &item : items) {
        if (isRow(item) || rows.empty() || !rows.back()["spec"]["hideHeader"].boolean()) {
            JsonTree row;
            row.set("hideHeader", !isRow(item)).set("collapse", item["spec"]["collapsed"].boolean());
            if (isRow(item))
                copyMembers(item["spec"], row, {"title", "repeat"});
            row.at("layout").set("kind", "GridLayout").at("spec").set("items", JsonTree::array(item["spec"]["elements"].elements()));
            rows.push_back(ofKind("RowsLayoutRow", std::move(row)));
        }
        if (!isRow(item))
            rows.back().at("spec").at("layout").at("spec").at("items").append(std::move(item));
    }
    parent.set("layout", ofKind("RowsLayout", JsonTree().set("rows", JsonTree::array(std::move(rows)))));
}

/// Visits every object that has `group` and `datasource`.
void visitSourceReferences(JsonTree &spec, const DialectPlaces::Visit &visit)
{
    const auto querySource = [&visit](JsonTree &parent) {
        if (JsonTree *query = parent.find("query"))
            visit(*query);
    };
    visitPlaces(spec, {.querySource = querySource, .filter = visit});
}

void visitExported(JsonTree &spec, const std::function<void(const std::string &label, JsonTree &parent)> &visit)
{
    visitSourceReferences(spec, [&visit](JsonTree &parent) {
        if (parent["labels"][exportLabel].truthy() && !parent["datasource"]["name"].truthy())
            visit(std::string(parent["labels"][exportLabel].text()), parent);
    });
}

} // namespace

std::string_view dialectOf(const JsonValue &spec)
{
    std::string_view dialect = "v2";
    for (const auto &[name, element] : spec["elements"].members()) {
        if (element["spec"]["vizConfig"]["kind"].string("VizConfig") != "VizConfig")
            return "v2alpha1";
        for (const JsonValue &transformation : element["spec"]["data"]["spec"]["transformations"].elements()) {
            if (transformation["kind"].string() != "Transformation")
                dialect = "v2beta1";
        }
    }
    return dialect;
}

JsonTree readSpec(const JsonValue &spec)
{
    JsonTree tree(spec);
    for (const std::string_view name : {"apiVersion", "id", "uid", "version"})
        tree.remove(name);
    upgradeGridRows(tree);
    forEachSection(tree, upgradeGridRows);
    visitPlaces(tree, {upgradeVizConfig, upgradeTransformation, upgradeQuerySource, upgradeFilter});
    return tree;
}

void writeDialect(JsonTree &spec, std::string_view dialect)
{
    if (dialect == "v2alpha1")
        visitPlaces(spec, {downgradeVizConfig, downgradeTransformation, downgradeQuerySource, downgradeFilter});
    else if (dialect == "v2beta1")
        visitPlaces(spec, {.transformation = downgradeTransformation});
}

std::map<std::string, ExportedSource> exportedSources(JsonTree spec)
{
    std::map<std::string, ExportedSource> sources;
    visitExported(spec, [&sources](const std::string &label, const JsonTree &parent) {
        sources[label] = {std::string(parent["group"].text()), std::string(parent["labels"][exportNameLabel].text(label))};
    });
    return sources;
}

void chooseExportedSources(JsonTree &spec, const std::map<std::string, std::string> &uids)
{
    visitExported(spec, [&uids](const std::string &label, JsonTree &parent) {
        const auto chosen = uids.find(label);
        if (chosen == uids.end())
            return;
        setSource(parent, JsonTree::object({{"type", parent["group"]}, {"uid", chosen->second}}));
        if (JsonTree others = without(parent.take("labels"), {exportLabel, exportNameLabel}); !others.members().empty())
            parent.set("labels", std::move(others));
    });
}

void leaveSourcesOpen(JsonTree &spec, const std::map<std::string, std::string> &names)
{
    std::map<std::string, std::string> labels; // by uid
    std::map<std::string, int> counts; // by type
    visitSourceReferences(spec, [&](JsonTree &parent) {
        const auto named = names.find(std::string(parent["datasource"]["name"].text()));
        if (named == names.end())
            return;
        std::string &label = labels[named->first];
        if (const std::string type(parent["group"].text()); label.empty())
            label = type + '-' + std::to_string(++counts[type]);
        parent.remove("datasource");
        parent.at("labels").set(exportLabel, label).set(exportNameLabel, named->second);
    });
}

} // namespace mdash::v2
