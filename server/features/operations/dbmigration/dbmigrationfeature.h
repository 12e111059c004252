#pragma once

#include "features/move/moveroutes.h"
#include "platform/feature/workerbase.h"

#include <atomic>
#include <thread>

namespace mdash {

/// Runs a move that was ordered by the API, on a thread of its own. Thread-safe.
class MoveNode
{
public:
    explicit MoveNode(NodeBase &) {}
    ~MoveNode() { stop(); }
    /// Gives up a move that has not left the old database yet.
    void stop();
    void run(const MoveOrder &order, const StoredMove &begun);

private:
    std::mutex m_mutex;
    std::thread m_thread; // guarded by m_mutex
    std::atomic<bool> m_isStopping{false};
};

struct MoveWorker
{
    using Needs = Uses<MoveNode>;
    MoveWorker(WorkerBase &worker, Needs needs) : routes(worker, std::bind_front(&MoveNode::run, &needs.get<MoveNode>())) {}
    void declare(Router &router) { routes.declare(router); }

    MoveRoutes routes;
};

} // namespace mdash
