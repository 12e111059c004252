#include "panels/schemav2/v2objects.h"

#include <algorithm>
#include <set>

namespace mdash::v2 {

JsonTree ofKind(std::string_view kind, JsonTree spec)
{
    JsonTree object;
    object.set("kind", kind).set("spec", std::move(spec));
    return object;
}

void put(JsonTree &to, std::string_view name, JsonTree value)
{
    if (!value.isNull())
        to.set(name, std::move(value));
}

void copyMembers(const JsonTree &from, JsonTree &to, Names names)
{
    for (const std::string_view name : names)
        put(to, name, from[name]);
}

JsonTree without(const JsonTree &object, Names names)
{
    JsonTree::Object rest;
    for (const auto &member : object.members()) {
        if (std::find(names.begin(), names.end(), member.first) == names.end())
            rest.push_back(member);
    }
    return JsonTree::object(std::move(rest));
}

void addMembers(JsonTree &object, const JsonTree &more)
{
    std::set<std::string> taken;
    for (const auto &member : object.members())
        taken.insert(member.first);
    for (const auto &member : more.members()) {
        if (!taken.contains(member.first))
            object.writableMembers().push_back(member);
    }
}

JsonTree mapped(const JsonTree &list, const std::function<JsonTree(const JsonTree &)> &convert)
{
    JsonTree converted = JsonTree::array();
    for (const JsonTree &element : list.elements()) {
        if (element.isObject())
            converted.append(convert(element));
    }
    return converted;
}

std::span<JsonTree> listAt(JsonTree &object, Names path)
{
    JsonTree *found = &object;
    for (const std::string_view name : path) {
        found = found->find(name);
        if (!found)
            return {};
    }
    return found->isArray() ? std::span(found->writableElements()) : std::span<JsonTree>();
}

int numberOfWord(const JsonTree &word, Words words)
{
    const auto found = std::ranges::find(words, word.text());
    return found == words.end() ? 0 : static_cast<int>(found - words.begin());
}

std::string_view wordOfNumber(const JsonTree &number, Words words)
{
    const auto index = static_cast<std::size_t>(number.integer());
    return words[index < words.size() ? index : 0];
}

JsonTree classicSource(const JsonTree &parent)
{
    JsonTree source;
    if (parent["group"].truthy())
        source.set("type", parent["group"]);
    if (const auto uid = parent["datasource"]["name"].text(parent["datasource"]["uid"].text()); !uid.empty())
        source.set("uid", uid);
    return source;
}

void setSource(JsonTree &parent, const JsonTree &classic)
{
    constexpr std::size_t maxLength = 1'000; // a panel's data source is repeated in each of its queries
    const std::string_view uid = classic["uid"].text(classic.text());
    const std::string_view type = classic["type"].text(uid == "-- Grafana --" ? "grafana" : uid == "__expr__" ? "__expr__" : "");
    parent.set("group", type.size() <= maxLength ? type : std::string_view());
    if (!uid.empty() && uid.size() <= maxLength)
        parent.at("datasource").set("name", uid);
}

JsonTree dataQuery(const JsonTree &source, JsonTree spec)
{
    JsonTree query;
    query.set("kind", "DataQuery").set("version", "v0");
    setSource(query, source);
    query.set("spec", std::move(spec));
    return query;
}

std::string_view sectionListOf(const JsonTree &layout)
{
    const std::string_view kind = layout["kind"].text();
    return kind == "RowsLayout" ? "rows" : kind == "TabsLayout" ? "tabs" : "";
}

void forEachSection(JsonTree &parent, const std::function<void(JsonTree &)> &visit)
{
    const std::string_view list = sectionListOf(parent["layout"]);
    if (list.empty())
        return;
    for (JsonTree &section : listAt(parent, {"layout", "spec", list})) {
        if (!section["spec"].isObject())
            continue;
        visit(section.at("spec"));
        forEachSection(section.at("spec"), visit);
    }
}

} // namespace mdash::v2
