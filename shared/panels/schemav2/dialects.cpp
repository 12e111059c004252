#include "panels/schemav2/conversions.h"
#include "panels/schemav2/v2objects.h"

#include <algorithm>

namespace mdash::v2 {
namespace {

constexpr std::string_view exportLabel = "grafana.app/export-label";
constexpr std::string_view exportNameLabel = "grafana.app/export-datasource-name";

/// What is done at each of the places where the dialects differ.
struct DialectPlaces
{
    using Visit = std::function<void(JsonTree &)>;
    Visit vizConfig{}, transformation{};
    Visit asker{}; // the spec of a panel's query, a query variable or an annotation
    Visit filter{}; // an ad-hoc or group-by variable
};

void visitPlaces(JsonTree &spec, const DialectPlaces &places)
{
    const auto visit = [](const DialectPlaces::Visit &change, JsonTree *place) {
        if (change && place && place->isObject())
            change(*place);
    };
    const auto visitControls = [&](JsonTree &holder) {
        for (JsonTree &annotation : listAt(holder, {"annotations"}))
            visit(places.asker, annotation.find("spec"));
        for (JsonTree &variable : listAt(holder, {"variables"})) {
            const std::string_view kind = variable["kind"].text();
            if (kind == "QueryVariable")
                visit(places.asker, variable.find("spec"));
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
            visit(places.asker, query.find("spec"));
        for (JsonTree &transformation : listAt(element, {"spec", "data", "spec", "transformations"}))
            visit(places.transformation, &transformation);
    }
}

void renewVizConfig(JsonTree &config)
{
    if (config["kind"].text("VizConfig") == "VizConfig")
        return;
    const JsonTree version = config.at("spec").take("pluginVersion");
    config.set("group", config["kind"]).set("kind", "VizConfig").set("version", version.text());
}

void renewTransformation(JsonTree &transformation)
{
    const JsonTree id = transformation.at("spec").take("id");
    transformation.setDefault("group", id.truthy() ? id : transformation["kind"]).set("kind", "Transformation");
}

void renewAsker(JsonTree &asker)
{
    const bool isCurrent = asker["query"]["kind"].text() == "DataQuery" || asker["query"].has("group");
    if (asker["query"].isString() || (isCurrent && (!asker.has("datasource") || asker["query"].has("datasource"))))
        return;
    JsonTree source = asker.take("datasource");
    JsonTree &query = asker.at("query");
    if (!source.isString() && !source["type"].truthy())
        source.set("type", query[isCurrent ? "group" : "kind"]);
    setSource(query.set("kind", "DataQuery").setDefault("version", "v0").setDefault("spec", JsonTree::object()), source);
}

void renewFilter(JsonTree &variable)
{
    if (variable["spec"].has("datasource"))
        setSource(variable, variable.at("spec").take("datasource"));
}

void ageVizConfig(JsonTree &config)
{
    const JsonTree version = config.take("version");
    config.set("kind", config.take("group")).at("spec").set("pluginVersion", version.text());
}

void ageTransformation(JsonTree &transformation)
{
    const JsonTree id = transformation.take("group");
    transformation.set("kind", id).at("spec").set("id", id);
}

void ageAsker(JsonTree &asker)
{
    if (!asker["query"].isObject())
        return;
    if (asker["query"].has("datasource"))
        put(asker, "datasource", classicSource(asker["query"]));
    asker.set("query", without(asker["query"], {"group", "version", "datasource"}).set("kind", asker["query"]["group"].text()));
}

void ageFilter(JsonTree &variable)
{
    JsonTree source = classicSource(variable);
    variable = without(variable, {"group", "datasource"});
    put(variable.at("spec"), "datasource", std::move(source));
}

/// The first files had rows among the items of a grid.
void renewGridRows(JsonTree &holder)
{
    const auto items = listAt(holder, {"layout", "spec", "items"});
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
    holder.set("layout", ofKind("RowsLayout", JsonTree().set("rows", JsonTree::array(std::move(rows)))));
}

/// All that has `group` and `datasource`.
void visitSourceHolders(JsonTree &spec, const DialectPlaces::Visit &visit)
{
    const auto asker = [&visit](JsonTree &holder) {
        if (JsonTree *query = holder.find("query"))
            visit(*query);
    };
    visitPlaces(spec, {.asker = asker, .filter = visit});
}

void visitExported(JsonTree &spec, const std::function<void(const std::string &label, JsonTree &holder)> &visit)
{
    visitSourceHolders(spec, [&visit](JsonTree &holder) {
        if (holder["labels"][exportLabel].truthy() && !holder["datasource"]["name"].truthy())
            visit(std::string(holder["labels"][exportLabel].text()), holder);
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
    renewGridRows(tree);
    forEachSection(tree, renewGridRows);
    visitPlaces(tree, {renewVizConfig, renewTransformation, renewAsker, renewFilter});
    return tree;
}

void writeDialect(JsonTree &spec, std::string_view dialect)
{
    if (dialect == "v2alpha1")
        visitPlaces(spec, {ageVizConfig, ageTransformation, ageAsker, ageFilter});
    else if (dialect == "v2beta1")
        visitPlaces(spec, {.transformation = ageTransformation});
}

std::map<std::string, ExportedSource> exportedSources(JsonTree spec)
{
    std::map<std::string, ExportedSource> sources;
    visitExported(spec, [&sources](const std::string &label, const JsonTree &holder) {
        sources[label] = {std::string(holder["group"].text()), std::string(holder["labels"][exportNameLabel].text(label))};
    });
    return sources;
}

void chooseExportedSources(JsonTree &spec, const std::map<std::string, std::string> &uids)
{
    visitExported(spec, [&uids](const std::string &label, JsonTree &holder) {
        const auto chosen = uids.find(label);
        if (chosen == uids.end())
            return;
        setSource(holder, JsonTree::object({{"type", holder["group"]}, {"uid", chosen->second}}));
        if (JsonTree others = without(holder.take("labels"), {exportLabel, exportNameLabel}); !others.members().empty())
            holder.set("labels", std::move(others));
    });
}

void leaveSourcesOpen(JsonTree &spec, const std::map<std::string, std::string> &names)
{
    std::map<std::string, std::string> labels; // by uid
    std::map<std::string, int> counts; // by type
    visitSourceHolders(spec, [&](JsonTree &holder) {
        const auto named = names.find(std::string(holder["datasource"]["name"].text()));
        if (named == names.end())
            return;
        std::string &label = labels[named->first];
        if (const std::string type(holder["group"].text()); label.empty())
            label = type + '-' + std::to_string(++counts[type]);
        holder.remove("datasource");
        holder.at("labels").set(exportLabel, label).set(exportNameLabel, named->second);
    });
}

} // namespace mdash::v2
