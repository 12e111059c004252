#include "features/operations/sourcereports/sourcereportsfeature.h"

#include "features/datasources/queries/replicatedbackend.h"
#include "model/failurereason.h"
#include "platform/work/continuation.h"

namespace mdash {

void SourceReportsWorker::handle(const ClusterRequest &rpcRequest, const RespondCallback &respond)
{
    const OrgId orgId{rpcRequest.orgId};
    const std::string uid = rpcRequest.subject.toStdString();
    const SourceLoads::Load load = loads.of(orgId, uid);
    whenFinished(queries.checkHealth(orgId, {{}, uid}, SessionId{rpcRequest.sessionId}),
                 [respond, load, shows = rpcRequest.showsFailureReasons](const Result<UserText> &health) {
                     respond(healthResponseOf(health.has_value(), health ? *health : withFailureReason(health.error(), shows).detail, {},
                                              load, !health && health.error().messageId == partlyHealthyId));
                 });
}

} // namespace mdash
