#pragma once

#include "client/clusterclient.h"
#include "pages/alerting/routing/routingform.h"

namespace mdash::console {

[[nodiscard]] JsonTree blankTemplate();
/// Below the text stands what the node makes of it for a sample alert.
void fillTemplate(RoutingForm &form, const JsonTree &draft, ClusterClient &client);

} // namespace mdash::console
