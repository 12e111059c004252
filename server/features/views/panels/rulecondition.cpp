#include "features/views/panels/rulecondition.h"

#include "api/codec/describedjson.h"
#include "base/asciitext.h"
#include "base/utf8.h"
#include "frames/numbertext.h"
#include "panels/queries/datasourcelist.h"
#include "panels/queries/promqltokens.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t maxOverriddenSeries = 20;

void appendWith(std::string_view separator, const std::string &part, std::string &text)
{
    text.append(text.empty() ? "" : separator).append(part);
}

/// Returns the refId of the new step, which becomes the condition.
std::string addRuleStep(view::ExportedQueries &rule, std::string_view type, const std::string &expression, const std::string &more = {})
{
    constexpr int letters = 26;
    std::string refId;
    for (int i = 0; refId.empty() || std::ranges::count(rule.queries, refId, &view::ExportedQuery::refId) > 0; ++i)
        refId = static_cast<char>('A' + i % letters) + (i < letters ? "" : std::to_string(i / letters));
    rule.queries.push_back(
        {refId, "__expr__", "__expr__", R"({"type":")" + std::string(type) + R"(","expression":)" + jsonOf(expression) + more + '}'});
    return rule.condition = refId;
}

/// Gaps must be dropped, and infinite values go with them. An instant query has no gaps, and a threshold, unlike math, takes NaN for false.
std::string addReduceStep(view::ExportedQueries &rule, const std::string &input, const std::string &reducer, bool isForThreshold = true)
{
    const auto model = JsonDocument::parse(std::ranges::find(rule.queries, input, &view::ExportedQuery::refId)->model);
    const bool keepsAll = isForThreshold && reducer == "last" && model && model->root()["instant"].boolean();
    return addRuleStep(rule, "reduce", input, R"(,"reducer":)" + jsonOf(reducer) + (keepsAll ? "" : R"(,"settings":{"mode":"dropNN"})"));
}

void addThresholdStep(view::ExportedQueries &rule, const std::string &input, const std::string &type, double limit)
{
    addRuleStep(rule, "threshold", input,
                R"(,"conditions":[{"evaluator":{"type":")" + type + R"(","params":[)" + plainText(limit) + "]}}]");
}

/// As ` >= 5` and ` < 9`, with @p between them.
std::string comparisonsOf(const RedRange &range, const std::string &between = {})
{
    return (range.from() ? " >= " + plainText(*range.from()) : "") + (range.from() && range.to() ? between : "") +
           (range.to() ? " < " + plainText(*range.to()) : "");
}

void addComparisonSteps(const std::vector<QueryRedRanges> &queries, const std::string &reducer, view::ExportedQueries &rule)
{
    std::string math;
    for (const QueryRedRanges &query : queries) {
        const bool isOneBound = queries.size() == 1 && query.usual.size() == 1 && !(query.usual[0].from() && query.usual[0].to());
        const std::string value = addReduceStep(rule, query.refId, reducer, isOneBound);
        for (const RedRange &range : query.usual) {
            if (isOneBound)
                return addThresholdStep(rule, value, range.from() ? "gte" : "lt", range.from() ? *range.from() : *range.to());
            appendWith(" || ", "($" + value + comparisonsOf(range, " && $" + value) + ')', math);
        }
    }
    addRuleStep(rule, "math", math);
}

/// What follows `and` or `unless` in PromQL to select @p series, by the labels that distinguish it from the others.
std::string promSelectionOf(const RedSeries &series, const QueryRedRanges &query)
{
    Labels distinct;
    for (const RedSeries &other : query.series)
        std::ranges::set_symmetric_difference(series.labels, other.labels, std::inserter(distinct, distinct.end()));
    if (distinct.empty()) // it is the only one for now
        distinct = series.labels;
    std::string names, vector = "vector(1)";
    for (const auto &[name, ignored] : distinct) {
        QString value = series.labels.contains(name) ? fromUtf8(series.labels.at(name)) : QString();
        appendWith(", ", std::ranges::all_of(name, isWord) ? name : jsonOf(name), names);
        vector.insert(0, "label_replace(").append(", " + jsonOf(name) + ", " + jsonOf(value.replace(u'$', u"$$"_s)) + R"(, "", ""))");
    }
    return "on (" + names + ") " + vector;
}

/// A scalar becomes a vector. Among several queries each gets a label, because `or` drops a series whose labels an earlier one has.
std::string promOperandOf(const QueryRedRanges &query, std::string_view expression, bool isOneOfSeveral)
{
    std::string operand = '(' + std::string(expression) + (expression.find('#') == std::string_view::npos ? ")" : "\n)");
    const PromQlTokens tokens(expression);
    bool hasNeverLabels = query.series.size() == 1 && query.series.front().labels.empty();
    for (std::size_t i = 0; i < tokens.size(); ++i)
        hasNeverLabels &= !QStringList{u"or"_s, u"by"_s, u"without"_s}.contains(fromUtf8(tokens[i]), Qt::CaseInsensitive);
    if (hasNeverLabels)
        operand = "(vector(0) + " + operand + ')';
    return isOneOfSeveral ? "label_replace(" + operand + R"(, "panel_query", )" + jsonOf(query.refId) + R"(, "", ""))" : operand;
}

void appendPromFilters(const QueryRedRanges &query, const std::string &operand, std::string &text)
{
    std::string others;
    for (const RedSeries &series : query.overridden()) {
        const std::string selection = promSelectionOf(series, query);
        others += " unless " + selection;
        for (const RedRange &range : series.ranges)
            appendWith("\nor ", (operand + comparisonsOf(range)).append(" and ").append(selection), text);
    }
    for (const RedRange &range : query.usual)
        appendWith("\nor ", (operand + comparisonsOf(range)).append(others), text);
}

