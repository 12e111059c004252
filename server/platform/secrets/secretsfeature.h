#pragma once

#include "features/secrets/datakeysstore.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct SecretsNode
{
    explicit SecretsNode(NodeBase &node) : keys(node.secretKey, node.clock) {}

    KeyRing keys;
};

/// Who has a connection of his own makes a box of his own: `SecretBox box(needs.get<SecretsNode>().keys, dataKeysStore)`.
struct SecretsWorker
{
    using Needs = Uses<SecretsNode>;
    SecretsWorker(WorkerBase &worker, Needs needs) : store(worker.database), box(needs.get<SecretsNode>().keys, store) {}

    DataKeysStore store;
    SecretBox box;
};

} // namespace mdash
