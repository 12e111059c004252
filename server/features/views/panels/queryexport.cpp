#include "features/views/panels/queryexport.h"

#include "base/commontexts.h"
#include "base/epochtime.h"
#include "base/utf8.h"
#include "features/datasources/queries/queryzone.h"
#include "panels/queries/metricmath.h"
#include "panels/upgrade/jsontree.h"
#include "panels/variables/interpolate.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const DataQuery *ownQueryOf(const PanelPlan &plan, const std::string &refId)
{
    if (std::ranges::count(plan.borrowed, refId, &BorrowedResult::refId) > 0)
        return nullptr;
    if (const auto found = std::ranges::find(plan.expressions, refId, &DataQuery::refId); found != plan.expressions.end())
        return &*found;
    const auto found = std::ranges::find(plan.queries, refId, [](const PlannedQuery &each) { return each.query.refId; });
    return found == plan.queries.end() ? nullptr : &found->query;
}

/// Takes out what the planner has added. The inputs of metric math that the panel hides become hidden queries.
void restoreOwnModels(view::ExportedQueries &exported)
{
    auto inputs = decltype(exported.queries)();
    QSet<QString> ids;
    for (auto &query : exported.queries) {
        const auto document = JsonDocument::parse(query.model);
        if (!document)
            continue;
        ids.insert(fromUtf8(awsMetricIdOf(document->root(), query.refId)));
        JsonTree model(document->root());
        if (!model.has(viewerZoneMember) && !model.has("referencedQueries"))
            continue;
        model.remove(viewerZoneMember);
        for (const JsonTree referenced = model.take("referencedQueries"); const JsonTree &input : referenced.elements())
            inputs.push_back({std::string(input["id"].text()), query.sourceUid, query.sourceType, input.json(), true});
        query.model = model.json();
    }
    for (auto &input : inputs) {
        if (!ids.contains(fromUtf8(input.refId))) {
            ids.insert(fromUtf8(input.refId));
            exported.queries.push_back(std::move(input));
        }
    }
}

void appendTransformationIds(const std::vector<JsonValue> &steps, const PanelPlan &plan, QStringList &ids)
{
    for (const BorrowedResult &borrowed : plan.borrowed)
        appendTransformationIds(borrowed.transformations, borrowed.plan, ids);
    for (const JsonValue &step : steps) {
        if (!step["disabled"].boolean())
            ids.append(step["id"].text());
    }
}

} // namespace

const PanelPlan &exportedPlanOf(const PanelPlan &plan)
{
    const bool showsOtherPanel = plan.order.size() == 1 && plan.borrowed.size() == 1 && plan.borrowed.front().earlierBy == Millis(0);
    return showsOtherPanel ? exportedPlanOf(plan.borrowed.front().plan) : plan;
}

PanelView exportQueries(const QueryExport &input, const PanelPlan &plan)
{
    PanelView view;
    view.type = input.panel.type;
    view.title = input.context.replaced(input.panel.title);
    const PanelPlan &own = exportedPlanOf(plan);
    view::ExportedQueries &exported = view.exported.emplace();
    exported.range = {epochMillisOf(own.time.range.from), epochMillisOf(own.time.range.to)};
    for (const std::string &refId : own.order) {
        if (const DataQuery *query = ownQueryOf(own, refId))
            exported.queries.push_back({refId, query->datasourceUid, query->datasourceType, query->model, query->hidden});
    }
    restoreOwnModels(exported);
    const auto warn = [&](UserText text) { view.notices.push_back({"warning", std::move(text)}); };
    for (const auto &[refId, error] : own.errors)
        warn(withLabel(refId, error.detail));
    for (const BorrowedResult &borrowed : own.borrowed)
        warn(borrowed.earlierBy > Millis(0)
                 ? userText("queryExport.comparison", u"The time comparison is left out."_s)
                 : userText("queryExport.otherPanel", u"Query %1 is left out, because it uses the results of another panel."_s,
                            borrowed.refId));
    QStringList steps;
    appendTransformationIds(input.panel.transformations, plan, steps);
    if (!steps.isEmpty())
        warn(userText("queryExport.transformations",
                      u"These transformations are left out, so the values can differ from the panel's: %1."_s, steps.join(u", "_s)));
    return view;
}

bool dependsOnVariable(const QueryExport &input, const PanelPlan &plan, const std::string &name)
{
    Scope changed(input.context.scope);
    changed.set(name, ScopeValue::single("-1"));
    const auto modelOf = [](const PlannedQuery &each) { return each.query.model; };
    return !std::ranges::equal(plan.queries, input.plan(changed).queries, {}, modelOf, modelOf);
}

void noteFixedTimes(const QueryExport &input, const PanelPlan &plan, std::vector<Notice> &notices)
{
    if (dependsOnVariable(input, plan, "__from") || dependsOnVariable(input, plan, "__to"))
        notices.push_back(
            {"warning", userText("ruleProposal.fixedTimes",
                                 u"$__from and $__to are now fixed times. Replace them with a time macro of the data source."_s)});
}

PanelView exportForExplore(const QueryExport &input)
{
    Scope scope(input.context.scope);
    const bool hasOwnRange = !input.panel.timeFrom.empty() || !input.panel.timeShift.empty() || !input.plan(scope).time.info.isEmpty();
    if (!hasOwnRange) { // Explore replaces these with its range, but in a panel they are always the dashboard's
        for (const char *name : {"__from", "__to"})
            scope.set(name, std::shared_ptr<const ScopeValue>());
    }
    const PanelPlan plan = input.plan(scope);
    PanelView view = exportQueries(input, plan);
    if (hasOwnRange)
        noteFixedTimes(input, plan, view.notices);
    view.exported->hasOwnRange = hasOwnRange;
    view.exported->minInterval = interpolate(input.panel.minInterval, scope);
    view.exported->maxDataPoints = input.panel.maxDataPoints;
    return view;
}

} // namespace mdash
