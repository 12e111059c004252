#include "features/alerting/backtest/previewroutes.h"
#include "features/alerting/evaluation/replicaoutcome.h"

#include "api/alerting/alertbacktest.h"
#include "api/codec/describedjson.h"
#include "api/framejson.h"
#include "base/regexbudget.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/evaluation/alertstateupdate.h"
#include "features/alerting/history/alerthistoryfeature.h"
#include "features/alerting/routing/notificationcheck.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/rules/alertrulecheck.h"
#include "features/alerting/rules/metriccheck.h"
#include "features/alerting/states/storabletext.h"
#include "features/datasources/queries/postingqueries.h"
#include "features/datasources/queries/queryjson.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/resultmemory.h"
#include "features/datasources/queries/tokenforwarding.h"
#include "model/failurereason.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// Charges the preview and its JSON to @p memory.
Result<RulePreview> rulePreviewOf(const PreparedRule &rule, const AlertOutcome &outcome, const MemoryCharge &memory, bool isServerAdmin)
{
    using enum AlertOutcome::Condition;
    if (const auto &error = outcome.error) {
        const UserText text = withFailureReason(error->text, error->reason, isServerAdmin);
        return RulePreview{error->isError ? "error" : "nodata", text, {}, outcome.notices};
    }
    RulePreview preview{"ok", fromUtf8(rule.note), {}, outcome.notices};
    for (const AlertOutcome::Series &each : outcome.series) {
        preview.instances.push_back({each.labels, rule.annotationsFor(each.labels, each.values, each.replaced),
                                     each.condition == Alerting ? "Alerting"
                                     : each.condition == Normal ? "Normal"
                                                                : "NoData",
                                     writeAlertValues(each.values)});
        const PreviewedInstance &added = preview.instances.back();
        const std::size_t text = textBytesOf(added.labels) + textBytesOf(added.annotations) + added.value.size();
        TRY(memory.add(sizeOf(added.labels) + sizeOf(added.annotations) + 3 * text));
    }
    return preview;
}

PreviewedStep previewedStepOf(const std::string &refId, const Result<ValueSet> &result)
{
    constexpr qint64 maxValues = 100;
    if (!result)
        return {.refId = refId, .error = result.error().detail};
    PreviewedStep step{refId};
    for (const MathValue &each : result->values) {
        if (!std::holds_alternative<NoData>(each) && step.total++ < maxValues)
            step.values.push_back({storableLabels(labelsOf(each)), valueText(lastOf(each))});
    }
    return step;
}

/// Omits queries that no expression reads. A rule without expressions has only its instances to show.
std::vector<PreviewedStep> previewedStepsOf(const PreparedRule &rule, TimePoint now, const QueryResults &results)
{
    const auto values = rule.expressions.evaluate(results, budgetAfter(results, rule.memoryOwner), now.time_since_epoch());
    std::vector<PreviewedStep> steps;
    for (const AlertQuery &step : rule.rule.data) {
        if (const auto found = values.find(step.refId); found != values.end())
            steps.push_back(previewedStepOf(step.refId, found->second));
    }
    return steps;
}

/// `{"instances":[frame]}` with a column for each label of the series, then State and Info.
Result<std::string> previewedStates(RulePreview preview, const MemoryCharge &memory)
{
    if (preview.instances.empty())
        preview.instances.push_back({{}, {}, preview.health == "error" ? "Error" : "NoData", preview.error.toStdString()});
    std::map<std::string, std::vector<std::string>> labels;
    std::vector<std::string> states, infos;
    for (const PreviewedInstance &each : preview.instances) {
        for (const auto &[name, value] : each.labels) {
            if (name == "alertname" || name == "grafana_folder")
                continue;
            const auto [column, isNew] = labels.try_emplace(name, preview.instances.size());
            column->second[states.size()] = value;
            if (isNew)
                TRY(memory.add(preview.instances.size() * (sizeof value + 8)));
        }
        states.push_back(each.state);
        infos.push_back(each.value);
    }
    Frame frame{.name = "evaluation results"};
    for (auto &[name, values] : labels)
        frame.fields.push_back(plainField(name, Column::strings(std::move(values))));
    frame.fields.push_back(plainField("State", Column::strings(std::move(states))));
    frame.fields.push_back(plainField("Info", Column::strings(std::move(infos))));
    return jsonBody([&](JsonWriter &json) {
        writeFrame(json.beginObject().key("instances").beginArray(), frame);
        json.endArray().endObject();
    });
}

/// The alerts as they would be posted to an Alertmanager.
std::string previewedAlerts(const RulePreview &preview, TimePoint now)
{
    return jsonBody([&](JsonWriter &json) {
        json.beginArray();
        for (const PreviewedInstance &each : preview.instances) {
            json.beginObject().rawMember("labels", jsonOf(each.labels)).rawMember("annotations", jsonOf(each.annotations));
            json.member("startsAt", formatTimestamp(now))
                .member("endsAt", formatTimestamp(each.state == "Normal" ? now : TimePoint()))
                .endObject();
        }
        json.endArray();
    });
}

