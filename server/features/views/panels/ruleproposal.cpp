#include "features/views/panels/ruleproposal.h"

#include "base/duration.h"
#include "base/utf8.h"
#include "features/views/panels/rulecondition.h"
#include "frames/choices.h"
#include "frames/reducers.h"
#include "panels/queries/promqltokens.h"
#include "panels/queries/querytext.h"

#include <QRegularExpression>

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Whether each use of the variable is `metric{label=~"$name"}`. An empty @p metric stands for any.
bool isOnlyMatchedOn(std::string_view query, const std::string &name, const std::string &metric, const std::string &label)
{
    const PromQlTokens tokens(query);
    const std::set<std::string, std::less<>> uses{"\"$" + name + '"', "\"${" + name + "}\"", "\"${" + name + ":regex}\""};
    std::string_view selected;
    std::string rest;
    for (std::size_t i = 0; i < tokens.size(); ++i) {
        if (tokens[i] == "{")
            selected = tokens[i - 1];
        const bool isMatcher = uses.contains(tokens[i]) && tokens[i - 1] == "~" && tokens[i - 2] == "=" && tokens[i - 3] == label;
        if (!isMatcher || (!metric.empty() && selected != metric))
            rest.append(tokens[i]).append(tokens[i].starts_with('$') && tokens[i].size() > 1 ? " " : "");
    }
    return std::ranges::count(referencedNames(rest), name) == 0;
}

/// Whether any value of the label selects the same series as the list of the variable's options.
bool listsEveryValue(const QueryExport &input, const std::string &name)
{
    static const QRegularExpression labelValues(uR"(^\s*label_values\(\s*(?:([\w:]+)\s*,\s*)?(\w+)\s*\)\s*$)"_s);
    if (std::ranges::count(input.dashboard.variables, name, &VariableModel::name) != 1)
        return false;
    const VariableModel &variable = *std::ranges::find(input.dashboard.variables, name, &VariableModel::name);
    const auto match = labelValues.match(fromUtf8(variable.query));
    if (variable.kind != VariableKind::Query || !match.hasMatch() || !variable.regex.empty() || !variable.staticOptions.empty())
        return false;
    return std::ranges::all_of(input.panel.targets, [&](const Target &target) {
        return target.datasource.isExpression() ? std::ranges::count(referencedNamesIn(target.model), name) == 0
                                                : target.datasource.uid == variable.datasource.uid &&
                                                      isOnlyMatchedOn(target.model["expr"].string(), name, match.captured(1).toStdString(),
                                                                      match.captured(2).toStdString());
    });
}

/// Makes All open-ended in @p scope where that is safe, and names the values that stay as they are today.
std::vector<Notice> settleRuleVariables(const QueryExport &input, Scope &scope)
{
    std::vector<Notice> notices;
    const PanelPlan plan = input.plan(scope);
    for (const auto &[name, value] : input.context.scope->variables()) {
        if (!value->all || value->verbatim || !dependsOnVariable(input, plan, name))
            continue;
        if (listsEveryValue(input, name))
            scope.set(name, ScopeValue{.values = {".+"}, .texts = value->texts, .multi = true, .all = true, .verbatim = true});
        else
            notices.push_back(
                {"warning", userText("ruleProposal.fixedList",
                                     u"All in the variable %1 is now a fixed list. Values that appear later will not alert."_s, name)});
    }
    noteFixedTimes(input, plan, notices);
    return notices;
}

void setRuleRange(const PanelTime &time, TimePoint now, PanelView &view)
{
    using std::chrono::seconds;
    const Millis length = std::max(std::chrono::round<seconds>(time.range.length()), seconds(1));
    const Millis end = std::chrono::duration_cast<seconds>(time.range.to - now);
    const bool isRolling = time.moving.from && time.moving.to && end <= Millis(0);
    const Millis to = isRolling ? end : Millis(0);
    view.exported->range = {(to - length).count(), to.count()};
    if (!isRolling)
        view.notices.push_back(
            {"warning", userText("ruleProposal.range",
                                 u"A rule cannot have a calendar, absolute or future time range. It queries the last %1 instead."_s,
                                 formatDuration(length))});
}

std::string ruleReducerOf(const PanelModel &panel, std::vector<Notice> &notices)
{
    const JsonValue options = panel.options["reduceOptions"];
    const auto calcs = options["calcs"].elements();
    if (!showsSingleValues(panel) || options["values"].boolean() || calcs.empty())
        return "last";
    const std::string_view calc = calcs.front().string("last");
    if (isListedIn(calc, "sum|mean|median|min|max|count"))
        return std::string(calc);
    if (!calc.starts_with("last"))
        notices.push_back(
            {"warning", userText("ruleProposal.reducer",
                                 u"A rule does not have the calculation \"%1\". It checks the last value instead."_s, reducerTitle(calc))});
    return "last";
}

/// A rule has the interval in each query. Prometheus returns the last value more cheaply as an instant query.
void adaptQueriesToRule(const PanelPlan &plan, bool needsLastValue, view::ExportedQueries &rule)
{
    for (view::ExportedQuery &query : rule.queries) {
        const auto planned = std::ranges::find(plan.queries, query.refId, [](const PlannedQuery &each) { return each.query.refId; });
        if (planned == plan.queries.end())
            continue;
        query.model = withMembersOfObject(query.model, {{"intervalMs", std::to_string(planned->query.interval.count())},
                                                        {"maxDataPoints", std::to_string(planned->query.maxDataPoints)}});
        if (queryLanguageOf(query.sourceType) != QueryLanguage::PromQl)
            continue;
        query.model = withMembersOfObject(query.model, {{"format", R"("time_series")"}, {"exemplar", "false"}});
        if (needsLastValue && plan.expressions.empty())
            query.model = withMembersOfObject(query.model, {{"instant", "true"}, {"range", "false"}, {"utcOffsetSec", "0"}});
        else if (const auto model = JsonDocument::parse(query.model); model && model->root()["range"].boolean())
            query.model = withMembersOfObject(query.model, {{"instant", "false"}}); // both would return each series twice
    }
}

} // namespace

PanelView proposeRule(const QueryExport &input, const QueryResult &data)
{
    Scope scope(input.context.scope);
    const std::vector<Notice> ofVariables = settleRuleVariables(input, scope);
    const PanelPlan plan = input.plan(scope);
    PanelView view = exportQueries(input, plan);
    std::ranges::copy(ofVariables, std::back_inserter(view.notices));
    view::ExportedQueries &rule = *view.exported;
    std::vector<std::string> visible;
    for (const view::ExportedQuery &query : rule.queries) {
        if (!query.hidden)
            visible.push_back(query.refId);
    }
    if (visible.empty()) {
        rule.queries.clear();
        return view;
    }
    if (data.error)
        view.notices.push_back(
            {"warning",
             userText("ruleProposal.queryFailed",
                      u"A query of the panel failed, so the rule can lack overrides, the choice of fields and the right percentages."_s)});
    setRuleRange(exportedPlanOf(plan).time, input.context.now, view);
    const std::string reducer = ruleReducerOf(input.panel, view.notices);
    adaptQueriesToRule(exportedPlanOf(plan), reducer == "last", rule);
    addRuleCondition(redRangesOf(input.panel, data.frames, visible, input.context, view.notices), reducer, rule, view.notices);
    return view;
}

} // namespace mdash
