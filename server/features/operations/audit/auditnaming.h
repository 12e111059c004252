#pragma once

#include "features/audit/auditnamesstore.h"
#include "platform/http/router.h"

namespace mdash {

/// Gives @p event the names that are known before the write, when a deleted object still has one. @p state is the object as its route
/// shows it, and @p body that of the request; either may not exist. Where @p request has a numeric id for an object with a uid, or names a
/// rule group, the event gets the object's own key.
void nameBeforeWrite(AuditNamesStore &names, AuditEvent &event, const Request &request, const JsonValue &body, const JsonValue &state);

/// Adds the names that a successful write has created or changed. @p state is the object after it.
void nameAfterWrite(AuditNamesStore &names, AuditEvent &event, const JsonValue &state);

} // namespace mdash
