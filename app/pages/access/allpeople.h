#pragma once

#include "client/clusterclient.h"
#include "models/peoplerows.h"

namespace mdash::console {

using People = std::shared_ptr<const std::vector<UserRow>>;

/// Fetches all users visible to the caller, with their teams and sessions if the node provides them. Calls @p done unless @p context was
/// destroyed.
void fetchPeople(ClusterClient &client, QObject *context, std::function<void(const Result<People> &)> done);

} // namespace mdash::console
