// A merge of three: the classic view and what was posted are both converted, and where they differ the stored spec is changed.
#include "panels/schemav2/conversions.h"
#include "panels/schemav2/v2objects.h"
#include "panels/upgrade/upgrade.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash::v2 {
namespace {

using ElementNames = std::map<std::int64_t, std::string>;

/// Clients write members in any order.
void sortMembers(JsonTree &tree)
{
    for (JsonTree &element : listAt(tree, {}))
        sortMembers(element);
    if (!tree.isObject())
        return;
    std::ranges::stable_sort(tree.writableMembers(), {}, &JsonTree::Object::value_type::first);
    for (auto &member : tree.writableMembers())
        sortMembers(member.second);
}

std::map<std::string_view, const JsonTree *> membersByName(const JsonTree &object)
{
    std::map<std::string_view, const JsonTree *> members;
    for (const auto &[name, value] : object.members())
        members[name] = &value;
    return members;
}

void applyChanges(JsonTree &target, const JsonTree &before, const JsonTree &after);

/// By what an entry of a list is known again: variables and annotations by name, queries by refId, others only while unchanged.
std::string identityOfEntry(const JsonTree &entry)
{
    const JsonTree &spec = entry["spec"], &name = spec[spec.has("refId") ? "refId" : "name"];
    return name.isString() ? std::string(entry["kind"].text()).append(name.json()) : entry.json();
}

/// @p target has an entry for each of @p before. Those that stay keep what the classic view does not show.
void applyListChanges(JsonTree &target, const JsonTree::Array &before, JsonTree::Array after)
{
    std::map<std::string, std::size_t> places;
    for (std::size_t i = 0; i < before.size(); ++i)
        places.emplace(identityOfEntry(before[i]), i);
    for (JsonTree &entry : after) {
        if (const auto place = places.extract(identityOfEntry(entry))) {
            JsonTree &kept = target.writableElements()[place.mapped()];
            applyChanges(kept, before[place.mapped()], entry);
            entry = std::move(kept);
        }
    }
    target = JsonTree::array(std::move(after));
}

void applyChanges(JsonTree &target, const JsonTree &before, const JsonTree &after)
{
    if (before == after)
        return;
    if (after.isArray() && target.elements().size() == before.elements().size()) {
        applyListChanges(target, before.elements(), after.elements());
        return;
    }
    if (!target.isObject() || !before.isObject() || !after.isObject()) {
        target = after;
        return;
    }
    const auto old = membersByName(before);
    auto open = membersByName(after);
    auto &members = target.writableMembers();
    std::erase_if(members, [&](const auto &member) { return old.contains(member.first) && !open.contains(member.first); });
    const JsonTree absent;
    const auto formerly = [&](std::string_view name) -> const JsonTree & { return old.contains(name) ? *old.at(name) : absent; };
    for (auto &[name, value] : members) {
        if (const auto found = open.find(name); found != open.end()) {
            applyChanges(value, formerly(name), *found->second);
            open.erase(found);
        }
    }
    for (const auto &[name, value] : open) {
        if (formerly(name) != *value)
            members.emplace_back(name, *value);
    }
}

std::string elementNameOf(const JsonTree &item)
{
    return std::string(item["spec"]["element"]["name"].text());
}

/// Classic JSON as a spec whose elements are called as the stored ones.
struct ComparedSpec
{
    ComparedSpec(JsonTree dashboard, const ElementNames &names, const JsonTree &stored)
    {
        const JsonTree classic = upgradedClassic(std::move(dashboard));
        Converted converted = fromClassic(classic);
        const auto taken = membersByName(stored["elements"]);
        std::map<std::string, std::string> renamed;
        for (const auto &[id, name] : converted.elements) {
            std::string &fresh = renamed[name] = names.contains(id) ? names.at(id) : name;
            while (!names.contains(id) && taken.contains(fresh))
                fresh += "-new";
        }
        rest = std::move(converted.dashboard);
        for (auto &member : rest.at("elements").writableMembers())
            member.first = renamed[member.first];
        const auto rename = [&renamed](JsonTree &holder) {
            for (JsonTree &item : listAt(holder, {"layout", "spec", "items"}))
                item.at("spec").at("element").set("name", renamed[elementNameOf(item)]);
        };
        rename(rest);
        forEachSection(rest, rename);
        sortMembers(rest);
        forEachSection(rest, [this](const JsonTree &row) { rows.push_back(row); });
        layout = rest.take("layout");
        rowIds = rowIdsOf(classic);
        if (rows.empty()) {
            rows.push_back(JsonTree().set("layout", layout));
            rowIds.assign(1, 0);
        }
    }

    JsonTree layout, rest;
    std::vector<JsonTree> rows; // their specs; a grid alone counts as one
    std::vector<std::int64_t> rowIds;
};

/// An automatic grid takes the order and the repeats of @p grid; its items keep their rules.
void refillAutoGrid(JsonTree &layout, const JsonTree &grid)
{
    std::map<std::string, JsonTree> known;
    for (const JsonTree &item : layout["spec"]["items"].elements())
        known.emplace(elementNameOf(item), without(item["spec"], {"repeat"}));
    layout.at("spec").set("items", mapped(grid["spec"]["items"], [&known](const JsonTree &item) {
                              JsonTree spec = known[elementNameOf(item)];
                              spec.set("element", item["spec"]["element"]);
                              if (item["spec"].has("repeat"))
                                  spec.set("repeat", without(item["spec"]["repeat"], {"direction", "maxPerRow"}));
                              return ofKind("AutoGridLayoutItem", std::move(spec));
                          }));
}

/// False if the rows that were posted are not those of @p spec any more.
bool applyToSections(JsonTree &spec, const ComparedSpec &before, const ComparedSpec &after)
{
    std::vector<JsonTree *> sections;
    forEachSection(spec, [&sections](JsonTree &section) { sections.push_back(&section); });
    if (sections.empty())
        sections.push_back(&spec);
    if (sections.size() == before.rows.size() + 1) // the first has neither a heading nor panels
        sections.erase(sections.begin());
    if (before.rowIds != after.rowIds || sections.size() != before.rows.size())
        return false;
    for (std::size_t i = sections.size(); i-- > 0;) { // inner ones first: a change may move what a section holds
        JsonTree &section = *sections[i];
        applyChanges(section, without(before.rows[i], {"layout"}), without(after.rows[i], {"layout"}));
        const JsonTree &grid = after.rows[i]["layout"];
        if (grid == before.rows[i]["layout"])
            continue;
        const std::string_view kind = section["layout"]["kind"].text("GridLayout");
        if (kind == "AutoGridLayout")
            refillAutoGrid(section.at("layout"), grid);
        else if (kind == "GridLayout")
            section.set("layout", grid);
        else
            return false;
    }
    return true;
}

} // namespace

Result<JsonTree> withClassicChanges(JsonTree spec, const JsonValue &posted)
{
    Converted view = toClassic(spec, Reader::Client);
    const ComparedSpec before(std::move(view.dashboard), view.elements, spec), after(JsonTree(posted), view.elements, spec);
    if (before.layout != after.layout && !applyToSections(spec, before, after)) {
        if (!view.lost.empty())
            return fail(ErrorCode::PreconditionFailed,
                        u"The dashboard is stored in schema v2, and its rows and tabs cannot be rearranged in the classic view: "
                        "read it with ?apiVersion=v2, change that and save it"_s,
                        u"dashboards.storedAsV2"_s, R"("status":"stored-as-v2")");
        spec.set("layout", after.layout);
    }
    applyChanges(spec, before.rest, after.rest);
    return spec;
}

} // namespace mdash::v2
