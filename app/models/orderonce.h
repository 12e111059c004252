#pragma once

#include "client/clusterclient.h"

namespace mdash::console {

/// An order that the cluster refuses a second time, since it names the version that it changes or the uid that it makes.
struct GuardedOrder
{
    ApiCall order;
    ApiCall look; // asks for what the order would have stored; NotFound: nothing
    std::function<bool(std::string_view answer)> isDone; // called on another thread
};

/// Gives the order. If nobody knows what became of it, looks at whichever node answers, and gives it again unless it was done.
/// Calls @p done once, unless @p context is gone.
void orderOnce(ClusterClient &client, QObject *context, GuardedOrder order, std::function<void(const Result<void> &)> done);

} // namespace mdash::console
