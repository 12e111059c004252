#include "features/alerting/legacy/legacyalertsroutes.h"

#include "api/alerting/alertrules.h"
#include "api/codec/describedjson.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "features/alerting/rules/rulerows.h"
#include "features/dashboards/content/slug.h"
#include "frames/alertvalues.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void keepRequestedLegacyAlerts(std::vector<LegacyAlert> &alerts, const Request &request)
{
    const auto all = [&](std::string_view name) {
        QStringList values = request.queryAll(name);
        values.removeAll(QString());
        return values;
    };
    const QStringList dashboards = all("dashboardId"), folders = all("folderId"), panels = all("panelId");
    const QStringList states = all("state"), tags = all("dashboardTag");
    const QString inName = all("query").value(0), inDashboard = all("dashboardQuery").value(0);
    const auto isOneOf = [](const QStringList &ids, qint64 id) { return ids.isEmpty() || ids.contains(QString::number(id)); };
    std::erase_if(alerts, [&](const LegacyAlert &each) {
        const auto isIn = [&](const QString &state) {
            return state.toLower() == "all"_L1 || (state.startsWith("not_"_L1) ? state.mid(4) != each.state : state == each.state);
        };
        const auto hasTag = [&](const QString &tag) { return each.dashboard.tags.contains(tag); };
        const bool isRequested = isOneOf(dashboards, each.dashboard.id.value) && isOneOf(folders, each.folderId.value) &&
                                 isOneOf(panels, each.status.rule.panelId) && (states.isEmpty() || std::ranges::any_of(states, isIn)) &&
                                 std::ranges::all_of(tags, hasTag) && each.name.contains(inName, Qt::CaseInsensitive) &&
                                 each.dashboard.title.contains(inDashboard, Qt::CaseInsensitive);
        return !isRequested;
    });
    if (const qint64 limit = request.queryInteger("limit", 0); limit > 0 && limit < std::ssize(alerts))
        alerts.erase(alerts.begin() + limit, alerts.end());
}

void writeLegacyState(JsonWriter &json, const LegacyAlert &alert)
{
    json.member("id", alert.status.rule.id).member("dashboardId", alert.dashboard.id.value);
    json.member("panelId", alert.status.rule.panelId).member("state", alert.state).member("newStateDate", formatTimestamp(alert.since));
}

void writeLegacyAlert(JsonWriter &json, const LegacyAlert &alert, const QString &subUrl)
{
    const QString problem = problemOfPanelAlert(alert.status.rule);
    writeLegacyState(json, alert);
    json.member("name", alert.name).member("ruleUid", alert.status.rule.uid).member("dashboardUid", alert.dashboard.uid);
    json.member("dashboardSlug", alert.dashboard.slug).member("url", dashboardUrl(subUrl, alert.dashboard.uid, alert.dashboard.title));
    json.member("executionError", problem.isEmpty() ? alert.status.state.lastError : problem.toStdString());
    json.member("evalDate", formatTimestamp(alert.status.lastEvaluation)).key("evalData").beginObject();
    if (alert.status.state.health == "nodata")
        json.member("noData", true);
    json.key("evalMatches").beginArray();
    auto values = readAlertValues(alert.values);
    if (const std::string &condition = alert.status.rule.condition; values.contains(condition + '0')) // of classic conditions
        std::erase_if(values, [&](const auto &each) { return each.first == condition || !each.first.starts_with(condition); });
    for (const auto &[name, value] : values)
        json.beginObject().member("metric", name).member("value", value).endObject();
    json.endArray().endObject();
}

/// For a single alert, Grafana's OpenAPI document has capitalised field names and its manual has lower-case ones. Clients use both.
Result<Response> inBothCases(const std::string &object)
{
    return JsonDocument::parse(object).map([&](const JsonDocument &document) {
        std::vector<std::pair<std::string, std::string>> capital;
        for (const JsonMember &each : document.root().members())
            capital.emplace_back(static_cast<char>(std::toupper(each.key.front())) + std::string(each.key.substr(1)), each.value.json());
        return Response::json(withMembersOfObject(object, capital));
    });
}

Result<bool> requestsPause(const Request &request)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    const bool isPaused = body.boolean("paused");
    return body.done().map([&] { return isPaused; });
}

Response legacyAlertsResponse(const std::vector<LegacyAlert> &alerts, const std::function<void(JsonWriter &, const LegacyAlert &)> &write)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginArray();
        for (const LegacyAlert &each : alerts) {
            write(json.beginObject(), each);
            json.endObject();
        }
        json.endArray();
    }));
}

} // namespace

void LegacyAlertsRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.rules:read"), write = Access::to("alert.rules:write");
    router.add({Method::Get, "/api/alerts", read, 1_KiB, handler(this, &LegacyAlertsRoutes::list)}, OnCopy::AlertStates);
    router.add({Method::Get, "/api/alerts/states-for-dashboard", read, 1_KiB, handler(this, &LegacyAlertsRoutes::states)},
               OnCopy::AlertStates);
    router.add({Method::Get, "/api/alerts/:alertId", read, 1_KiB, handler(this, &LegacyAlertsRoutes::get)}, OnCopy::AlertStates);
    router.add({Method::Post, "/api/alerts/:alertId/pause", write, Effect::command("alert-rule", "alertId"), 1_KiB,
                handler(this, &LegacyAlertsRoutes::pause)});
    router.add({Method::Post, "/api/admin/pause-all-alerts", Access::serverAdmin(), Effect::command("alerting"), 1_KiB,
                handler(this, &LegacyAlertsRoutes::pauseAll)});
    router.add({Method::Post, "/api/alerting/legacy/import", write,
                Effect::writes({"alerting"})
                    .worded(userText("auditAction.importedAlertRulesRouting", u"{actor} imported alert rules or their routing"_s)),
                1_KiB, handler(this, &LegacyAlertsRoutes::release)});
}

Result<Response> LegacyAlertsRoutes::list(const Request &request, const Principal &caller)
{
    const DashboardId only{request.queryAll("dashboardId").size() == 1 ? request.queryInteger("dashboardId", 0) : 0};
    return m_alerts.list(caller, only).map([&](std::vector<LegacyAlert> alerts) {
        keepRequestedLegacyAlerts(alerts, request);
        return legacyAlertsResponse(alerts, [&](JsonWriter &json, const LegacyAlert &each) { writeLegacyAlert(json, each, m_subUrl); });
    });
}

Result<Response> LegacyAlertsRoutes::states(const Request &request, const Principal &caller)
{
    const qint64 id = request.queryInteger("dashboardId", 0);
    if (id <= 0)
        return fail(ErrorCode::InvalidInput, u"Missing query parameter dashboardId"_s);
    return m_alerts.list(caller, DashboardId{id}).map([](const std::vector<LegacyAlert> &alerts) {
        return legacyAlertsResponse(alerts, writeLegacyState);
    });
}

Result<Response> LegacyAlertsRoutes::get(const Request &request, const Principal &caller)
{
    const qint64 id = TRY(request.idParam("alertId"));
    const auto alert = TRY(m_alerts.find(caller, id));
    const AlertRule &rule = alert.status.rule;
    const std::string text = TRY(m_alerts.blockOf(rule));
    const auto block = TRY(JsonDocument::parse(text));
    return inBothCases(jsonBody([&](JsonWriter &json) {
        constexpr Millis maxDuration = std::chrono::duration_cast<Millis>(std::chrono::nanoseconds::max());
        writeLegacyAlert(json.beginObject(), alert, m_subUrl);
        json.member("version", rule.version).member("orgId", rule.orgId.value).member("message", block.root()["message"].string());
        json.member("frequency", static_cast<qint64>(rule.interval.count()));
        json.member("for", static_cast<qint64>(std::chrono::nanoseconds(std::min(rule.pendingFor, maxDuration)).count()));
        json.member("handler", 1).member("severity", "").member("silenced", false).rawMember("settings", block.root().json());
        json.member("created", formatTimestamp(alert.dashboard.createdAt)).member("updated", formatTimestamp(rule.updatedAt)).endObject();
    }));
}

Result<Response> LegacyAlertsRoutes::pause(const Request &request, const Principal &caller)
{
    const auto isPaused = TRY(requestsPause(request));
    const qint64 id = TRY(request.idParam("alertId"));
    const auto alert = TRY(m_alerts.find(caller, id));
    const AlertRule &rule = alert.status.rule;
    const bool isSame = rule.isPaused == isPaused;
    const QString state = isPaused ? u"paused"_s : isSame ? alert.state : u"unknown"_s;
    const std::string message = std::string(isSame ? "Alert is already " : "Alert ") + (isPaused ? "paused" : "un-paused");
    return m_alerts.pause(caller, rule, isPaused).map([&] {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("alertId", rule.id).member("state", state).member("message", message).endObject();
        }));
    });
}

Result<Response> LegacyAlertsRoutes::pauseAll(const Request &request, const Principal &caller)
{
    const auto isPaused = TRY(requestsPause(request));
    return m_alerts.pauseAll(caller, isPaused).map([&](qint64 changed) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("state", isPaused ? "paused" : "pending").member("alertsAffected", changed);
            json.member("message", isPaused ? "alerts paused" : "alerts un-paused").endObject();
        }));
    });
}

Result<Response> LegacyAlertsRoutes::release(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    const QString uid = body.text("dashboardUid");
    TRY(body.done());
    return m_alerts.release(caller, uid).map([](const QStringList &uids) { return Response::json(jsonOf(LegacyImportOutcome{uids})); });
}

} // namespace mdash
