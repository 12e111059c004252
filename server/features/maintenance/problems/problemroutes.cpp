#include "features/maintenance/problems/problemroutes.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/alerting/delivery/currentintegrations.h"
#include "features/alerting/routing/clusterreceiverstore.h"
#include "features/identity/permissions/actions.h"
#include "features/maintenance/problems/problemlist.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void ProblemRoutes::declare(Router &router)
{
    using Self = ProblemRoutes;
    const Access reads = Access::to("cluster:read");
    router.add({Method::Get, "/api/cluster/problems", reads, 0, handler(this, &Self::problems)}, OnCopy::Never);
    router.add({Method::Get, "/api/cluster/contact-point", reads, 0, handler(this, &Self::contactPoint)}, OnCopy::Never);
    router.add({Method::Put, "/api/cluster/contact-point", Access::to("cluster:write"),
                Effect::command("cluster").worded(
                    userText("auditAction.choseClusterContactPoint", u"{actor} chose who is notified of the cluster's problems"_s)),
                4_KiB, handler(this, &Self::setContactPoint)});
}

Result<Response> ProblemRoutes::problems(const Request &, const Principal &)
{
    SurvivalFacts survival = TRY(SurvivalStore(m_database).facts());
    const ProblemFacts facts = TRY(readProblemFacts(m_database, std::move(survival), m_node.database.gate.get()));
    return Response::json(jsonOf(problemListOf(facts)));
}

Result<Response> ProblemRoutes::contactPoint(const Request &, const Principal &caller)
{
    const auto stored = TRY(ClusterReceiverStore(m_database).find());
    ClusterContactPoint point;
    if (stored)
        point = {stored->name, stored->orgId.value, stored->orgName, stored->isProvisioned()};
    if (holds(*findAction("alert.notifications:read"), caller.role, caller.isServerAdmin)) {
        const NotificationDocument document = TRY(readCurrentNotifications(m_database, caller.orgId));
        std::ranges::transform(document.contactPoints, std::back_inserter(point.choices), &StoredContactPoint::name);
    }
    return Response::json(jsonOf(point));
}

Result<Response> ProblemRoutes::setContactPoint(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    const ClusterContactPoint wanted = TRY(readBody<ClusterContactPoint>(body.root()));
    const QString &name = wanted.name;
    ClusterReceiverStore store(m_database);
    const auto stored = TRY(store.find());
    if (stored)
        TRY(checkProvenance(stored->provenance, ChangedBy::User,
                            userText("problems.clusterContactPoint", u"the cluster's contact point"_s)));
    NotificationDocument document = TRY(readCurrentNotifications(m_database, caller.orgId));
    if (!body.root()["name"].isString() || (!name.isEmpty() && !document.contactPoint(name)))
        return fail(ErrorCode::InvalidInput,
                    userText("problems.unknownContactPoint",
                             uR"(name is "%1", expected a contact point of your current organisation, or "" for nobody)"_s,
                             name.left(200)));
    TRY(store.set({caller.orgId, name}));
    return Response::message("Contact point updated");
}

} // namespace mdash
