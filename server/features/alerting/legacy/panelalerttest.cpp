#include "features/alerting/legacy/panelalerttest.h"

#include "api/codec/bodyreader.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/usertextjson.h"
#include "base/utf8.h"
#include "features/alerting/evaluation/preparedrule.h"
#include "features/alerting/legacy/panelalert.h"
#include "features/datasources/queries/expressions/classicconditions.h"
#include "features/datasources/queries/postingqueries.h"
#include "features/datasources/queries/resultmemory.h"
#include "features/datasources/queries/tokenforwarding.h"
#include "model/failurereason.h"
#include "panels/upgrade/upgrade.h"

#include <QElapsedTimer>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct PanelAlertResult
{
    Maybe isFiring; // empty if there is no data
    std::string steps; // "[true AND false]"
    std::string matches = "[]"; // as ValueSet::customJson
};

Maybe classicOutcomeOf(const ValueSet &set)
{
    const Number *number = set.values.empty() ? nullptr : std::get_if<Number>(&set.values.front());
    return number ? number->value : std::nullopt;
}

Result<PanelAlertResult> evaluatePanelAlert(const AlertRule &rule, const QueryResults &results)
{
    const MemoryBudget budget = budgetAfter(results, MemoryBudget::Owner::Request);
    std::map<std::string, ValueSet> inputs;
    for (const auto &[refId, result] : results) {
        auto values = TRY(result.error ? Result<ValueSet>(tl::unexpected(*result.error)) : valuesOf(result.frames, refId, budget));
        inputs.emplace(refId, std::move(values));
    }
    const JsonDocument model = TRY(JsonDocument::parse(rule.data.back().model));
    const auto all = TRY(readClassicConditions(model.root()));
    std::string steps;
    for (const ClassicConditions::Condition &each : all.conditions) {
        inputs.try_emplace(each.refId);
        const char *isFiring = classicOutcomeOf(evaluateClassic({{each}}, inputs)) > 0 ? "true" : "false";
        if (steps.empty())
            steps = isFiring;
        else
            steps.insert(0, 1, '[')
                .append(each.joinedBy == ClassicConditions::Operator::And ? " AND " : " OR ")
                .append(isFiring)
                .append("]");
    }
    const ValueSet whole = evaluateClassic(all, inputs);
    return PanelAlertResult{classicOutcomeOf(whole), steps, whole.customJson};
}

/// The state that a new alert would have after this evaluation.
std::string_view stateAfterTest(const AlertRule &rule, const Result<PanelAlertResult> &result)
{
    const std::string_view fires = rule.pendingFor > Millis(0) ? "pending" : "alerting";
    const auto reaction = [&]<class State>(State state) -> std::string_view {
        return state == State::Alerting ? fires : state == State::Ok ? "ok" : state == State::KeepLast ? "unknown" : "no_data";
    };
    if (!result)
        return reaction(rule.execErrState);
    return !result->isFiring ? reaction(rule.noDataState) : result->isFiring > 0 ? fires : "ok";
}

void writeTestMatches(JsonWriter &json, const std::string &matches)
{
    const auto list = JsonDocument::parse(matches);
    json.key("matches").beginArray();
    for (const JsonValue &each : list ? list->root().elements() : std::vector<JsonValue>()) {
        bool isNumber = false;
        const double value = each["value"].text().toDouble(&isNumber);
        std::string labels;
        for (const auto &[name, text] : each["labels"].members())
            labels.append(labels.empty() ? "" : ", ").append(name).append("=").append(text.string());
        json.beginObject()
            .member("metric", labels.empty() ? each["metric"].string() : std::string_view(labels))
            .member("value", isNumber ? value : notANumber);
        json.rawMember("tags", each["labels"].json()).endObject();
    }
    json.endArray();
}

void writePanelAlertTest(JsonWriter &json, const AlertRule &rule, const QueryResults &results, qint64 tookMs, bool isServerAdmin)
{
    const auto evaluated = evaluatePanelAlert(rule, results);
    const PanelAlertResult result = evaluated.value_or(PanelAlertResult());
    const bool fires = result.isFiring > 0;
    json.beginObject().member("firing", fires).member("state", stateAfterTest(rule, evaluated));
    json.member("conditionEvals", result.steps + (fires ? " = true" : " = false")).member("timeMs", std::to_string(tookMs) + "ms");
    if (!evaluated)
        writeUserText(json, "error", withFailureReason(evaluated.error(), isServerAdmin).detail);
    writeTestMatches(json, result.isFiring ? result.matches : "[]");
    json.key("logs").beginArray();
    for (const AlertQuery &query : rule.data)
        json.beginObject().member("message", "Query " + query.refId).rawMember("data", query.model).endObject();
    json.endArray().endObject();
}

} // namespace

void PanelAlertTest::declare(Router &router)
{
    router.add(routeForQueries("/api/alerts/test", Access::to("datasources:query"), 16_MiB, handler(this, &PanelAlertTest::run)));
}

Result<AlertRule> PanelAlertTest::ruleOf(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    const JsonValue dashboard = body.requiredObject("dashboard");
    const qint64 panelId = body.requiredId("panelId");
    TRY(body.done());
    const auto model = TRY(upgradeDashboard(dashboard.json()));
    const auto sources = TRY(m_sources.list(caller.orgId));
    for (const PanelModel *panel : panelsWithAlerts(*model)) {
        if (panel->id != panelId)
            continue;
        AlertRule rule = ruleOfPanelAlert(*panel, sources);
        rule.orgId = caller.orgId;
        if (rule.annotations.contains(panelAlertProblem))
            return fail(ErrorCode::Unprocessable,
                        userText("alerts.invalid", u"invalid alert: %1"_s, rule.annotations.at(panelAlertProblem)));
        return rule;
    }
    return fail(ErrorCode::InvalidInput,
                withLabel(u"panelId"_s, userText("legacyAlerts.panelNotFound", u"the dashboard has no panel %1 with an alert"_s, panelId)));
}

Reply PanelAlertTest::run(const Request &request, const Principal &caller)
{
    const auto rule = TRY(ruleOf(request, caller));
    const PreparedRule prepared(rule);
    const auto now = m_clock.now().time_since_epoch();
    std::vector<DataQuery> queries;
    for (const PreparedRule::Query &each : prepared.queries) {
        queries.emplace_back(queryAt(each.query, TimePoint(now))).isUnwanted = request.isUnwanted;
    }
    QElapsedTimer timer;
    timer.start();
    return thenOn(m_executor, m_queries.run(caller.orgId, std::move(queries), forwardedSessionOf(caller)),
                  [tested = rule, timer, isServerAdmin = caller.isServerAdmin](const QueryResults &results) {
                      return Result<Response>(Response::json(
                          jsonBody([&](JsonWriter &json) { writePanelAlertTest(json, tested, results, timer.elapsed(), isServerAdmin); })));
                  });
}

} // namespace mdash
