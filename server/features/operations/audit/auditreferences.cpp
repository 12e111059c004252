#include "features/identity/references/references.h"
#include "features/operations/audit/auditfeature.h"

namespace mdash {

void AuditWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::History, {"audit_event.user_id", "audit_event.actor"});
}

} // namespace mdash