/// Expressions can neither select series nor unite them, but PromQL can. Returns false if the queries do not fit into one.
bool combineInPromQl(const std::vector<QueryRedRanges> &queries, view::ExportedQueries &rule)
{
    view::ExportedQuery combined = *std::ranges::find(rule.queries, queries.front().refId, &view::ExportedQuery::refId);
    if (queryLanguageOf(combined.sourceType) != QueryLanguage::PromQl ||
        std::ranges::count(rule.queries, combined.sourceUid, &view::ExportedQuery::sourceUid) != std::ssize(rule.queries))
        return false;
    std::string text;
    std::set<std::string> minSteps;
    for (const QueryRedRanges &query : queries) {
        const auto model = JsonDocument::parse(std::ranges::find(rule.queries, query.refId, &view::ExportedQuery::refId)->model);
        if (!model || query.overridden().size() > maxOverriddenSeries)
            return false;
        minSteps.emplace(model->root()["interval"].string());
        appendPromFilters(query, promOperandOf(query, model->root()["expr"].string(), queries.size() > 1), text);
    }
    if (minSteps.size() > 1 && text.find("interval") != std::string::npos)
        return false;
    combined.refId = "A";
    combined.model = withMembersOfObject(combined.model, {{"expr", jsonOf(text)}, {"editorMode", R"("code")"}});
    rule.queries = {std::move(combined)};
    rule.isNoDataNormal = true;
    addRuleStep(rule, "math", "!is_nan($A)"); // a second $A would be joined with the first
    return true;
}

std::set<Labels> labelSetsOf(const QueryRedRanges &query)
{
    std::set<Labels> sets;
    std::ranges::transform(query.series, std::inserter(sets, sets.end()), &RedSeries::labels);
    return sets;
}

/// Keeps the queries that math can combine without dropping a series, each with one set of ranges.
void keepJoinableQueries(std::vector<QueryRedRanges> &queries, std::vector<Notice> &notices)
{
    const std::set<Labels> first = labelSetsOf(queries.front());
    std::vector<QueryRedRanges> kept;
    for (QueryRedRanges &query : queries) {
        if (!kept.empty() && (first.empty() || labelSetsOf(query) != first || query.isTable || kept.front().isTable)) {
            notices.push_back(
                {"warning",
                 userText("ruleProposal.queryUnchecked",
                          u"Query %1 is not checked, because its series can differ from those of query %2. Create another rule for it."_s,
                          query.refId, kept.front().refId)});
            continue;
        }
        const auto red = std::ranges::find_if(query.series, [](const RedSeries &each) { return !each.ranges.empty(); });
        if (red != query.series.end() && (query.usual.empty() || query.overridden().size() == query.series.size())) {
            query.usual = red->ranges;
            notices.push_back(
                {"warning", userText("ruleProposal.borrowedThreshold",
                                     u"The threshold of %1 applies to every series of query %2, also to those that appear later."_s,
                                     red->name, query.refId)});
        }
        QStringList names;
        for (const RedSeries &series : query.overridden()) {
            if (std::cmp_less_equal(names.size(), maxOverriddenSeries))
                names.append(std::cmp_less(names.size(), maxOverriddenSeries) ? fromUtf8(series.name) : u"…"_s);
        }
        if (!names.isEmpty())
            notices.push_back(
                {"warning",
                 userText("ruleProposal.overrides",
                          u"The rule has one threshold for all series of query %1. In the panel, these have another or are hidden: %2."_s,
                          query.refId, names.join(u", "_s))});
        kept.push_back(std::move(query));
    }
    queries = std::move(kept);
}

} // namespace

void addRuleCondition(std::vector<QueryRedRanges> queries, const std::string &reducer, view::ExportedQueries &rule,
                      std::vector<Notice> &notices)
{
    for (const QueryRedRanges &query : queries) {
        if (labelSetsOf(query).size() < query.series.size())
            notices.push_back(
                {"warning",
                 userText("ruleProposal.equalLabels",
                          u"Query %1 has several numeric fields with the same labels. A rule needs a query with only one of them."_s,
                          query.refId)});
    }
    const auto isNeverRed = [](const QueryRedRanges &query) { return query.usual.empty() && query.overridden().empty(); };
    if (std::ranges::all_of(queries, isNeverRed)) {
        rule.needsThreshold = true;
        if (queries.size() > 1)
            notices.push_back({"warning", userText("ruleProposal.firstQueryOnly", u"Only query %1 is checked."_s, queries.front().refId)});
        return addThresholdStep(rule, addReduceStep(rule, queries.front().refId, reducer), "gt", 0);
    }
    std::erase_if(queries, isNeverRed);
    const bool isUniform = queries.size() == 1 && queries.front().overridden().empty();
    if (!isUniform && reducer == "last" && combineInPromQl(queries, rule)) {
        notices.push_back(
            {"info",
             userText("ruleProposal.combined",
                      u"The thresholds are part of the query, which returns only the red series. No data therefore counts as Normal."_s)});
        return;
    }
    keepJoinableQueries(queries, notices);
    if (queries.size() > 1)
        notices.push_back(
            {"warning",
             userText(
                 "ruleProposal.needsAllValues",
                 u"A series is checked only while every query has a value for it. If one can be empty, create a rule for each query."_s)});
    addComparisonSteps(queries, reducer, rule);
}

} // namespace mdash
