#pragma once

#include "platform/cluster/jobs.h"
#include "platform/cluster/mustmatch.h"
#include "platform/feature/nodebase.h"

namespace mdash {

class DirectRoutes;
class EventBus;
class JsonWriter;
struct NodeLook;
struct NodeFeatureParts;

/// The features of one node, as listed in runtime/features.h. Calls the hooks of platform/feature/part.h on each of them. Use on the main
/// thread, unless a comment names another one.
class NodeFeatures
{
public:
    /// Fails with InvalidInput for settings that a feature rejects.
    [[nodiscard]] static Result<void> check(const Settings &settings);
    /// The periodic jobs, each of which runs on one node of the cluster. @p node must outlive the jobs.
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);

    /// @p node must outlive this object and have its secret key set.
    explicit NodeFeatures(NodeBase &node);
    ~NodeFeatures();

    void declare(DirectRoutes &routes);
    /// Call before the schema is created in an empty database.
    void onNewDatabase();
    /// Call once the schema exists.
    Result<void> onSchema(Database &database);
    /// Call before @p bus starts.
    void follow(EventBus &bus);
    /// Call once the workers have created their parts.
    void attach(WorkerPool &workers);
    /// Call after attach(), once the node has joined its cluster.
    Result<void> start();
    /// Call before the workers stop and the node leaves its cluster. Does nothing unless start() was called.
    void stop();
    /// Call when the database may have lost its latest commits and may reuse their numbers. Any thread.
    void forget();
    /// Call once a second.
    void tick();
    /// Passes on the result of polling the node's own row. Cluster thread.
    void onPoll(const NodeLook &snapshot);
    /// Adds fields to the node's heartbeat. Cluster thread.
    void report(JsonWriter &heartbeat);
    /// This node's values that must be equal on all nodes. Cluster thread.
    [[nodiscard]] std::vector<MustMatch> mustMatch();
    /// True while a client is still being served. A node that shuts down waits for that, for a limited time.
    [[nodiscard]] bool isBusy();

    [[nodiscard]] NodeFeatureParts &parts() { return *m_parts; }

private:
    const std::unique_ptr<NodeFeatureParts> m_parts;
    std::vector<NodePart *> m_hooks; // the same parts, in list order
    bool m_isStarted = false;
};

} // namespace mdash
