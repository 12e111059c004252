#include "panels/variables/grouping.h"

#include "base/asciitext.h"
#include "panels/queries/labelfilters.h"

#include <map>
#include <set>

namespace mdash {
namespace {

/// The tokens of a query: words, quoted strings and single symbols, without white space and comments.
class AggregationTokens
{
public:
    explicit AggregationTokens(std::string_view query) : m_query(query)
    {
        std::vector<std::size_t> open;
        for (std::size_t at = 0, end = 0; at < query.size(); at = end) {
            end = std::min(endOfToken(at), query.size());
            if (query[at] == '(')
                open.push_back(m_tokens.size());
            if (query[at] == ')' && !open.empty()) {
                m_closers[open.back()] = m_tokens.size();
                open.pop_back();
            }
            if (static_cast<unsigned char>(query[at]) > ' ' && query[at] != '#')
                m_tokens.push_back(query.substr(at, end - at));
        }
    }

    [[nodiscard]] std::size_t size() const { return m_tokens.size(); }
    [[nodiscard]] std::string_view operator[](std::size_t index) const { return index < size() ? m_tokens[index] : std::string_view(""); }
    /// Returns the index of the bracket that closes the one at @p index, or 0 if there is none.
    [[nodiscard]] std::size_t closerOf(std::size_t index) const { return m_closers.contains(index) ? m_closers.at(index) : 0; }
    [[nodiscard]] std::size_t offsetOf(std::size_t index) const
    {
        return static_cast<std::size_t>(m_tokens[index].data() - m_query.data());
    }

private:
    [[nodiscard]] std::size_t endOfToken(std::size_t at) const
    {
        const char first = m_query[at++];
        if (first == '#')
            return m_query.find('\n', at);
        if (first == '"' || first == '\'' || first == '`') {
            while (at < m_query.size() && m_query[at] != first)
                at += m_query[at] == '\\' && first != '`' ? 2 : 1;
            return at + 1;
        }
        while (isWord(first) && at < m_query.size() && (isWord(m_query[at]) || m_query[at] == ':'))
            ++at;
        return at;
    }

    std::string_view m_query;
    std::vector<std::string_view> m_tokens;
    std::map<std::size_t, std::size_t> m_closers;
};

std::string commaList(const std::vector<std::string> &labels)
{
    std::string text;
    for (const std::string &label : labels)
        text.append(text.empty() ? "" : ", ").append(label);
    return text;
}

/// Adds the insertions, by position, for the aggregation whose name is token @p name.
void addGrouping(std::map<std::size_t, std::string> &insertions, const AggregationTokens &tokens, std::size_t name,
                 std::vector<std::string> labels)
{
    const std::size_t endOfArguments = tokens.closerOf(name + 1), clause = (endOfArguments ? endOfArguments : name) + 1;
    const std::string word = lowered(tokens[clause]);
    if (const std::size_t end = tokens.closerOf(clause + 1); word == "by" && end) {
        for (std::size_t i = clause + 2; i < end && tokens[i] != "("; ++i)
            std::erase(labels, tokens[i]);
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
    const AggregationTokens tokens(query);
    std::map<std::size_t, std::string> insertions;
    for (std::size_t i = 0; i < tokens.size() && insertions.size() < maxAggregations; ++i) {
        if (aggregations.contains(lowered(tokens[i])))
            addGrouping(insertions, tokens, i, labels);
    }
    std::string grouped;
    std::size_t copied = 0;
    for (const auto &[at, text] : insertions) {
        grouped.append(query.substr(copied, at - copied)).append(text);
        copied = at;
    }
    return grouped.append(query.substr(copied));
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
            if (own && own->uid == source.uid && isLabelName(label) && std::ranges::count(labels, label) == 0)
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
