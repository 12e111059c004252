#include "features/whatif/whatiffeature.h"

#include "features/alerting/integrations/samplealert.h"
#include "model/failurereason.h"
#include "platform/work/continuation.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

/// Names the node, so that whoever gets the messages can tell them apart.
AlertInstance sampleAlertOfNode(OrgId orgId, const NodeBase &node)
{
    std::string text;
    JsonWriter(text).beginObject().key("labels").beginObject().member("node", node.name()).endObject().endObject();
    const auto document = JsonDocument::parse(text);
    BodyReader body(document ? document->root() : JsonValue());
    return readSampleAlert(body, orgId, node);
}

Result<ReceiverTest> testOfStoredIntegration(NotificationConfigStore &configs, OrgId orgId, const QString &uid)
{
    auto document = configs.document(orgId);
    if (!document)
        return tl::unexpected(document.error());
    const auto [point, stored] = document->integration(uid);
    if (!point || !stored)
        return fail(ErrorCode::NotFound, u"the integration was deleted"_s);
    ReceiverTest test{.receiver = point->name, .draft = {.integration = *stored}};
    for (const auto &[name, sealed] : std::exchange(test.draft.integration.secrets, {}))
        test.draft.kept.insert(name);
    return test;
}

} // namespace

void WhatIfWorker::answer(const NodeQuestion &question, const TellAnswer &tell)
{
    Principal caller;
    caller.orgId = OrgId{question.orgId};
    const AlertInstance alert = sampleAlertOfNode(caller.orgId, node);
    const auto test = testOfStoredIntegration(integrations.configs, caller.orgId, question.subject);
    if (!test)
        return tell(healthAnswerOf(false, test.error().detail));
    if (question.kind == NodeQuestion::Kind::ReceiverReach) {
        return whenFinished(
            integrations.tests.connect(caller, alert, *test), [tell, shows = question.showsFailureReasons](const Result<double> &ms) {
                tell(ms ? healthAnswerOf(true, {}, *ms) : healthAnswerOf(false, withFailureReason(ms.error(), shows).detail));
            });
    }
    const auto running = integrations.tests.run(caller, alert, {*test});
    if (!running)
        return tell(healthAnswerOf(false, running.error().detail));
    whenFinished(*running, [tell, shows = question.showsFailureReasons](const std::vector<ReceiverTest> &done) {
        tell(healthAnswerOf(done.at(0).error().isEmpty(), done.at(0).error(shows)));
    });
}

} // namespace mdash
