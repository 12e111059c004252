#pragma once

#include "api/codec/described.h"

#include <QString>

namespace mdash {

/// An element of GET /api/routes.
struct RouteReport
{
    QString method;
    QString path; // `:name` matches one segment, and `*rest` all remaining ones
    QString who; // who may call it: a permission such as users:read, or "signed in"
    QString withoutDatabase;
    QString effect = {};
    QString auditKind = {}; // empty if its requests are not recorded
    bool mayWidenAccess = false; // a request can let more people read an existing object
};
template<>
inline constexpr auto members<RouteReport> = MemberList{member("method", &RouteReport::method),
                                                        member("path", &RouteReport::path),
                                                        member("who", &RouteReport::who),
                                                        member("withoutDatabase", &RouteReport::withoutDatabase, "fails|remembers|serves"),
                                                        sparse("effect", &RouteReport::effect, "read|write|per-request"),
                                                        sparse("auditKind", &RouteReport::auditKind),
                                                        sparse("mayWidenAccess", &RouteReport::mayWidenAccess)};

} // namespace mdash
