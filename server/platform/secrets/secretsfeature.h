#pragma once

#include "platform/feature/workerbase.h"
#include "platform/secrets/datakeysstore.h"

namespace mdash {

struct SecretsNode final : NodePart
{
    explicit SecretsNode(NodeBase &node) : keys(node.secretKey, node.clock) {}

    KeyRing keys;
};

/// Code with its own connection creates its own box: `SecretBox box(deps.get<SecretsNode>().keys, dataKeysStore)`.
struct SecretsWorker final : WorkerPart
{
    using Dependencies = Uses<SecretsNode>;
    SecretsWorker(WorkerBase &worker, Dependencies deps) : store(worker.database), box(deps.get<SecretsNode>().keys, store) {}

    DataKeysStore store;
    SecretBox box;
};

} // namespace mdash
