#pragma once

#include "base/error.h"
#include "base/id.h"

#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace mdash {

class ResourceWatch;

/// Schedules the open watches of a node on workers. An idle watch occupies no worker. Thread-safe.
class ResourceWatches
{
public:
    /// Calls ResourceWatch::advance() with a worker's services.
    using Advance = std::function<Result<bool>(ResourceWatch &)>;
    using Post = std::function<bool(std::function<void(const Advance &)>)>;

    void attach(Post post);
    /// Fails with TooManyRequests if the node has too many watches.
    Result<void> add(std::shared_ptr<ResourceWatch> watch);
    /// Call when something may have changed.
    void wake();
    /// Call once a second.
    void tick();
    /// Closes all watches. Their clients reconnect to another node.
    void endAll();
    /// Closes the watches that a user opened without a session, so that their clients authenticate again.
    void endWithoutSession(UserId user);
    /// Call when the database may have lost changes that were already sent. The clients then list again.
    void expireAll();

private:
    struct Open;
    [[nodiscard]] std::vector<std::shared_ptr<Open>> all();
    void schedule(const std::shared_ptr<Open> &open);
    void run(const std::shared_ptr<Open> &open, const Advance &advance);

    std::mutex m_mutex; // guards the members below
    Post m_post;
    std::vector<std::shared_ptr<Open>> m_open;
};

} // namespace mdash
