#include "features/views/panels/timecomparison.h"

#include "base/duration.h"
#include "base/utf8.h"
#include "frames/comparisonframes.h"
#include "panels/variables/interpolate.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::string_view previousPeriod = "__previousPeriod", noPeriod = "__noPeriod";

/// 0 if @p period is invalid.
Millis comparisonShift(const std::string &period, const TimeRange &range)
{
    // Rounded, because a range such as "yesterday" is one millisecond short of a day.
    const Millis shift = period == previousPeriod ? Millis(std::chrono::ceil<std::chrono::seconds>(range.length()))
                                                  : parseDuration(period).value_or(Millis(0));
    return shift <= range.from.time_since_epoch() ? shift : Millis(0);
}

void moveToEarlierPeriod(PanelPlan &plan, Millis shift)
{
    const auto moveBack = [shift](DataQuery &query) { query.range = {query.range.from - shift, query.range.to - shift}; };
    for (PlannedQuery &planned : plan.queries) {
        moveBack(planned.query);
        if (std::string &model = planned.query.model; model.find(R"("exemplar":)") != std::string::npos)
            model = withTopLevelMembers(model, {{"exemplar", "false"}}).value_or(model);
    }
    std::ranges::for_each(plan.expressions, moveBack);
    for (BorrowedResult &borrowed : plan.borrowed)
        moveToEarlierPeriod(borrowed.plan, shift);
}

/// A query with `timeRangeCompare: false` is repeated only if an expression may need it.
void hideUncomparedQueries(PanelPlan &plan, const PanelModel &panel)
{
    for (const Target &target : panel.targets) {
        if (target.model["timeRangeCompare"].boolean(true))
            continue;
        plan.hidden.push_back(target.refId);
        if (plan.expressions.empty() && plan.borrowed.empty())
            std::erase_if(plan.queries, [&target](const PlannedQuery &planned) { return planned.query.refId == target.refId; });
    }
}

void borrowEarlierPeriod(PanelPlan &plan, PanelPlan earlier, Millis shift)
{
    std::set<std::string> taken(plan.order.begin(), plan.order.end());
    for (const PlannedQuery &planned : plan.queries)
        taken.insert(planned.query.refId);
    const auto unused = [&taken](std::string refId) {
        while (!taken.insert(refId).second)
            refId += comparisonRefIdSuffix;
        return refId;
    };
    BorrowedResult result{plan.order.emplace_back(unused("timeCompare")), std::move(earlier), {}, {}, shift};
    for (const PlannedQuery &planned : result.plan.queries)
        plan.queries.emplace_back(planned).query.refId = result.askedAs.emplace_back(unused(planned.query.refId));
    plan.borrowed.push_back(std::move(result));
}

UserText withComparisonInfo(const UserText &info, const std::string &period)
{
    UserText compared = period == previousPeriod ? userText("timeRange.comparedWithPrevious", u"compared with the previous period"_s)
                                                 : userText("timeRange.comparedWith", u"compared with %1 earlier"_s, period);
    return info.isEmpty() ? compared : userText("timeRange.rangeCompared", u"%1, %2"_s, info, compared);
}

} // namespace

void addTimeComparison(PanelPlan &plan, const PlanInput &input)
{
    const bool isSupported = input.panel.type == "timeseries", isChosen = isSupported && !input.compareWith.empty();
    const std::string period(trimmed(isChosen ? input.compareWith : interpolate(input.panel.timeCompare, input.scope)));
    if (period.empty() || period == noPeriod)
        return;
    if (!isSupported) {
        plan.notices.push_back(
            userText("panels.timeCompareUnsupported", u"Time comparison (timeCompare) works only in time series panels."_s));
        return;
    }
    const Millis shift = comparisonShift(period, plan.time.range);
    if (shift <= Millis(0)) {
        plan.notices.push_back(userText("panels.invalidTimeCompare",
                                        u"The time comparison \"%1\" is ignored: expected a value such as 1d, 1w or __previousPeriod."_s,
                                        fromUtf8(period).left(100)));
        return;
    }
    PanelPlan earlier = plan;
    hideUncomparedQueries(earlier, input.panel);
    if (earlier.queries.empty())
        return;
    moveToEarlierPeriod(earlier, shift);
    borrowEarlierPeriod(plan, std::move(earlier), shift);
    if (isChosen || !input.panel.hideTimeOverride)
        plan.time.info = withComparisonInfo(plan.time.info, period);
}

} // namespace mdash
