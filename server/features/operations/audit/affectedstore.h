#pragma once

#include "features/operations/audit/auditstore.h"

namespace mdash {

/// Adds to @p events the objects that noteAffected() stored for them. An event's own object is listed only if it was restored, because the
/// request does not always tell that.
Result<void> readAffectedObjects(Database &database, std::vector<AuditEvent> &events, const AuditFilter &filter);

} // namespace mdash
