#pragma once

#include "platform/cluster/repeatingthread.h"
#include "platform/storage/databaseoptions.h"

#include <atomic>

namespace mdash {

/// While the database is being moved, looks each 50 ms whether it was left, and ends a move whose program has died. Else it holds no
/// connection.
class MoveWatch
{
public:
    /// Both are called on the watch's thread; @p onPause when the pause before the last round begins, and if it ends without one.
    MoveWatch(DatabaseOptions database, std::function<void(bool isPausing)> onPause, std::function<void()> onLeft);
    ~MoveWatch() { m_isOver = true; }

    /// A move may have begun. Any thread.
    void wake() { m_thread.wake(); }

private:
    void watch();

    const DatabaseOptions m_database;
    const std::function<void(bool)> m_onPause;
    const std::function<void()> m_onLeft;
    bool m_isPausing = false;
    std::atomic<bool> m_isOver{false};
    RepeatingThread m_thread;
};

} // namespace mdash