Result<Response> resultsResponse(const QueryResults &results, bool isServerAdmin)
{
    return chargeOutput(results).map(
        [&](const MemoryCharge &memory) { return chargedResponse(writeQueryResults(results, isServerAdmin), memory); });
}

/// Converts the rule in Grafana's newer test request, `{rule: {labels, annotations, grafana_alert}, folderUid}`, to the format of the
/// provisioning API.
std::string testedRulerRule(const JsonValue &body)
{
    const JsonValue rule = body["rule"];
    return withMembersOfObject(
        rule["grafana_alert"].json(),
        {{"labels", rule["labels"].json()}, {"annotations", rule["annotations"].json()}, {"folderUID", body["folderUid"].json()}});
}

bool findRoutePath(const NotificationRoute &route, const NotificationRoute *wanted, std::vector<qint64> &path)
{
    for (std::size_t i = 0; i < route.routes.size(); ++i) {
        path.push_back(static_cast<qint64>(i));
        if (findRoutePath(route.routes[i], wanted, path))
            return true;
        path.pop_back();
    }
    return &route == wanted;
}

/// A preview asks no replica again, so it leaves out those that have not responded.
AlertOutcome previewedOutcomeOf(const PreparedRule &rule, TimePoint now, const QueryResults &results)
{
    AlertOutcome outcome = evaluateResults(rule, now, results);
    EarlierResults unanswered;
    for (const AlertOutcome::Server &server : outcome.servers) {
        if (server.isLate)
            unanswered.leftOut.insert(server.id);
    }
    if (outcome.series.empty() && !unanswered.leftOut.empty())
        outcome.error = evaluateResults(rule, now, results, unanswered).error;
    return outcome;
}

} // namespace

void PreviewRoutes::declare(Router &router)
{
    for (const auto &each : {std::pair("/api/v1/eval", Form::Results),
                             {"/api/v1/rule/test/grafana", Form::States},
                             {"/api/alerting/preview", Form::Preview}}) {
        router.add(routeForQueries(
            each.first, Access::to("datasources:query"), 2_MiB,
            [this, form = each.second](const Request &request, const Principal &caller) { return evaluate(request, caller, form); }));
    }
    router.add({Method::Post, "/api/alerting/routes", Access::to("alert.notifications:read"), Effect::reads(), 1_MiB,
                handler(this, &PreviewRoutes::routes)});
}

Result<AlertRule> PreviewRoutes::draft(const JsonValue &json, const Principal &caller)
{
    auto rule = TRY(readProvisionedRule(json));
    rule.orgId = caller.orgId;
    for (QString *name : {&rule.title, &rule.group}) {
        if (name->isEmpty())
            *name = u"(unnamed)"_s;
    }
    if (rule.condition.empty() && !rule.data.empty())
        rule.condition = rule.data.back().refId;
    if (!rule.folderUid.isEmpty()) {
        const auto folder = TRY(m_alerting.folders.find(caller, rule.folderUid, Right::View));
        rule.folderUid = folder.uid;
        rule.folderTitle = folder.title;
        rule.folderPath = folder.path;
    }
    return checkAlertRule(rule).map([&] { return std::move(rule); });
}

Result<QFuture<QueryResults>> PreviewRoutes::withUnknownMetrics(const QFuture<QueryResults> &results, const AlertRule &rule, TimePoint now,
                                                                const Principal &caller)
{
    const auto check = std::make_shared<MetricCheck>(m_queries, caller.orgId, forwardedSessionOf(caller), MetricCheck::patienceOfUser);
    TRY(check->addRecorded(m_alerting.rulesStore));
    check->add(rule);
    const auto promise = std::make_shared<QPromise<QueryResults>>();
    promise->start();
    whenFinished(results, [check, promise, now](const QFuture<QueryResults> &done) {
        const auto all = std::make_shared<QueryResults>(takeResultOf(done));
        const auto empty = std::ranges::find_if(*all, [](const auto &each) {
            return !each.second.error && std::ranges::none_of(each.second.frames, [](const Frame &frame) { return frame.rows() > 0; });
        });
        const auto finish = [promise, all, empty](const MetricCheck::Findings &findings) {
            for (const UnknownMetric &each : findings.empty() ? std::vector<UnknownMetric>() : findings.begin()->second)
                addWarning(empty->second.frames, each.notice);
            promise->addResult(std::move(*all));
            promise->finish();
        };
        empty == all->end() ? finish({}) : check->run(now, finish);
    });
    return promise->future();
}

