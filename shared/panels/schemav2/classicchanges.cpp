// A three-way merge. The classic view and the posted JSON are both converted, and their differences are applied to the stored spec.
#include "panels/schemav2/conversions.h"
#include "panels/schemav2/v2objects.h"
#include "panels/upgrade/upgrade.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash::v2 {
namespace {

using ElementNames = std::map<std::int64_t, std::string>;

/// Clients write fields in any order.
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

/// Returns the key that identifies a list entry: the name for variables and annotations, the refId for queries, and the content for others.
std::string identityOfEntry(const JsonTree &entry)
{
    const JsonTree &spec = entry["spec"], &name = spec[spec.has("refId") ? "refId" : "name"];
    return name.isString() ? std::string(entry["kind"].text()).append(name.json()) : entry.json();
}

/// @p target has one entry for each of @p before. Entries that remain keep the fields that the classic view does not show.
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
    const auto previously = [&](std::string_view name) -> const JsonTree & { return old.contains(name) ? *old.at(name) : absent; };
    for (auto &[name, value] : members) {
        if (const auto found = open.find(name); found != open.end()) {
            applyChanges(value, previously(name), *found->second);
            open.erase(found);
        }
    }
    for (const auto &[name, value] : open) {
        if (previously(name) != *value)
            members.emplace_back(name, *value);
    }
}

std::string elementNameOf(const JsonTree &item)
{
    return std::string(item["spec"]["element"]["name"].text());
}

/// Classic JSON converted to a spec whose elements have the same names as the stored ones.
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
        const auto rename = [&renamed](JsonTree &parent) {
            for (JsonTree &item : listAt(parent, {"layout", "spec", "items"}))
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
    std::vector<JsonTree> rows; // row specs; a grid without rows counts as one row
    std::vector<std::int64_t> rowIds;
};

/// Applies the order and the repeats of @p grid to an automatic grid. Its items keep their rules.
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

/// Returns false if the posted rows no longer match those of @p spec.
bool applyToSections(JsonTree &spec, const ComparedSpec &before, const ComparedSpec &after)
{
    std::vector<JsonTree *> sections;
    forEachSection(spec, [&sections](JsonTree &section) { sections.push_back(&section); });
    if (sections.empty())
        sections.push_back(&spec);
    if (sections.size() == before.rows.size() + 1) // the first section has no heading and no panels
        sections.erase(sections.begin());
    if (before.rowIds != after.rowIds || sections.size() != before.rows.size())
        return false;
    for (std::size_t i = sections.size(); i-- > 0;) { // inner sections first, because a change may move a section's contents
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
            return fail(
                ErrorCode::PreconditionFailed,
                userText(
                    "schemaV2.layoutNotEditable",
                    u"The dashboard is stored in schema v2, so its rows and tabs cannot be rearranged in the classic format: get it with ?apiVersion=v2, edit that and save it"_s),
                u"dashboards.storedAsV2"_s, R"("status":"stored-as-v2")");
        spec.set("layout", after.layout);
    }
    applyChanges(spec, before.rest, after.rest);
    return spec;
}

} // namespace mdash::v2
