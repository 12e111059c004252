#include "features/views/panels/rulecondition.h"

#include "api/describedjson.h"
#include "base/asciitext.h"
#include "base/utf8.h"
#include "frames/numbertext.h"
#include "panels/queries/datasourcelist.h"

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

std::string addReduceStep(view::ExportedQueries &rule, const std::string &input, const std::string &reducer)
{
    return addRuleStep(rule, "reduce", input, R"(,"settings":{"mode":"dropNN"},"reducer":)" + jsonOf(reducer));
}

void addThresholdStep(view::ExportedQueries &rule, const std::string &input, const std::string &type, double limit)
{
    addRuleStep(rule, "threshold", input,
                R"(,"conditions":[{"evaluator":{"type":")" + type + R"(","params":[)" + plainText(limit) + "]}}]");
}

/// As ` >= 5` and ` < 9`, with @p between them.
std::string comparisonsOf(const RedRange &range, const std::string &between = {})
{
    return (range.from ? " >= " + plainText(*range.from) : "") + (range.from && range.to ? between : "") +
           (range.to ? " < " + plainText(*range.to) : "");
}

void addComparisonSteps(const std::vector<QueryRedRanges> &queries, const std::string &reducer, view::ExportedQueries &rule)
{
    std::string math;
    for (const QueryRedRanges &query : queries) {
        const std::string value = addReduceStep(rule, query.refId, reducer);
        for (const RedRange &range : query.usual) {
            if (queries.size() == 1 && query.usual.size() == 1 && !(range.from && range.to))
                return addThresholdStep(rule, value, range.from ? "gte" : "lt", range.from ? *range.from : *range.to);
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
    std::string names, vector = "vector(1)";
    for (const auto &[name, ignored] : distinct) {
        QString value = series.labels.contains(name) ? fromUtf8(series.labels.at(name)) : QString();
        appendWith(", ", std::ranges::all_of(name, isWord) ? name : jsonOf(name), names);
        vector.insert(0, "label_replace(").append(", " + jsonOf(name) + ", " + jsonOf(value.replace(u'$', u"$$"_s)) + R"(, "", ""))");
    }
    return "on (" + names + ") " + vector;
}

void appendPromFilters(const QueryRedRanges &query, std::string_view expression, std::string &text)
{
    const std::string operand = '(' + std::string(expression) + (expression.find('#') == std::string_view::npos ? ")" : "\n)");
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
        appendPromFilters(query, model->root()["expr"].string(), text);
    }
    if (minSteps.size() > 1 && text.find("interval") != std::string::npos)
        return false;
    combined.refId = "A";
    combined.model = withMembersOfObject(combined.model, {{"expr", jsonOf(text)}, {"editorMode", R"("code")"}});
    rule.queries = {std::move(combined)};
    rule.isNoDataNormal = true;
    addRuleStep(rule, "math", "is_number($A) || is_inf($A)");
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
        if (query.usual.empty())
            query.usual = query.overridden().front().ranges;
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
    addComparisonSteps(queries, reducer, rule);
}

} // namespace mdash
