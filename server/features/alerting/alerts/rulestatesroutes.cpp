#include "features/alerting/alerts/rulestatesroutes.h"

#include "base/regexbudget.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "features/alerting/alerts/rulestatesjson.h"
#include "platform/http/largebody.h"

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
void addTotalsOfRules(std::map<std::string, qint64> &totals, const Statuses &statuses)
{
    for (const AlertRuleStatus &each : statuses) {
        ++totals[std::string(stateOf(each))];
        if (const std::string health = healthOf(each); health != "ok")
            ++totals[health];
    }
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
    router.add(inBulk({Method::Get, base + "/rules", Access::to("alert.rules:read"), 1_KiB, handler(this, &RuleStatesRoutes::rules)}),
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
    std::size_t skipped = limitOf(request, {"group_next_token"}), maxGroups = limitOf(request, {"group_limit"});
    skipped = skipped == std::numeric_limits<std::size_t>::max() ? 0 : skipped;
    std::size_t rulesLeft = limitOf(request, {"rule_limit", "limit_rules"}), groups = 0;
    std::map<std::string, qint64> totals;
    RegexBudget watch;
    LargeBody body;
    JsonWriter json(body.text);
    json.beginObject().member("status", "success").key("data").beginObject().key("groups").beginArray();
    const auto hasNextPage = [&] { return groups > skipped && groups - skipped > maxGroups; };
    const auto write = [&](Statuses statuses) {
        std::erase_if(statuses, [&](const AlertRuleStatus &each) { return !filter->matches(each); });
        addTotalsOfRules(totals, statuses);
        statuses.resize(std::min(statuses.size(), rulesLeft));
        rulesLeft -= statuses.size();
        for (auto first = statuses.cbegin(); first != statuses.cend(); ++groups) {
            const auto end = std::find_if(first, statuses.cend(), [&](const AlertRuleStatus &each) {
                return each.rule.folderUid != first->rule.folderUid || each.rule.group != first->rule.group;
            });
            if (groups >= skipped && groups - skipped < maxGroups)
                writeStateGroup(json, first, end, format);
            first = end;
        }
        body.compact();
    };
    TRY(m_states.forEachPage(caller, filter->stored(), write, hasNextPage));
    json.endArray();
    if (maxGroups == std::numeric_limits<std::size_t>::max()) // as in Grafana, a page has no totals
        writeTotals(json.key("totals"), totals);
    if (hasNextPage())
        json.member("groupNextToken", std::to_string(skipped + maxGroups));
    json.endObject().endObject();
    return watch.result().map([&] { return body.takeResponse(); });
}

Result<Response> RuleStatesRoutes::alerts(const Request &request, const Principal &caller)
{
    const RuleStatesFormat format{request.queryBoolean("includeInternalLabels")};
    LargeBody body;
    JsonWriter json(body.text);
    json.beginObject().member("status", "success").key("data").beginObject().key("alerts").beginArray();
    TRY(m_states.forEachPage(caller, {}, [&](const Statuses &statuses) {
        for (const AlertRuleStatus &each : statuses)
            writeAlertsOf(json, each, format);
        body.compact();
    }));
    json.endArray().endObject().endObject();
    return body.takeResponse();
}

} // namespace mdash
