#pragma once

#include "client/clusterclient.h"
#include "models/peoplerows.h"

namespace mdash::console {

using People = std::shared_ptr<const std::vector<Person>>;

/// Reads everybody whom the caller may see, with teams and sessions as far as the node tells them. Calls @p done unless @p context is gone.
void askForPeople(ClusterClient &client, QObject *context, std::function<void(const Result<People> &)> done);

} // namespace mdash::console
