#include "base/try.h"
#include "frames/fieldnames.h"
#include "frames/transformcontext.h"

#include <algorithm>

namespace mdash {
namespace {

using RowGroups = std::vector<std::vector<std::size_t>>;

/// How one field is grouped or aggregated.
struct GroupingRule
{
    std::string name; // prefix of the result names
    bool isKey = false;
    std::vector<std::string> reducers{};
    bool staysNested = false;
};

/// An entry of `rules`, or of `fields`, which names its field.
struct GroupingEntry
{
    FieldMatcher matcher;
    JsonValue json;
};

/// Returns the entries that use a matcher: all `rules`, and the keys among `fields`.
Result<std::vector<GroupingEntry>> groupingEntries(const JsonValue &options)
{
    std::vector<GroupingEntry> entries;
    for (const JsonValue &rule : options["rules"].elements()) {
        const auto matcher = TRY(optionalMatcher(rule["matcher"]));
        if (matcher)
            entries.push_back({*matcher, rule});
    }
    for (const auto &[name, json] : options["fields"].members()) {
        if (json["operation"].string() == "groupby")
            entries.push_back({FieldMatcher::ofNames({std::string(name)}), json});
    }
    return entries;
}

/// With several frames, Grafana names results without labels and without the data source's name, so that names match across frames.
GroupingRule groupingRuleOf(const Frame &frame, std::size_t index, const std::string &shown, const std::vector<GroupingEntry> &entries,
                            const TransformContext &context)
{
    const Field &field = frame.fields[index];
    GroupingRule rule{!field.remembered.amongFrames ? shown : field.config.displayName.empty() ? field.name : field.config.displayName};
    const JsonValue fields = context.options["fields"];
    const auto entry = std::ranges::find_if(entries, [&](const GroupingEntry &one) { return one.matcher.matches(frame, index, shown); });
    rule.isKey = entry != entries.end() && entry->json["operation"].string() == "groupby";
    JsonValue json = fields[rule.name].exists() ? fields[rule.name] : fields[field.name];
    if (!json.exists())
        json = entry != entries.end() ? entry->json : fields[shown];
    rule.staysNested = json["keepNestedField"].boolean();
    const std::vector<std::string> reducers = context.texts(json["aggregations"]);
    const std::string_view operation = json["operation"].string();
    if (operation == "aggregate" || (operation == "groupby" && reducers.size() == 1 && reducers.front() == "count"))
        rule.reducers = reducers;
    return rule;
}

void addAggregates(Frame &result, const Column &column, const GroupingRule &rule, const RowGroups &groups)
{
    std::vector<std::vector<Reduced>> values(rule.reducers.size());
    for (std::size_t group = 0; !values.empty() && group < groups.size(); ++group) {
        const Column part = column.selected(groups[group]);
        Reduction reduction(part);
        for (std::size_t i = 0; i < values.size(); ++i)
            values[i].push_back(reduction.value(rule.reducers[i]));
    }
    for (std::size_t i = 0; i < values.size(); ++i) {
        const bool counts = rule.reducers[i].starts_with("count") || rule.reducers[i].ends_with("Count");
        result.fields.push_back(
            plainField(rule.name + " (" + rule.reducers[i] + ")", columnOf(values[i], counts ? FieldType::Number : column.type())));
    }
}

/// Returns a field with the row count of each group. Its nested frames hold the rows, with the fields that were not grouped or aggregated.
Field nestedRows(const Frame &frame, const std::vector<GroupingRule> &rules, const RowGroups &groups)
{
    Frame rest{{}, frame.refId, {}, {}};
    rest.meta.type = "table";
    for (std::size_t i = 0; i < rules.size(); ++i) {
        if (rules[i].staysNested || (!rules[i].isKey && rules[i].reducers.empty()))
            rest.fields.emplace_back(frame.fields[i]).config.displayName = rules[i].name;
    }
    Field field = plainField("Rows", Column(FieldType::Number));
    field.config.unit = "none";
    field.config.decimals = 0;
    const auto shared = std::make_shared<const Frame>(std::move(rest));
    for (const std::vector<std::size_t> &rows : groups) {
        field.values.setNested(field.values.size(), shared, rows);
        field.values.append(static_cast<double>(rows.size()));
    }
    return field;
}

/// The result has no fields if @p frame has no key.
Result<Frame> groupedFrame(const Frame &frame, const std::vector<GroupingRule> &rules, bool nests)
{
    std::vector<std::size_t> keys;
    std::size_t columns = nests ? rules.size() * 2 * cellsPerField : 0;
    for (std::size_t i = 0; i < rules.size(); ++i) {
        if (rules[i].isKey)
            keys.push_back(i);
        columns += rules[i].reducers.size();
    }
    Frame result{{}, frame.refId, {}, {}};
    if (keys.empty())
        return result;
    const RowGroups groups = rowsByValues(frame, keys);
    TRY(checkSize(groups.size(), columns));
    std::vector<std::size_t> firsts;
    for (const std::vector<std::size_t> &rows : groups)
        firsts.push_back(rows.front());
    for (const std::size_t key : keys)
        result.fields.push_back(
            {frame.fields[key].name, std::nullopt, frame.fields[key].values.selected(firsts), frame.fields[key].config});
    for (std::size_t i = 0; i < rules.size(); ++i)
        addAggregates(result, frame.fields[i].values, rules[i], groups);
    if (nests)
        result.fields.push_back(nestedRows(frame, rules, groups));
    return result;
}

Result<Frames> groupedFrames(Frames frames, const TransformContext &context, bool nests)
{
    const auto entries = TRY(groupingEntries(context.options));
    if (std::ranges::none_of(entries, [](const GroupingEntry &entry) { return entry.json["operation"].string() == "groupby"; }))
        return frames;
    const auto names = rememberedNames(frames);
    Frames grouped;
    for (std::size_t i = 0; i < frames.size(); ++i) {
        std::vector<GroupingRule> rules;
        for (std::size_t k = 0; k < names[i].size(); ++k)
            rules.push_back(groupingRuleOf(frames[i], k, names[i][k], entries, context));
        auto frame = TRY(groupedFrame(frames[i], rules, nests));
        if (!frame.fields.empty())
            grouped.push_back(std::move(frame));
    }
    return grouped;
}

} // namespace

Result<Frames> groupBy(Frames frames, const TransformContext &context)
{
    return groupedFrames(std::move(frames), context, false);
}

Result<Frames> groupToNestedTable(Frames frames, const TransformContext &context)
{
    return groupedFrames(std::move(frames), context, true);
}

} // namespace mdash
