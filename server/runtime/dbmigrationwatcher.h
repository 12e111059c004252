#pragma once

#include "platform/cluster/repeatingthread.h"
#include "platform/storage/databaseoptions.h"

#include <atomic>

namespace mdash {

/// During a database migration, polls every 50 ms for the switch-over, and aborts a migration whose process has died. Holds no connection
/// at other times.
class DbMigrationWatcher
{
public:
    /// Both callbacks run on this object's thread. @p onPause is called when the pause before the last round begins, and again if the pause
    /// ends without a switch-over.
    DbMigrationWatcher(DatabaseOptions database, std::function<void(bool isPausing)> onPause, std::function<void()> onMigratedAway);
    ~DbMigrationWatcher() { m_isOver = true; }

    /// Call when a migration may have started. Any thread.
    void wake() { m_thread.wake(); }

private:
    void watch();

    const DatabaseOptions m_database;
    const std::function<void(bool)> m_onPause;
    const std::function<void()> m_onMigratedAway;
    bool m_isPausing = false;
    std::atomic<bool> m_isOver{false};
    RepeatingThread m_thread;
};

} // namespace mdash
