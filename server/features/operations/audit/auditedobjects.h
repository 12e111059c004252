#pragma once

#include "platform/http/router.h"

namespace mdash {

/// What the routes at and below a pattern write.
struct AuditedObject
{
    std::string_view pattern;
    std::string_view kind;
    /// Names, separated by spaces, under which a path parameter or a member of the answer says which one it is. Where the object itself has
    /// a member of the first name, that counts, so that one object has one key by whichever route.
    std::string_view keys{};
    /// The pattern of the GET route that shows it, whose parameters are the request's or else the key. Empty: no state is kept.
    std::string_view shownAt{};
    /// The request's body stands for the state after it: where that is a short order, and the object may be large.
    bool keepsBody = false;
};

/// Whether @p route changes something. Every route but a GET does, unless it is known to ask only, or to keep someone's own trifles.
[[nodiscard]] bool isAuditedRoute(const Route &route);
/// Of the kind "other" if nothing is known of it.
[[nodiscard]] const AuditedObject &auditedObjectOf(const Route &route);

} // namespace mdash
