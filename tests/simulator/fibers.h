#pragma once

#include "base/clock.h"

#include <functional>
#include <memory>
#include <ucontext.h>
#include <vector>

namespace mdash::simulator {

class Fiber;

/// Runs the threads of all nodes in turn, on one real thread. Time passes only while all of them sleep.
class Scheduler
{
public:
    [[nodiscard]] Millis now() const { return m_now; }
    /// Call from outside the fibers.
    void runUntil(Millis time);

    // In a fiber; outside they return at once:
    void sleep(Millis time);
    /// As sleep(), but Fiber::wake() ends it.
    void wait(Millis time);
    /// Adds @p time to the next sleep, but not beyond @p limit. For a fiber that holds a lock of SQLite, which would block the thread.
    void owe(Millis time, Millis limit);
    [[nodiscard]] Fiber *current() const { return m_current; }

private:
    friend Fiber;
    void suspend(Millis time, bool mayBeWoken);
    void resume(Fiber &fiber);

    Millis m_now{0};
    std::vector<Fiber *> m_fibers; // in the order of their creation
    Fiber *m_current = nullptr;
};

/// A thread of a simulated process. Destroying it unwinds its stack from where it sleeps, as a crash would end it.
class Fiber
{
public:
    /// It does not run while @p isFrozen, which must outlive it.
    Fiber(Scheduler &scheduler, const bool &isFrozen, std::function<void()> run);
    ~Fiber();
    Fiber(const Fiber &) = delete;
    Fiber &operator=(const Fiber &) = delete;

    void wake();

private:
    friend Scheduler;
    static void start();

    Scheduler &m_scheduler;
    const bool &m_isFrozen;
    const std::function<void()> m_run;
    std::unique_ptr<char[]> m_stack; // NOLINT(modernize-avoid-c-arrays): it must not be initialised
    ucontext_t m_context{}, m_caller{};
    Millis m_wakesAt, m_owed{0};
    bool m_hasStarted = false, m_hasEnded = false, m_isKilled = false, m_mayBeWoken = false, m_isWoken = false;
};

} // namespace mdash::simulator
