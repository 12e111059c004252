#include "features/identity/invitations/invitationsfeature.h"
#include "features/identity/people/openlinksstore.h"
#include "features/identity/references/references.h"

using namespace Qt::StringLiterals;

namespace mdash {

void InvitationsWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"invitation.invited_by"});
    references.addOwned({u"invitations"_s, "invitation", userText("references.invitations", u"Open invitations that the user sent"_s),
                         userText("offboarding.revokeLink", u"The link stops working."_s)},
                        {.table = u"invitation"_s,
                         .idColumn = u"id"_s,
                         .creatorColumn = u"invited_by"_s,
                         .name = u"r.email"_s,
                         .condition = u"r.created_at > DBNOW - ? AND "_s + invitationHasAuthor(u"r"_s),
                         .values = {store.lifetimeMs()},
                         .detail = u"r.role"_s,
                         .describe = [](const QString &role) { return userText("offboarding.invitedAs", u"Role: %1"_s, role); }});
    references.addShares(
        [this, &database = references.database()](const Principal &, const ReferenceTargets &targets, DashboardShares &shares) {
            return database.forEach(u"SELECT role, COUNT(*) FROM invitation i WHERE org_id = ? AND created_at > DBNOW - ? AND %1"
                                    " GROUP BY role ORDER BY role"_s.arg(invitationHasAuthor(u"i"_s)),
                                    {targets.orgId, store.lifetimeMs()}, [&](const Row &row) {
                                        shares.notes.append(
                                            userText("audience.invitations",
                                                     u"Open invitations as %1: %2. Whoever accepts one gets the access of that role."_s,
                                                     row.text(0), row.integer(1)));
                                    });
        });
}

} // namespace mdash
