#pragma once

#include "features/operations/audit/auditstore.h"

namespace mdash {

/// In an event about contact points, hides all of their settings but the origins of URLs, the names of headers and the settings that are
/// known to be harmless. Returns whether anything changed.
bool hideReceiverSettings(AuditEvent &event);

} // namespace mdash
