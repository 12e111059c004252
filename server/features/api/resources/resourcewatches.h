#pragma once

#include "base/error.h"

#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace mdash {

class ResourceWatch;

/// The open watches of a node, and when each gets a worker: a watch that waits holds none. Thread-safe.
class ResourceWatches
{
public:
    /// ResourceWatch::advance() with what a worker has.
    using Advance = std::function<Result<bool>(ResourceWatch &)>;
    using Post = std::function<bool(std::function<void(const Advance &)>)>;

    void attach(Post post);
    /// Fails with TooManyRequests if the node has too many.
    Result<void> add(std::shared_ptr<ResourceWatch> watch);
    /// Something may have changed.
    void wake();
    /// Each second.
    void tick();
    /// Their clients go on at another node.
    void endAll();
    /// The database may have lost changes that were told: their clients list anew.
    void expireAll();

private:
    struct Open;
    [[nodiscard]] std::vector<std::shared_ptr<Open>> all();
    void schedule(const std::shared_ptr<Open> &open);
    void run(const std::shared_ptr<Open> &open, const Advance &advance);

    std::mutex m_mutex; // guards the rest
    Post m_post;
    std::vector<std::shared_ptr<Open>> m_open;
};

} // namespace mdash
