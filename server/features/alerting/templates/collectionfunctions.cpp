#include "features/alerting/templates/templatefunctions.h"

#include "base/json.h"
#include "base/utf8.h"
#include "features/alerting/templates/templatemembers.h"
#include "features/alerting/templates/templatepattern.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

namespace {

Value argumentList(const Call &call)
{
    return listOf({call.values.begin(), call.values.end()});
}

Value argumentMap(const Call &call)
{
    std::map<std::string, Value> entries;
    for (std::size_t i = 0; i < call.values.size(); ++i)
        entries["arg" + std::to_string(i)] = call.at(i);
    return mapOf(entries);
}

Value dictionary(const Call &call)
{
    std::map<std::string, Value> entries;
    for (std::size_t i = 0; i < call.values.size(); i += 2)
        entries[call.text(i)] = i + 1 == call.values.size() && call.name == "coll.Dict" ? Value{std::string()} : call.at(i + 1);
    return mapOf(entries);
}

Value appended(const Collection &list, std::span<const Value> more)
{
    std::vector<Value> items = list.items;
    items.insert(items.end(), more.begin(), more.end());
    return listOf(std::move(items));
}

Value firstItem(const Call &call)
{
    const std::vector<Value> &items = call.collection(0).items;
    return items.empty() ? Value() : items.front();
}

Value fieldOf(const Call &call, const Value &sample, const std::vector<std::string> &path)
{
    return memberAt(call.run, sample, path, {});
}

Value sortedByLabel(const Call &call)
{
    std::multimap<std::string, Value> sorted;
    for (const Value &sample : call.collection(1).items)
        sorted.emplace(call.textOf(fieldOf(call, sample, {"Labels", call.text(0)})), sample);
    std::vector<Value> items;
    for (const auto &[label, sample] : sorted)
        items.push_back(sample);
    return listOf(std::move(items));
}

/// filterLabels keeps the labels that removeLabels drops. In the Re variants, the name is a pattern.
Value chosenLabels(const Call &call)
{
    const std::string name = call.text(1);
    const auto pattern = call.name.ends_with("Re") ? std::make_optional<Pattern>(call, 1) : std::nullopt;
    return entriesWhere(call.collection(0), [&](const std::string &key) {
        return (pattern ? pattern->matches(key) : key == name) == call.name.starts_with("filter");
    });
}

Value mergedLabels(const Call &call)
{
    std::set<std::pair<std::string, std::string>> all;
    for (const Value &sample : call.collection(0).items) {
        const Value labels = fieldOf(call, sample, {"Labels"});
        const Collection *entries = labels.collection();
        for (std::size_t i = 0; entries && i < entries->keys.size(); ++i)
            all.emplace(entries->keys[i], call.textOf(entries->items[i]));
    }
    Labels merged;
    for (const auto &[name, text] : all)
        merged[name] += merged[name].empty() ? text : ", " + text;
    return mapOf(merged, Collection::Kind::RuleLabels);
}

Value valueOfJson(const JsonValue &json)
{
    if (json.isObject()) {
        std::map<std::string, Value> entries;
        for (const auto &[key, member] : json.members())
            entries[std::string(key)] = valueOfJson(member);
        return mapOf(entries);
    }
    if (json.isArray()) {
        std::vector<Value> items;
        std::ranges::transform(json.elements(), std::back_inserter(items), valueOfJson);
        return listOf(std::move(items));
    }
    if (json.isNumber() && json.json().find_first_of(".eE") == std::string::npos && json.integer(1) == json.integer(0))
        return {json.integer()};
    if (json.isNumber())
        return {json.number()};
    return json.isString() ? Value{std::string(json.string())} : json.isBool() ? Value{json.boolean()} : Value();
}

Value parsedJson(const Call &call)
{
    const std::string text = call.text(0);
    call.run.spend(text.size() / 2);
    const auto document = JsonDocument::parse(text);
    if (!document)
        call.reject(u"JSON"_s, u'"' + fromUtf8(text) + u'"');
    return valueOfJson(document->root());
}

constexpr Function collectionTable[] = {
    {"stringSlice", 0, Function::any, argumentList},
    {"list", 0, Function::any, argumentList},
    {"coll.Slice", 0, Function::any, argumentList},
    {"args", 0, Function::any, argumentMap},
    {"dict", 0, Function::any, dictionary},
    {"coll.Dict", 0, Function::any, dictionary},
    {"append", 1, Function::any, [](const Call &call) { return appended(call.collection(0), call.values.subspan(1)); }},
    {"coll.Append", 2, 2, [](const Call &call) { return appended(call.collection(1), call.values.first(1)); }},
    {"join", 2, 2, [](const Call &call) { return call.joined(call.collection(1)); }},
    {"query", 1, 1, [](const Call &) { return listOf({}); }}, // templates never query a data source
    {"first", 1, 1, firstItem},
    {"value", 1, 1, [](const Call &call) { return fieldOf(call, call.at(0), {"Value"}); }},
    {"label", 2, 2, [](const Call &call) { return fieldOf(call, call.at(1), {"Labels", call.text(0)}); }},
    {"strvalue", 1, 1, [](const Call &call) { return fieldOf(call, call.at(0), {"Labels", "__value__"}); }},
    {"sortByLabel", 2, 2, sortedByLabel},
    {"filterLabels", 2, 2, chosenLabels},
    {"filterLabelsRe", 2, 2, chosenLabels},
    {"removeLabels", 2, 2, chosenLabels},
    {"removeLabelsRe", 2, 2, chosenLabels},
    {"mergeLabelValues", 1, 1, mergedLabels},
    {"toJson", 1, 1, [](const Call &call) { return marked({jsonOf(call.at(0))}, Origin::JsonEncoded); }},
    {"data.ToJSON", 1, 1, [](const Call &call) { return marked({jsonOf(call.at(0))}, Origin::JsonEncoded); }},
    {"data.ToJSONPretty", 2, 2, [](const Call &call) { return marked({jsonOf(call.at(1), call.text(0))}, Origin::JsonEncoded); }},
    {"data.JSON", 1, 1, parsedJson},
};

} // namespace

std::span<const Function> collectionFunctions()
{
    return collectionTable;
}

} // namespace mdash::tmpl