Reply PreviewRoutes::evaluate(const Request &request, const Principal &caller, Form form)
{
    auto body = TRY(request.json());
    if (form == Form::States && body.root()["rule"]["grafana_alert"].isObject()) {
        form = Form::Alerts;
        body = TRY(JsonDocument::parse(testedRulerRule(body.root())));
    }
    const JsonValue json = form == Form::Preview  ? body.root()["rule"]
                           : form == Form::States ? body.root()["grafana_condition"]
                                                  : body.root();
    const auto drafted = TRY(draft(json, caller));
    const TimePoint now = TRY(m_alerting.silencesStore.now());
    const auto tick = TRY(alertInstantOf("now", json["now"].text().startsWith(u"0001") ? QString() : json["now"].text(), now, now));
    std::vector<DataQuery> queries;
    for (const AlertQuery &each : drafted.data) {
        DataQuery query = queryAt(dataQueryOf(each), tick);
        query.isUnwanted = request.isUnwanted;
        if (form == Form::Results || !isExpression(query))
            queries.push_back(std::move(query));
    }
    QFuture<QueryResults> pending = m_queries.run(caller.orgId, std::move(queries), forwardedSessionOf(caller));
    if (form == Form::Preview && m_checksMetrics)
        pending = TRY(withUnknownMetrics(pending, drafted, tick, caller));
    return thenOn(m_executor, pending,
                  [rule = drafted, form, now = tick, isServerAdmin = caller.isServerAdmin](const QueryResults &results) {
                      return form == Form::Results ? resultsResponse(results, isServerAdmin)
                                                   : previewResponse(rule, form, now, results, isServerAdmin);
                  });
}

Result<Response> PreviewRoutes::previewResponse(const AlertRule &rule, Form form, TimePoint now, const QueryResults &results,
                                                bool isServerAdmin)
{
    const PreparedRule prepared(rule, PreparedRule::Purpose::Request);
    const MemoryCharge memory(budgetAfter(results, MemoryBudget::Owner::Request));
    auto preview = TRY(rulePreviewOf(prepared, previewedOutcomeOf(prepared, now, results), memory, isServerAdmin));
    if (form == Form::Preview)
        preview.steps = previewedStepsOf(prepared, now, results);
    if (form == Form::Alerts && preview.health == "error")
        return fail(ErrorCode::InvalidInput, preview.error);
    auto body = TRY(form == Form::States    ? previewedStates(std::move(preview), memory)
                    : form == Form::Preview ? Result<std::string>(jsonOf(preview))
                                            : Result<std::string>(previewedAlerts(preview, now)));
    return chargedResponse(std::move(body), memory);
}

Result<NotificationConfig> PreviewRoutes::configWith(const JsonValue &policies, const Principal &caller)
{
    auto document = m_alerting.configs.document(caller.orgId);
    if (!document || policies.isNull())
        return document.map([&](const NotificationDocument &stored) { return configOf(caller.orgId, stored); });
    const NotificationPolicy edited = TRY(readPolicy(policies, u"policies"_s));
    TRY(checkGroupIntervals(document->policies = edited));
    return checkNotifications(*document).map([&] { return configOf(caller.orgId, *document); });
}

Result<Labels> PreviewRoutes::labelsToRoute(const JsonValue &body, const Principal &caller)
{
    auto labels = readBody<Labels>(body["labels"]);
    const QString folderUid = body["folderUid"].text();
    if (!labels || folderUid.isEmpty())
        return labels;
    const auto folder = TRY(m_alerting.folders.find(caller, folderUid, Right::View));
    AlertRule rule;
    rule.folderTitle = folder.title;
    rule.folderPath = folder.path;
    labels->emplace("grafana_folder", rule.folderName().toStdString());
    return labels;
}

Result<Response> PreviewRoutes::routes(const Request &request, const Principal &caller)
{
    const auto body = TRY(request.json());
    auto labels = TRY(labelsToRoute(body.root(), caller));
    if (const JsonValue tree = body.root()["notification_settings"]["policy"]; tree.isString())
        labels[namedTreeLabel] = tree.string();
    const auto own = TRY(settingsOf({.otherSettings = body.root().json()}));
    const auto config = TRY(configWith(body.root()["policies"], caller));
    RoutePreview preview;
    RegexBudget watch;
    for (const AlertGroupKey &group : groupsOf(config, labels, own.routes, body.root()["ruleUid"].text())) {
        const NotificationRoute &route = *group.route;
        preview.routes.push_back({{},
                                  group.own != nullptr,
                                  route.receiver,
                                  group.labels,
                                  route.groupWait.count(),
                                  route.groupInterval.count(),
                                  route.repeatInterval.count(),
                                  route.muteTimings,
                                  route.activeTimings});
        findRoutePath(config.root, &route, preview.routes.back().path);
    }
    return watch.result().map([&] { return Response::json(jsonOf(preview)); });
}

} // namespace mdash
