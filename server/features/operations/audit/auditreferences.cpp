#include "features/identity/references/references.h"
#include "features/operations/audit/accounthistorystore.h"
#include "features/operations/audit/auditfeature.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void AuditWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::History, {"audit_event.user_id", "audit_event.actor"});
    references.addOwned(
        {.kind = u"invitedAccounts"_s,
         .auditKind = "user",
         .label = userText("references.invitedAccounts", u"Accounts that joined by the user's invitations"_s),
         .list = [&database = references.database()](const Leaver &leaver) { return AccountHistoryStore(database).invitedBy(leaver); }});
}

} // namespace mdash
