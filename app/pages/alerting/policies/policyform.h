#pragma once

#include "pages/alerting/routing/routingform.h"

namespace mdash::console {

/// Places among the `routes`, from the root downwards.
using PolicyPath = std::vector<qint64>;

/// The policy at @p path, or the last one on the way that there is.
[[nodiscard]] JsonTree &policyAt(JsonTree &root, const PolicyPath &path);
/// The fields of one policy of the tree @p draft; @p document has the contact points and timings to choose from.
void fillPolicy(RoutingForm &form, JsonTree draft, const PolicyPath &path, const JsonTree &document);

} // namespace mdash::console
