#pragma once

#include "features/api/resources/resource.h"

namespace mdash {

/// Includes the labels that the server adds.
[[nodiscard]] ResourceLabels shownResourceLabels(const Resource &resource);
/// Serialises the whole object. The spec is empty if the data is not loaded. A failed dashboard conversion is reported in the status.
[[nodiscard]] std::string resourceJson(const ResourceType &type, OrgId orgId, const Resource &resource);
/// Returns the dashboard @p spec without id, uid and version, which belong in the metadata.
[[nodiscard]] std::string specWithoutIdentity(const JsonValue &spec);

} // namespace mdash
