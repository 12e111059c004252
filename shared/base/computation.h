#pragma once

#include "base/memorybudget.h"

#include <chrono>
#include <functional>
#include <new>
#include <optional>

namespace mdash {

/// Ends a computation that has reached a limit. It is a bad_alloc, because operator new throws it too.
struct LimitReached : std::bad_alloc
{
    explicit LimitReached(Error reached) : error(std::move(reached)) {}

    Error error;
};

/// Limits what this thread computes during the object's lifetime. Only the innermost one of a thread is in effect.
class Computation
{
public:
    using Micros = std::chrono::microseconds;

    /// The CPU time is checked this often. The first such period is not counted, so that short computations need no system call.
    static constexpr Micros slice{10'000};
    /// The messageId of the error at the limit of CPU time.
    static constexpr QLatin1StringView tooSlow{"computation.cpuLimit"};

    struct Limits
    {
        Micros cpuTime = Micros::max();
        /// Is charged what the thread allocates with operator new and has not freed yet. Nothing else may use it meanwhile.
        MemoryCharge memory{};
        std::function<bool()> isUnwanted{};
        /// Called after each slice with the CPU time and the bytes used so far. It may block, to let other computations run.
        std::function<void(Micros, std::size_t)> onSlice{};
    };

    /// For code that holds locks or changes shared state. operator new refuses nothing, so only checkpoints and the database stop it.
    /// Budgets that it creates are charged to the node, because they may outlive it.
    struct OfAnyCode
    {};

    explicit Computation(Limits limits);
    Computation(Limits limits, OfAnyCode);
    ~Computation();
    Q_DISABLE_COPY_MOVE(Computation)

    /// Null if this thread has none.
    [[nodiscard]] static Computation *current() { return innermost; }
    /// Throws LimitReached if a limit is reached, or was reached before. Call it before the result is used.
    void check();
    /// As check() for the thread's computation, if that is OfAnyCode, but it returns the error.
    [[nodiscard]] static Result<void> withinLimits();
    [[nodiscard]] bool isOfAnyCode() const { return m_isOfAnyCode; }
    [[nodiscard]] bool measuresMemory() const { return m_limits.memory && !m_isOfAnyCode; }
    /// What it has allocated and not freed.
    [[nodiscard]] std::size_t heldBytes() const { return static_cast<std::size_t>(std::max<std::ptrdiff_t>(m_bytes, 0)); }
    /// The most bytes that it has held at once.
    [[nodiscard]] std::size_t peakBytes() const { return static_cast<std::size_t>(m_peak); }

    // For operator new and delete; see allocation.cpp.
    /// Throws LimitReached unless the budget has room for @p bytes more.
    void reserve(std::size_t bytes);
    void countBytes(std::ptrdiff_t change)
    {
        m_bytes += change;
        m_peak = std::max(m_peak, m_bytes);
        if (m_bytes > m_charged)
            m_countdown = 0;
    }

private:
    friend void checkpoint();

    [[noreturn]] void stop(const Error &error);
    void endSlice();

    static inline constinit thread_local Computation *innermost = nullptr;

    Computation *const m_outer;
    const Limits m_limits;
    std::ptrdiff_t m_bytes = 0, m_peak = 0, m_charged = 0; // m_bytes is negative if it has freed more of its input than it has allocated
    int m_countdown = 0; // checkpoints until the next check
    bool m_isOfAnyCode = false;
    std::chrono::steady_clock::time_point m_sliceEnd;
    std::optional<Micros> m_cpuTimeAtStart;
    std::optional<Error> m_error;
};

/// Call in each loop whose length or memory depends on a user's data. It usually costs a few instructions. It may throw LimitReached, or
/// wait for other computations, so never call it in a destructor or with a lock held.
inline void checkpoint()
{
    if (Computation *computation = Computation::innermost; computation && --computation->m_countdown < 0)
        computation->check();
}

/// The CPU time that this thread has used.
[[nodiscard]] std::chrono::microseconds threadTime();

} // namespace mdash
