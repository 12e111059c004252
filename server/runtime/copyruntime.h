#pragma once

#include "features/outage/mode/outagehost.h"
#include "platform/cluster/nodeidentity.h"
#include "runtime/nodeoptions.h"

namespace mdash {

class HttpServer;
class IntegrationsNode;
class OutageNode;
struct NodeBase;

/// The parts of a ServerRuntime that outage mode uses. They outlive it.
struct OutageRuntime
{
    const NodeOptions &options;
    const NodeBase &node;
    const OutageNode &outage;
    const IntegrationsNode &integrations;
    HttpServer &http;
    NodeIdentity identity;
    QUrl url; // of this node
};

/// Sets all but `gate`, `status` and `sendHeartbeat`.
[[nodiscard]] OutageHost outageHostOf(const OutageRuntime &runtime);

} // namespace mdash
