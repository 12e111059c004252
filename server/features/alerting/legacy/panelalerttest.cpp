#include "features/alerting/legacy/panelalerttest.h"

#include "api/bodyreader.h"
#include "base/utf8.h"
#include "features/alerting/evaluation/preparedrule.h"
#include "features/alerting/legacy/panelalert.h"
#include "features/queries/expressions/classicconditions.h"
#include "features/queries/resultmemory.h"
#include "model/failurereason.h"
#include "panels/upgrade/upgrade.h"

#include <QElapsedTimer>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct PanelVerdict
{
    Maybe holds; // none without data
    std::string steps; // "[true AND false]"
    std::string matches = "[]"; // as ValueSet::customJson
};

Maybe classicOutcomeOf(const ValueSet &set)
{
    const Number *number = set.values.empty() ? nullptr : std::get_if<Number>(&set.values.front());
    return number ? number->value : std::nullopt;
}

Result<PanelVerdict> judgePanelAlert(const AlertRule &rule, const QueryResults &results)
{
    const MemoryBudget budget = budgetAfter(results, MemoryBudget::Owner::Request);
    std::map<std::string, ValueSet> inputs;
    for (const auto &[refId, result] : results) {
        auto values = result.error ? Result<ValueSet>(tl::unexpected(*result.error)) : valuesOf(result.frames, refId, budget);
        if (!values)
            return tl::unexpected(values.error());
        inputs.emplace(refId, *std::move(values));
    }
    const auto all =
        JsonDocument::parse(rule.data.back().model).and_then([](const JsonDocument &model) { return readClassicConditions(model.root()); });
    if (!all)
        return tl::unexpected(all.error());
    std::string steps;
    for (const ClassicConditions::Condition &each : all->conditions) {
        inputs.try_emplace(each.refId);
        const char *holds = classicOutcomeOf(evaluateClassic({{each}}, inputs)) > 0 ? "true" : "false";
        if (steps.empty())
            steps = holds;
        else
            steps.insert(0, 1, '[').append(each.joinedBy == ClassicConditions::Operator::And ? " AND " : " OR ").append(holds).append("]");
    }
    const ValueSet whole = evaluateClassic(*all, inputs);
    return PanelVerdict{classicOutcomeOf(whole), steps, whole.customJson};
}

/// The state that a new alert would have after this evaluation.
std::string_view stateAfterTest(const AlertRule &rule, const Result<PanelVerdict> &verdict)
{
    const std::string_view fires = rule.pendingFor > Millis(0) ? "pending" : "alerting";
    const auto reaction = [&]<class State>(State state) -> std::string_view {
        return state == State::Alerting ? fires : state == State::Ok ? "ok" : state == State::KeepLast ? "unknown" : "no_data";
    };
    if (!verdict)
        return reaction(rule.execErrState);
    return !verdict->holds ? reaction(rule.noDataState) : verdict->holds > 0 ? fires : "ok";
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
    const auto judged = judgePanelAlert(rule, results);
    const PanelVerdict verdict = judged.value_or(PanelVerdict());
    const bool fires = verdict.holds > 0;
    json.beginObject().member("firing", fires).member("state", stateAfterTest(rule, judged));
    json.member("conditionEvals", verdict.steps + (fires ? " = true" : " = false")).member("timeMs", std::to_string(tookMs) + "ms");
    if (!judged)
        json.member("error", withFailureReason(judged.error(), isServerAdmin).detail);
    writeTestMatches(json, verdict.holds ? verdict.matches : "[]");
    json.key("logs").beginArray();
    for (const AlertQuery &query : rule.data)
        json.beginObject().member("message", "Query " + query.refId).rawMember("data", query.model).endObject();
    json.endArray().endObject();
}

} // namespace

void PanelAlertTest::declare(Router &router)
{
    router.add({Method::Post, "/api/alerts/test", Access::to("datasources:query"), 16_MiB, handler(this, &PanelAlertTest::run)});
}

Result<AlertRule> PanelAlertTest::ruleOf(const Request &request, const Principal &caller)
{
    const auto document = request.json();
    if (!document)
        return tl::unexpected(document.error());
    BodyReader body(document->root());
    const JsonValue dashboard = body.requiredObject("dashboard");
    const qint64 panelId = body.requiredId("panelId");
    const auto model = body.done().and_then([&] { return upgradeDashboard(dashboard.json()); });
    const auto sources = m_sources.list(caller.orgId);
    if (!model || !sources)
        return tl::unexpected(model ? sources.error() : model.error());
    for (const PanelModel *panel : panelsWithAlerts(**model)) {
        if (panel->id != panelId)
            continue;
        AlertRule rule = ruleOfPanelAlert(*panel, *sources);
        rule.orgId = caller.orgId;
        if (rule.annotations.contains(panelAlertProblem))
            return fail(ErrorCode::Unprocessable, u"invalid alert: "_s + fromUtf8(rule.annotations.at(panelAlertProblem)));
        return rule;
    }
    return fail(ErrorCode::InvalidInput, u"panelId: the dashboard has no panel %1 with an alert"_s.arg(panelId));
}

Reply PanelAlertTest::run(const Request &request, const Principal &caller)
{
    const auto rule = ruleOf(request, caller);
    if (!rule)
        return Result<Response>(tl::unexpected(rule.error()));
    const PreparedRule prepared(*rule);
    const auto now = m_clock.now().time_since_epoch();
    std::vector<DataQuery> queries;
    for (const PreparedRule::Query &each : prepared.queries) {
        queries.emplace_back(askedAt(each.query, now.count())).isUnwanted = request.isUnwanted;
    }
    QElapsedTimer timer;
    timer.start();
    return thenOn(m_executor, m_queries.run(caller.orgId, std::move(queries)),
                  [tested = *rule, timer, isServerAdmin = caller.isServerAdmin](const QueryResults &results) {
                      return Result<Response>(Response::json(
                          jsonBody([&](JsonWriter &json) { writePanelAlertTest(json, tested, results, timer.elapsed(), isServerAdmin); })));
                  });
}

} // namespace mdash
