#pragma once

#include "platform/http/router.h"

namespace mdash {

/// Describes the object that the routes at and below a pattern modify.
struct AuditedObject
{
    std::string_view pattern;
    std::string_view kind;
    /// Space-separated names of the path parameters or response fields that identify the object. If the object itself has a field with the
    /// first name, that field wins, so an object has the same key on every route.
    std::string_view keys{};
    /// The pattern of the GET route that returns the object. Its parameters come from the request, or default to the key. If empty, no
    /// state is recorded.
    std::string_view shownAt{};
    /// Records the request body as the new state. Used where the body is a short command and the object may be large.
    bool keepsBody = false;
};

/// Whether @p route is a write. Every route except GET is, unless it is known to only read or to store minor personal settings.
[[nodiscard]] bool isAuditedRoute(const Route &route);
/// Returns the kind "other" for an unknown route.
[[nodiscard]] const AuditedObject &auditedObjectOf(const Route &route);

} // namespace mdash
