#include "features/alerting/alerts/rulestatesroutes.h"

#include "base/regexbudget.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "features/alerting/alerts/rulestatesjson.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::size_t limitOf(const Request &request, std::initializer_list<std::string_view> names)
{
    for (const std::string_view name : names) {
        if (const qint64 limit = request.queryInteger(name, -1); limit >= 0)
            return static_cast<std::size_t>(limit);
    }
    return std::numeric_limits<std::size_t>::max();
}

/// Adds the fields that Prometheus clients read.
Error asPrometheusError(Error error)
{
    error.extra = R"("status":"error","errorType":"bad_data","error":)";
    JsonWriter(error.extra).value(error.detail);
    return error;
}

using Statuses = std::vector<AlertRuleStatus>;

/// Counts rules by state, and those that are unhealthy or not evaluated yet also by health.
std::map<std::string, qint64> totalsOfRules(const Statuses &statuses)
{
    std::map<std::string, qint64> totals;
    for (const AlertRuleStatus &each : statuses) {
        ++totals[std::string(stateOf(each))];
        if (const std::string health = healthOf(each); health != "ok")
            ++totals[health];
    }
    return totals;
}

/// Writes one group, whose rules are adjacent in the list.
void writeStateGroup(JsonWriter &json, Statuses::const_iterator first, Statuses::const_iterator end, const RuleStatesFormat &format)
{
    TimePoint lastEvaluation{};
    std::map<std::string, qint64> totals;
    json.beginObject()
        .member("name", first->rule.group)
        .member("file", first->rule.folderName())
        .member("folderUid", first->rule.folderUid);
    json.key("rules").beginArray();
    for (auto each = first; each != end; ++each) {
        writeRuleState(json, *each, format);
        countStates(totals, *each);
        lastEvaluation = std::max(lastEvaluation, each->lastEvaluation);
    }
    json.endArray()
        .member("interval", static_cast<qint64>(first->rule.interval.count()))
        .member("lastEvaluation", formatTimestamp(lastEvaluation));
    json.member("evaluationTime", 0).key("totals");
    writeTotals(json, totals);
    json.endObject();
}

} // namespace

void RuleStatesRoutes::declare(Router &router)
{
    const std::string base = "/api/prometheus/grafana/api/v1";
    router.add({Method::Get, base + "/rules", Access::to("alert.rules:read"), 1_KiB, handler(this, &RuleStatesRoutes::rules)},
               OnCopy::AlertStates);
    router.add({Method::Get, base + "/alerts", Access::to("alert.instances:read"), 1_KiB, handler(this, &RuleStatesRoutes::alerts)},
               OnCopy::AlertStates);
}

Result<Response> RuleStatesRoutes::rules(const Request &request, const Principal &caller)
{
    const auto filter = RuleStatesFilter::read(request);
    if (!filter)
        return tl::unexpected(asPrometheusError(filter.error()));
    const RuleStatesFormat format{request.queryBoolean("includeInternalLabels"), limitOf(request, {"limit_alerts"}), *filter};
    std::size_t skipped = limitOf(request, {"group_next_token"}), groupsLeft = limitOf(request, {"group_limit"});
    skipped = skipped == std::numeric_limits<std::size_t>::max() ? 0 : skipped;
    Statuses statuses = TRY(m_states.rules(caller, filter->stored()));
    RegexBudget watch;
    std::erase_if(statuses, [&](const AlertRuleStatus &each) { return !filter->matches(each); });
    const auto totals = totalsOfRules(statuses);
    statuses.resize(std::min(statuses.size(), limitOf(request, {"rule_limit", "limit_rules"})));
    Response response = Response::json(jsonBody([&](JsonWriter &json) {
        std::size_t number = 0;
        bool isCut = false;
        json.beginObject().member("status", "success").key("data").beginObject().key("groups").beginArray();
        for (auto first = statuses.cbegin(); first != statuses.cend();) {
            const auto end = std::find_if(first, statuses.cend(), [&](const AlertRuleStatus &each) {
                return each.rule.folderUid != first->rule.folderUid || each.rule.group != first->rule.group;
            });
            if (number++ >= skipped) {
                isCut = groupsLeft == 0;
                if (isCut)
                    break;
                --groupsLeft;
                writeStateGroup(json, first, end, format);
            }
            first = end;
        }
        json.endArray().key("totals");
        writeTotals(json, totals);
        if (isCut)
            json.member("groupNextToken", std::to_string(number - 1));
        json.endObject().endObject();
    }));
    return watch.result().map([&] { return std::move(response); });
}

Result<Response> RuleStatesRoutes::alerts(const Request &request, const Principal &caller)
{
    const RuleStatesFormat format{request.queryBoolean("includeInternalLabels")};
    return m_states.rules(caller, {}).map([&](const Statuses &statuses) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("status", "success").key("data").beginObject().key("alerts").beginArray();
            for (const AlertRuleStatus &each : statuses)
                writeAlertsOf(json, each, format);
            json.endArray().endObject().endObject();
        }));
    });
}

} // namespace mdash
