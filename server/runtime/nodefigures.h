#pragma once

#include "platform/storage/database.h"

#include <atomic>
#include <prometheus/registry.h>

#include <chrono>
#include <memory>
#include <mutex>

namespace mdash {

/// The node's figures that no part of it counts by itself, as metrics of the registry. Lives on the main thread; watch() may be
/// called from any.
class NodeFigures
{
public:
    explicit NodeFigures(prometheus::Registry &registry);

    /// The statements of @p database count while what this answers lives; end it before the connection.
    [[nodiscard]] std::shared_ptr<void> watch(const Database &database);
    /// Call every @p interval; how late it is says how busy the main loop is.
    void refresh(std::chrono::milliseconds interval, std::size_t waitingForWorkers);
    /// Since a watched connection last began a statement. Any thread.
    [[nodiscard]] std::chrono::milliseconds timeWithoutStatements() const;

private:
    struct Watched
    {
        std::mutex mutex;
        std::vector<const Database *> databases; // guarded by mutex
    };

    const std::shared_ptr<Watched> m_watched = std::make_shared<Watched>();
    std::chrono::steady_clock::time_point m_tickedAt;
    std::atomic<std::chrono::steady_clock::time_point> m_statementAt{m_tickedAt};
    prometheus::Counter &m_statements, &m_statementSeconds;
    prometheus::Gauge &m_lag, &m_queueLength;
};

} // namespace mdash
