#include "features/views/panels/queryexport.h"

#include "base/commontexts.h"
#include "base/epochtime.h"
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

PanelView exportForExplore(const QueryExport &input)
{
    Scope scope(input.context.scope);
    for (const char *name : {"__from", "__to"}) // Explore replaces them with its own range
        scope.set(name, std::shared_ptr<const ScopeValue>());
    const PanelPlan plan = input.plan(scope);
    PanelView view = exportQueries(input, plan);
    view.exported->hasOwnRange = !input.panel.timeFrom.empty() || !input.panel.timeShift.empty() || !plan.time.info.isEmpty();
    view.exported->minInterval = interpolate(input.panel.minInterval, scope);
    view.exported->maxDataPoints = input.panel.maxDataPoints;
    return view;
}

} // namespace mdash
