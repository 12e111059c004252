#include "features/alerting/integrations/clusterreceivertests.h"

#include "base/try.h"
#include "features/alerting/integrations/samplealert.h"
#include "model/failurereason.h"
#include "platform/work/continuation.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

/// Includes the node's name, so that recipients can distinguish the notifications.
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
    auto document = TRY(configs.document(orgId));
    const auto [point, stored] = document.integration(uid);
    if (!point || !stored)
        return fail(ErrorCode::NotFound, userText("integrations.deleted", u"the integration was deleted"_s));
    ReceiverTest test{.receiver = point->name, .draft = {.integration = *stored}};
    for (const auto &[name, encrypted] : std::exchange(test.draft.integration.secrets, {}))
        test.draft.kept.insert(name);
    return test;
}

} // namespace

void ClusterReceiverTestsWorker::declare(Router &router)
{
    const Access writes = Access::to("alert.notifications:write");
    router.add({Method::Post, "/api/alerting/integrations/:uid/test", writes, Effect::reads(), 1_KiB,
                [this](const Request &r, const Principal &c) { return testFromEachNode(ClusterRequest::Kind::ReceiverTest, r, c); }},
               OnCopy::Never);
    router.add(
        {Method::Get, "/api/alerting/integrations/:uid/connectivity", writes, 0,
         [this](const Request &r, const Principal &c) { return testFromEachNode(ClusterRequest::Kind::ReceiverConnectivity, r, c); }},
        OnCopy::Never);
}

Reply ClusterReceiverTestsWorker::testFromEachNode(ClusterRequest::Kind kind, const Request &request, const Principal &caller)
{
    const QString uid = request.param("uid");
    auto document = TRY(m_integrations.configs.document(caller.orgId));
    if (!document.integration(uid).second)
        return Result<Response>(
            fail(ErrorCode::NotFound,
                 userText("integrations.uidNotFound", u"no contact point has an integration with uid \"%1\""_s, uid.left(190))));
    return m_replies.healthOfAll({.kind = kind, .orgId = caller.orgId.value, .subject = uid, .showsFailureReasons = caller.isServerAdmin});
}

void ClusterReceiverTestsWorker::handle(const ClusterRequest &rpcRequest, const RespondCallback &respond)
{
    constexpr Millis timeout = std::chrono::seconds(50); // less than the calling node waits
    Principal caller;
    caller.orgId = OrgId{rpcRequest.orgId};
    const AlertInstance alert = sampleAlertOfNode(caller.orgId, m_node);
    const auto test = testOfStoredIntegration(m_integrations.configs, caller.orgId, rpcRequest.subject);
    if (!test)
        return respond(healthResponseOf(false, test.error().detail));
    if (rpcRequest.kind == ClusterRequest::Kind::ReceiverConnectivity) {
        return whenFinished(m_integrations.tests.connect(caller, alert, *test, timeout), [respond, shows = rpcRequest.showsFailureReasons](
                                                                                             const Result<double> &ms) {
            respond(ms ? healthResponseOf(true, {}, *ms) : healthResponseOf(false, withFailureReason(ms.error(), shows).detail));
        });
    }
    const auto running = m_integrations.tests.run(caller, alert, {*test}, timeout);
    if (!running)
        return respond(healthResponseOf(false, running.error().detail));
    whenFinished(*running, [respond, shows = rpcRequest.showsFailureReasons](const std::vector<ReceiverTest> &done) {
        respond(healthResponseOf(done.at(0).error().isEmpty(), done.at(0).error(shows)));
    });
}

} // namespace mdash
