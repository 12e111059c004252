#include "features/alerting/integrations/receivertestroutes.h"

#include "api/codec/describedjson.h"
#include "api/codec/jsonmembers.h"
#include "api/warnings.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "base/usertextjson.h"
#include "features/alerting/integrations/notificationdata.h"
#include "features/alerting/integrations/samplealert.h"
#include "features/alerting/routing/integrationview.h"
#include "platform/work/continuation.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::string_view testedIntegrations = "grafana_managed_receiver_configs";

std::vector<ReceiverTest> readReceiverTests(BodyReader &body)
{
    constexpr std::size_t maxTests = 50;
    std::vector<ReceiverTest> tests;
    for (const JsonValue &receiver : body.elements("receivers")) {
        for (const JsonValue &each : receiver.member(testedIntegrations).elements()) {
            if (tests.size() > maxTests)
                break;
            BodyReader integration(each);
            tests.push_back({BodyReader(receiver).text("name"), readIntegrationDraft(integration, true), integration.problem()});
        }
    }
    if (tests.empty() || tests.size() > maxTests)
        body.note("receivers", tests.empty() ? userText("integrations.noneGiven", u"expected 1 to %1 integrations, got none"_s, maxTests)
                                             : userText("integrations.tooMany", u"expected 1 to %1 integrations, got more"_s, maxTests));
    return tests;
}

int statusOfTests(const std::vector<ReceiverTest> &tests)
{
    if (std::ranges::all_of(tests, [](const ReceiverTest &each) { return !each.message; }))
        return 400;
    if (std::ranges::all_of(tests, [](const ReceiverTest &each) { return each.message && each.message->report.isTimeout; }))
        return 408;
    return std::ranges::all_of(tests, [](const ReceiverTest &each) { return each.error().isEmpty(); }) ? 200 : 207;
}

UserTextList warningsOfTest(const ReceiverTest &test)
{
    if (!test.message)
        return {};
    UserTextList warnings = integrationWarnings(test.draft);
    if (const DeliveryReport &report = test.message->report; report.result == DeliveryResult::Delivered && !report.detail.isEmpty())
        warnings.append(report.detail);
    return warnings;
}

void writeReceiverTests(JsonWriter &json, const AlertInstance &alert, const std::vector<ReceiverTest> &tests, bool isServerAdmin)
{
    const NotificationAlert shown(alert, true, alert.orgId, {});
    json.beginObject().key("alert").beginObject().rawMember("labels", writeLabels(shown.labels));
    json.rawMember("annotations", writeLabels(shown.annotations)).endObject().key("receivers").beginArray();
    for (auto test = tests.begin(); test != tests.end();) {
        const QString &name = test->receiver;
        json.beginObject().member("name", name).key(testedIntegrations).beginArray();
        for (; test != tests.end() && test->receiver == name; ++test) {
            json.beginObject().member("name", name).member("uid", test->draft.integration.uid);
            json.member("status", test->error().isEmpty() ? "ok" : "failed");
            if (const UserText error = test->error(isServerAdmin); !error.isEmpty())
                writeUserText(json, "error", error);
            writeWarnings(json, warningsOfTest(*test));
            if (test->message)
                json.member("title", test->title).member("message", test->text);
            if (!test->templateProblems.isEmpty())
                writeUserTexts(json, "templateProblems", test->templateProblems);
            json.endObject();
        }
        json.endArray().endObject();
    }
    json.endArray();
    if (statusOfTests(tests) >= 400) { // clients expect the reason for any error here
        const UserText error = tests.at(0).error(isServerAdmin);
        writeTranslation(json.member("message", error.english()), "translation", error);
    }
    json.member("notified_at", formatTimestamp(epochMillisOf(alert.since))).endObject();
}

} // namespace

void ReceiverTestRoutes::declare(Router &router)
{
    router.add({Method::Post, "/api/alertmanager/grafana/config/api/v1/receivers/test", Access::to("alert.notifications:write"),
                Effect::reads(), 256_KiB, handler(this, &ReceiverTestRoutes::test)},
               OnCopy::Never);
}

Reply ReceiverTestRoutes::test(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root()), sample(body.object("alert"), u"alert"_s);
    const AlertInstance alert = readSampleAlert(sample, caller.orgId, m_node);
    std::vector<ReceiverTest> tests = readReceiverTests(body);
    const UserText problem = body.problem().isEmpty() && body.value("alert").isObject() ? sample.problem() : body.problem();
    auto running = TRY(problem.isEmpty() ? m_tests.run(caller, alert, std::move(tests)) : fail(ErrorCode::InvalidInput, problem));
    return whenFinished(running, [alert, isServerAdmin = caller.isServerAdmin](const std::vector<ReceiverTest> &done) -> Result<Response> {
        return Response::json(jsonBody([&](JsonWriter &json) { writeReceiverTests(json, alert, done, isServerAdmin); }),
                              statusOfTests(done));
    });
}

} // namespace mdash
