#pragma once

#include "api/audit.h"
#include "platform/http/router.h"

namespace mdash {

/// Describes @p event as its route declares. That is looked up on each read, so stored events need no wording.
[[nodiscard]] AuditWording wordingOf(const AuditEvent &event, const Router &router);

} // namespace mdash
