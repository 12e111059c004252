#include "panels/schemav2/v2objects.h"

#include "panels/upgrade/dashboardupgrades.h"

#include <algorithm>

namespace mdash::v2 {
namespace {

const Names queryOptionNames{"maxDataPoints", "interval",         "timeFrom",     "timeShift",
                             "timeCompare",   "hideTimeOverride", "cacheTimeout", "queryCachingTTL"};

std::string_view uidOfSource(const JsonTree &source)
{
    return source["uid"].text(source.text());
}

bool isExpressionSource(const JsonTree &source)
{
    return uidOfSource(source) == "__expr__" || source["type"].text() == "__expr__";
}

JsonTree classicTarget(const JsonTree &panelQuery)
{
    const JsonTree &spec = panelQuery["spec"];
    JsonTree target = without(spec["query"]["spec"], {"hide"});
    put(target, "refId", spec["refId"]);
    put(target, "datasource", classicSource(spec["query"]));
    if (spec["hidden"].boolean())
        target.set("hide", true);
    return target;
}

JsonTree sourceOfTargets(const JsonTree &targets)
{
    const JsonTree *common = nullptr;
    for (const JsonTree &target : targets.elements()) {
        const JsonTree &source = target["datasource"];
        if (isExpressionSource(source))
            continue;
        if (common && (source != *common || uidOfSource(source) == "-- Dashboard --"))
            return JsonTree::object({{"type", "mixed"}, {"uid", "-- Mixed --"}});
        common = &source;
    }
    return common ? *common : JsonTree();
}

JsonTree classicTransformation(const JsonTree &transformation)
{
    JsonTree classic;
    addMembers(classic.set("id", transformation["group"]), transformation["spec"]);
    return classic;
}

JsonTree transformationOf(const JsonTree &classic)
{
    return ofKind("Transformation", without(classic, {"id"}).setDefault("options", JsonTree::object())).set("group", classic["id"].text());
}

/// A query's own data source takes precedence, as it does when the panel is shown.
JsonTree panelQueryOf(const JsonTree &target, const JsonTree &ofPanel)
{
    const JsonTree &own = target["datasource"];
    const bool hasOwn = !uidOfSource(own).empty() || own["type"].truthy() || uidOfSource(ofPanel) == "-- Mixed --";
    JsonTree spec;
    spec.set("refId", target["refId"].text("A")).set("hidden", target["hide"].boolean());
    spec.set("query", dataQuery(hasOwn && uidOfSource(ofPanel) != "-- Dashboard --" ? own : ofPanel,
                                without(target, {"refId", "hide", "datasource"})));
    return ofKind("PanelQuery", std::move(spec));
}

JsonTree queryGroupOf(const JsonTree &panel)
{
    JsonTree options = JsonTree::object(), group;
    copyMembers(panel, options, queryOptionNames);
    if (!options["maxDataPoints"].isNumber())
        options.remove("maxDataPoints");
    const JsonTree &source = panel["datasource"];
    group.set("queries", mapped(panel["targets"], [&source](const JsonTree &target) { return panelQueryOf(target, source); }));
    group.set("transformations", mapped(panel["transformations"], transformationOf)).set("queryOptions", std::move(options));
    return ofKind("QueryGroup", std::move(group));
}

JsonTree vizConfigOf(const JsonTree &panel)
{
    JsonTree spec;
    spec.set("options", without(panel["options"])).set("fieldConfig", without(panel["fieldConfig"]));
    spec.at("fieldConfig").setDefault("defaults", JsonTree::object()).setDefault("overrides", JsonTree::array());
    if (panel["options"].members().empty()) { // old plugins store their options in the panel itself
        JsonTree own = JsonTree::object();
        std::ranges::copy_if(panel.members(), std::back_inserter(own.writableMembers()),
                             [](const auto &member) { return !isPanelMember(member.first); });
        if (!own.members().empty())
            spec.at("options").at("__angularMigration").set("autoMigrateFrom", panel["type"]).set("originalOptions", std::move(own));
    }
    JsonTree config = ofKind("VizConfig", std::move(spec));
    config.set("group", panel["type"].text()).set("version", panel["pluginVersion"].text());
    return config;
}

} // namespace

JsonTree classicPanel(const JsonTree &element)
{
    const JsonTree &spec = element["spec"], &viz = spec["vizConfig"], &data = spec["data"]["spec"];
    JsonTree panel = JsonTree::object();
    copyMembers(spec, panel, {"id", "title", "description", "transparent", "links", "libraryPanel"});
    if (element["kind"].text() == "LibraryPanel")
        return panel.set("type", "library-panel-ref");
    const JsonTree &migration = viz["spec"]["options"]["__angularMigration"];
    const std::string_view type = migration["autoMigrateFrom"].text(viz["group"].text());
    panel.set("type", type == "row" ? std::string_view() : type).set("options", without(viz["spec"]["options"], {"__angularMigration"}));
    put(panel, "fieldConfig", viz["spec"]["fieldConfig"]);
    if (viz["version"].truthy())
        panel.set("pluginVersion", viz["version"]);
    panel.set("targets", mapped(data["queries"], classicTarget));
    put(panel, "datasource", sourceOfTargets(panel["targets"]));
    if (!data["transformations"].elements().empty())
        panel.set("transformations", mapped(data["transformations"], classicTransformation));
    copyMembers(data["queryOptions"], panel, queryOptionNames);
    addMembers(panel, without(migration["originalOptions"], {"v2", "panels", "repeatPanelId"}));
    return panel;
}

JsonTree elementOf(const JsonTree &panel)
{
    JsonTree spec;
    spec.set("id", panel["id"]).set("title", panel["title"].text());
    if (const JsonTree &library = panel["libraryPanel"]; library["uid"].truthy()) {
        spec.at("libraryPanel").set("uid", library["uid"]).set("name", library["name"].text());
        return ofKind("LibraryPanel", std::move(spec));
    }
    spec.set("description", panel["description"].text()).set("links", JsonTree::array(panel["links"].elements()));
    if (panel["transparent"].boolean())
        spec.set("transparent", true);
    spec.set("data", queryGroupOf(panel)).set("vizConfig", vizConfigOf(panel));
    return ofKind("Panel", std::move(spec));
}

} // namespace mdash::v2
