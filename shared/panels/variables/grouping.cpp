#include "panels/variables/grouping.h"

#include "base/asciitext.h"
#include "base/utf8.h"
#include "panels/queries/labelfilters.h"
#include "panels/queries/promqltokens.h"

#include <map>
#include <set>

namespace mdash {
namespace {

std::string commaList(const std::vector<std::string> &labels)
{
    std::string text;
    for (const std::string &label : labels)
        text.append(text.empty() ? "" : ", ").append(labelInQuery(label));
    return text;
}

/// Adds the insertions, by position, for the aggregation whose name is token @p name.
void addGrouping(std::map<std::size_t, std::string> &insertions, const PromQlTokens &tokens, std::size_t name,
                 std::vector<std::string> labels)
{
    const std::size_t endOfArguments = tokens.closerOf(name + 1), clause = (endOfArguments ? endOfArguments : name) + 1;
    const std::string word = lowered(tokens[clause]);
    if (const std::size_t end = tokens.closerOf(clause + 1); word == "by" && end) {
        for (std::size_t i = clause + 2; i < end && tokens[i] != "("; ++i)
            std::erase(labels, trimmed(tokens[i], "\"'`"));
        if (!labels.empty())
            insertions[tokens.offsetOf(end)].append(tokens[end - 1] == "(" || tokens[end - 1] == "," ? "" : ", ").append(commaList(labels));
    } else if (endOfArguments && word != "without") {
        insertions[tokens.offsetOf(name + 1)].append(" by (").append(commaList(labels)).append(") ");
    }
}

} // namespace

std::string groupedBy(std::string_view query, const std::vector<std::string> &labels)
{
    // Excludes topk and similar operators. They keep all labels, and grouping would make them select different series.
    static const std::set<std::string> aggregations{"sum",   "avg",    "min",    "max",      "count",
                                                    "group", "stddev", "stdvar", "quantile", "count_values"};
    constexpr std::size_t maxAggregations = 1'000;
    const PromQlTokens tokens(query);
    std::map<std::size_t, std::string> insertions;
    for (std::size_t i = 0; i < tokens.size() && insertions.size() < maxAggregations; ++i) {
        if (aggregations.contains(lowered(tokens[i])))
            addGrouping(insertions, tokens, i, labels);
    }
    return tokens.withInsertions(insertions);
}

std::string withGrouping(std::string model, const DashboardModel &dashboard, const Scope &scope, const DataSourceList &sources,
                         const DataSourceEntry &source)
{
    std::vector<std::string> labels;
    for (const VariableModel &variable : dashboard.variables) {
        const auto chosen = variable.kind == VariableKind::GroupBy ? scope.find(variable.name) : nullptr;
        if (!chosen || !chosen->trusted) // a label that is not offered would reveal details that the dashboard aggregates away
            continue;
        const DataSourceEntry *own = sources.find({interpolate(variable.datasource.uid, scope, "csv"), variable.datasource.type});
        for (const std::string &label : chosen->values) {
            if (own && own->uid == source.uid && isUtf8LabelName(label) && std::ranges::count(labels, label) == 0)
                labels.push_back(label);
        }
    }
    if (labels.empty())
        return model;
    const auto document = JsonDocument::parse(model);
    if (!document || !document->root()["expr"].isString())
        return model;
    std::string expression;
    JsonWriter(expression).value(groupedBy(document->root()["expr"].string(), labels));
    return withMembersOfObject(model, {{"expr", expression}});
}

} // namespace mdash
