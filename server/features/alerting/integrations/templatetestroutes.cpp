#include "features/alerting/integrations/templatetestroutes.h"

#include "api/codec/jsonmembers.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/usertextjson.h"
#include "features/alerting/integrations/notificationtexts.h"
#include "features/alerting/integrations/samplealert.h"
#include "features/alerting/templates/templatelibrary.h"
#include "features/alerting/templates/templateparser.h"

#include <set>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// By definition name.
using TemplateResults = std::map<std::string, tl::expected<std::string, tmpl::Failure>>;

/// Runs only the definitions that no other one calls, because called ones may expect a different dot.
TemplateResults resultsOfFile(const std::string &fileName, const tmpl::Template &file, const NotificationData &data,
                              const TemplateLibrary &library)
{
    std::set<std::string> called;
    for (const auto &[name, definition] : file.definitions)
        tmpl::addCalledTemplates(called, definition->body);
    if (std::ranges::all_of(file.definitions, [&](const auto &each) { return called.contains(each.first); }))
        called.clear();
    const tmpl::Value dot = data.dot(data.alerts.size());
    tmpl::RunOptions options = messageRunOptions(data, library.definitions());
    qint64 left = 4 * options.steps;
    TemplateResults results;
    if (file.definitions.empty())
        results.emplace(fileName, tmpl::Run(options).expand(file, dot));
    for (const auto &[name, definition] : file.definitions) {
        if (called.contains(name))
            continue;
        options.steps = std::clamp<qint64>(left, 0, options.steps);
        tmpl::Run run(options);
        results.emplace(name, run.expand({*definition}, dot));
        left -= run.steps();
    }
    return results;
}

Response templateResultsResponse(const TemplateResults &results, std::string_view kindOfErrors)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        std::vector<std::pair<std::string, UserText>> errors;
        json.beginObject().key("results").beginArray();
        for (const auto &[name, text] : results) {
            if (text)
                json.beginObject().member("name", name).member("text", *text).endObject();
            else
                errors.emplace_back(name, text.error().text());
        }
        json.endArray();
        if (!errors.empty())
            writeArray(json, "errors", errors, [&](JsonWriter &writer, const auto &error) {
                writeUserText(writer.beginObject().member("name", error.first).member("kind", kindOfErrors), "message", error.second)
                    .endObject();
            });
        json.endObject();
    }));
}

/// An alert with a `ruleUid` is a real one, so what @p body lacks is not made up.
void removeSampleData(AlertInstance &alert, BodyReader &body)
{
    alert.ruleUid = body.text("ruleUid");
    alert.labelsHash = body.text("fingerprint").toStdString();
    alert.value = body.text("valueString").toStdString();
    alert.labels = readLabels(body.object("labels").json());
    alert.annotations = readLabels(body.object("annotations").json());
}

Result<std::vector<AlertInstance>> readSampleAlerts(std::vector<JsonValue> sent, OrgId orgId, const NodeBase &node)
{
    constexpr std::size_t maxSamples = 1'000;
    if (sent.size() > maxSamples)
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"alerts"_s, userText("validation.tooMany", u"expected at most %1, got %2"_s, maxSamples, sent.size())));
    if (sent.empty())
        sent.emplace_back();
    std::vector<AlertInstance> alerts;
    for (const JsonValue &each : sent) {
        BodyReader body(each, u"alerts[%1]"_s.arg(alerts.size()));
        AlertInstance &alert = alerts.emplace_back(readSampleAlert(body, orgId, node, {}));
        if (!body.text("ruleUid").isEmpty())
            removeSampleData(alert, body);
        if (each.exists() && !body.problem().isEmpty())
            return fail(ErrorCode::InvalidInput, body.problem());
    }
    return alerts;
}

} // namespace

void TemplateTestRoutes::declare(Router &router)
{
    router.add({Method::Post, "/api/alertmanager/grafana/config/api/v1/templates/test", Access::to("alert.notifications:write"),
                Effect::reads(), 1_MiB, handler(this, &TemplateTestRoutes::test)});
}

Result<Response> TemplateTestRoutes::test(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    const auto stored = TRY(m_configs.document(caller.orgId));
    BodyReader body(document.root());
    const QString name = body.text("name");
    const std::string text = body.text("template").toStdString();
    if (text.empty())
        body.refuse("template", userText("expected.templateText", u"the text of a template"_s));
    const auto alerts = readSampleAlerts(body.elements("alerts"), caller.orgId, m_node);
    if (!alerts || !body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, alerts ? body.problem() : alerts.error().detail);
    const auto file = tmpl::parse(text, {name.toStdString()});
    if (!file)
        return templateResultsResponse({{name.toStdString(), tl::unexpected(file.error())}}, "invalid_template");

    TemplateLibrary::Files files;
    for (const NotificationTemplate &each : stored.templates) {
        if (each.name != name)
            files.emplace_back(each.name, each.text);
    }
    files.emplace_back(name, text);
    NotificationContent content;
    for (std::size_t i = 0; i < alerts->size(); ++i)
        ((*alerts)[i].isFiring() ? content.firing : content.resolved).push_back(i);
    NotificationSubject subject = sampleSubject(alerts->at(0), body.value("receiver").text(u"TestReceiver"_s), m_node);
    if (const JsonValue labels = body.value("groupLabels"); labels.isObject())
        subject.groupLabels = readLabels(labels.json());
    const NotificationData data(subject, *alerts, content);
    return templateResultsResponse(resultsOfFile(name.toStdString(), *file, data, TemplateLibrary(std::move(files))), "execution_error");
}

} // namespace mdash
