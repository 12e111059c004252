#include "features/grafanaimport/managedalerting.h"

#include "base/try.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/routing/policytrees.h"

#include <map>

namespace mdash {
namespace {

std::string allTemplateFiles(const JsonValue &stored, QStringList &skipped)
{
    std::map<std::string_view, std::string_view> files;
    for (const auto &[name, text] : stored["template_files"].members())
        files[name] = text.string();
    for (const JsonMember &each : stored["managed_templates"].members()) {
        if (const std::string_view kind = each.value["kind"].string(); kind.empty() || kind == "grafana")
            files[each.value["name"].string(each.key)] = each.value["content"].string();
        else
            skipped.append(each.value["name"].text());
    }
    std::string object;
    JsonWriter json(object);
    json.beginObject();
    for (const auto &[name, text] : files)
        json.member(name, text);
    json.endObject();
    return object;
}

/// A tree does not inherit the timing options of the default policy. It uses Alertmanager's defaults.
std::string policyOfTree(std::string_view treeLabel, std::string_view name, const JsonValue &tree)
{
    std::string matchers;
    JsonWriter(matchers).beginArray().beginArray().value(treeLabel).value("=").value(name).endArray().endArray();
    std::vector<std::pair<std::string, std::string>> fields{{"object_matchers", matchers}};
    for (const auto &[muteTiming, defaultValue] :
         {std::pair{"group_wait", R"("30s")"}, {"group_interval", R"("5m")"}, {"repeat_interval", R"("4h")"}}) {
        if (tree[muteTiming].isNull())
            fields.emplace_back(muteTiming, defaultValue);
    }
    return withMembersOfObject(tree.json(), fields);
}

std::string routeWithTrees(const JsonValue &route, const JsonValue &trees, std::string_view treeLabel)
{
    std::string children;
    JsonWriter json(children);
    json.beginArray();
    for (const auto &[name, tree] : trees.members()) {
        if (tree.isObject())
            json.raw(policyOfTree(treeLabel, name, tree));
    }
    for (const JsonValue &child : route["routes"].elements())
        json.raw(child.json());
    json.endArray();
    return withMembersOfObject(route.json(), {{"routes", children}});
}

bool matchesPolicyTreeLabel(const NotificationPolicy &policy)
{
    return std::ranges::count(policy.matchers, policyTreeLabel, &LabelMatcher::label) > 0 ||
           std::ranges::any_of(policy.routes, matchesPolicyTreeLabel);
}

} // namespace

Result<std::string_view> treeLabelFor(GrafanaImportRun &run, OrgId orgId, const std::string &stored)
{
    const auto theirs = JsonDocument::parse(stored);
    if (!theirs || theirs->root()["managed_routes"].size() == 0)
        return policyTreeLabel;
    const NotificationDocument ours = TRY(run.deps.configs.document(orgId));
    return matchesPolicyTreeLabel(ours.policies) ? policyTreeLabel : namedTreeLabel;
}

std::string withManagedParts(const JsonValue &stored, std::string_view treeLabel, QStringList &skipped)
{
    std::vector<std::pair<std::string, std::string>> parts;
    if (stored["managed_templates"].size() > 0)
        parts.emplace_back("template_files", allTemplateFiles(stored, skipped));
    if (const JsonValue config = stored["alertmanager_config"]; stored["managed_routes"].size() > 0 && config["route"].isObject())
        parts.emplace_back(
            "alertmanager_config",
            withMembersOfObject(config.json(), {{"route", routeWithTrees(config["route"], stored["managed_routes"], treeLabel)}}));
    return withMembersOfObject(stored.json(), parts);
}

} // namespace mdash
