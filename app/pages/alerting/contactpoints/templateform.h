#pragma once

#include "client/clusterclient.h"
#include "pages/alerting/routing/routingform.h"

namespace mdash::console {

[[nodiscard]] JsonTree blankTemplate();
/// Adds the template fields and, below them, a preview that the server renders for a sample alert.
void fillTemplate(RoutingForm &form, const JsonTree &draft, ClusterClient &client);

} // namespace mdash::console
