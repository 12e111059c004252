#pragma once

#include "pages/alerting/routing/routingform.h"

namespace mdash::console {

/// Indices into the nested `routes` arrays, starting at the root.
using PolicyPath = std::vector<qint64>;

/// Returns the policy at @p path, or its deepest existing ancestor.
[[nodiscard]] JsonTree &policyAt(JsonTree &root, const PolicyPath &path);
/// Adds the fields of one policy in the tree @p draft. @p document provides the contact points and mute timings to choose from.
void fillPolicy(RoutingForm &form, JsonTree draft, const PolicyPath &path, const JsonTree &document);

} // namespace mdash::console
