#pragma once

#include "platform/cluster/clusterstate.h"

namespace mdash {

/// Fields of a heartbeat: what the node's settings let it do while it is ready. A node that omits one is assumed to do it.
inline constexpr char evaluatesField[] = "evaluates", notifiesField[] = "notifies";

/// A node with an older local copy is not prepared for a database outage.
inline constexpr std::chrono::milliseconds oldestCurrentCopy{60'000};

struct LostParts
{
    enum class Database { Kept, Unwritable, Lost };

    QStringList nodeIds{}; // gone or drained
    Database database = Database::Kept;
    bool hasLostBalancer = false;
};

/// The ids of the nodes that do each kind of work. Without a writable database, those that serve users can only read and silence.
struct LossPrediction
{
    QStringList serving, evaluating, sending;
};

/// Who still works without the parts in @p lost. Pure.
[[nodiscard]] LossPrediction predictLoss(const ClusterState &cluster, const LostParts &lost = {});
/// The work that @p node can do, and that no other node would take over. Empty if there is none.
[[nodiscard]] UserText consequenceOfLosing(const ClusterState &cluster, const ClusterNode &node);
[[nodiscard]] bool canEvaluate(const ClusterNode &node);

} // namespace mdash
