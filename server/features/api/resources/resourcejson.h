#pragma once

#include "features/resources/resource.h"

namespace mdash {

/// With those that the server adds.
[[nodiscard]] ResourceLabels shownResourceLabels(const Resource &resource);
/// The whole object. Without its data, the spec is empty; a dashboard that cannot be converted says so in its status.
[[nodiscard]] std::string resourceJson(const ResourceType &type, OrgId orgId, const Resource &resource);
/// @p spec of a dashboard without id, uid and version, which metadata has.
[[nodiscard]] std::string specWithoutIdentity(const JsonValue &spec);

} // namespace mdash
