#pragma once

#include "platform/cluster/mustmatch.h"

#include <functional>
#include <vector>

namespace mdash {

class Database;
class DirectRoutes;
class EventBus;
class JsonWriter;
class References;
class Router;
struct NodeLook;

/// The part of a feature that exists once per node. Hooks run on the main thread unless their comment names another one.
/// The build rejects a hook that lacks `override`.
class NodePart
{
public:
    virtual ~NodePart() = default;

    /// False for a part whose background work must not run in outage mode. On the local copy, none of the hooks below is then called.
    [[nodiscard]] virtual bool runsOnCopy() const { return true; }
    /// Adds routes that need no worker. Called before the network starts.
    virtual void declare(DirectRoutes &) {}
    /// Called before the schema is created in an empty database.
    virtual void onNewDatabase() {}
    /// Called once the schema exists.
    virtual Result<void> onSchema(Database &) { return {}; }
    /// Subscribes to events. Called before the bus starts.
    virtual void follow(EventBus &) {}
    /// Called in list order, once the node has joined its cluster and its workers run. An error stops the node.
    virtual Result<void> start() { return {}; }
    /// Called in reverse list order, before the workers stop. Returns when the part's threads have finished.
    virtual void stop() {}
    /// Called every second, to update metrics and cluster warnings.
    virtual void tick() {}
    /// Drops everything that is cached by version, because the database may have lost its latest commits. Any thread.
    virtual void forget() {}
    /// Called after each poll of the node's own row. Cluster thread.
    virtual void onPoll(const NodeLook &) {}
    /// Adds fields to the node's heartbeat. Cluster thread.
    virtual void report(JsonWriter &) const {}
    /// What must be equal on all nodes, apart from settings, which are all compared. Cluster thread.
    [[nodiscard]] virtual std::vector<MustMatch> mustMatch() const { return {}; }
    /// True while the part still serves a client. A node that shuts down waits for that, for at most 30 s.
    [[nodiscard]] virtual bool isBusy() const { return false; }
};

/// Runs a function with a feature's worker part on an idle worker. Returns false if all workers are too busy. Any thread.
/// If the function throws, the node goes on and the Work that posted it fails, so it must reset its flags with a scope guard.
template<class Part>
using PostTo = std::function<bool(std::function<void(Part &)>)>;

/// A node part that posts work to the worker part @p Part.
template<class Part>
class NodePartWithWorker : public NodePart
{
public:
    using Worker = Part;
    /// Called before start().
    virtual void attach(PostTo<Part> post) = 0;
};

/// The part of a feature that exists once per worker, on the worker's thread.
class WorkerPart
{
public:
    virtual ~WorkerPart() = default;

    /// Adds the feature's routes. Called once all parts of the worker exist.
    virtual void declare(Router &) {}
    /// Declares what the feature's objects refer to and whom they give access. Called once all parts of the worker exist.
    virtual void declareReferences(References &) {}
};

// Two hooks are static, because they run before any part exists. Their base classes take the place of `override`: the build fails if a
// part has the base class without the function, or the function without the base class.

/// Base of a part with `static Result<void> check(const Settings &)`, which validates the settings. Its error names the key.
struct ChecksSettings
{};

/// Base of a part with `static std::vector<PeriodicJob> jobs(NodeBase &)`. Each job runs on one node of the cluster.
struct HasJobs
{};

} // namespace mdash
