#pragma once

#include "features/operations/audit/auditnamesstore.h"
#include "platform/http/router.h"

namespace mdash {

/// Sets the names in @p event that are known before the write, while a deleted object still has one. @p state is the object as its route
/// returns it, and @p body is the request body. Either may be absent. If @p request has a numeric id for an object with a uid, or names a
/// rule group, the event gets the object's canonical key.
void nameBeforeWrite(AuditNamesStore &names, AuditEvent &event, const Request &request, const JsonValue &body, const JsonValue &state);

/// For a public route: names the object of the one-time code in @p body, before the code is used up.
void nameByCode(AuditNamesStore &names, AuditEvent &event, const JsonValue &body);

/// Adds the names that a successful write created or changed. @p state is the object after the write.
void nameAfterWrite(AuditNamesStore &names, AuditEvent &event, const JsonValue &state);

} // namespace mdash
