#include "simulator/fibers.h"

#include "base/computation.h"
#include "platform/work/threadkilled.h"
#include "platform/work/work.h"

#include <utility>

namespace mdash::simulator {
namespace {

constexpr std::size_t stackSize = 1 << 20;
Fiber *startingFiber = nullptr; // makecontext() cannot pass a pointer

/// Fibers share the thread's variables, so each puts its work and its limits aside while others run.
void switchFiber(ucontext_t &from, ucontext_t &to)
{
    static const Work none;
    const Computation withoutLimits({});
    none.run([&] { swapcontext(&from, &to); });
}

} // namespace

void Scheduler::resume(Fiber &fiber)
{
    Fiber *const caller = std::exchange(m_current, &fiber);
    startingFiber = &fiber;
    fiber.m_hasStarted = true;
    switchFiber(fiber.m_caller, fiber.m_context);
    m_current = caller;
}

void Scheduler::runUntil(Millis time)
{
    for (;;) {
        Fiber *next = nullptr;
        for (Fiber *fiber : m_fibers) {
            if (!fiber->m_hasEnded && !fiber->m_isFrozen && fiber->m_wakesAt <= time && (!next || fiber->m_wakesAt < next->m_wakesAt))
                next = fiber;
        }
        m_now = std::max(m_now, next ? next->m_wakesAt : time);
        if (!next)
            return;
        resume(*next);
    }
}

void Scheduler::suspend(Millis time, bool mayBeWoken)
{
    if (!m_current || m_current->m_isKilled)
        return;
    Fiber &fiber = *m_current;
    fiber.m_wakesAt = m_now + time;
    fiber.m_mayBeWoken = mayBeWoken;
    switchFiber(fiber.m_context, fiber.m_caller);
    if (fiber.m_isKilled)
        throw ThreadKilled();
}

void Scheduler::sleep(Millis time)
{
    if (m_current && time + m_current->m_owed > Millis(0))
        suspend(time + std::exchange(m_current->m_owed, Millis(0)), false);
}

void Scheduler::wait(Millis time)
{
    sleep(Millis(0));
    if (!m_current)
        return;
    if (!m_current->m_isWoken)
        suspend(time, true);
    m_current->m_isWoken = false;
}

void Scheduler::owe(Millis time, Millis limit)
{
    if (m_current)
        m_current->m_owed = std::min(m_current->m_owed + time, limit - m_now);
}

Fiber::Fiber(Scheduler &scheduler, const bool &isFrozen, std::function<void()> run)
    : m_scheduler(scheduler), m_isFrozen(isFrozen), m_run(std::move(run)), m_stack(new char[stackSize]), m_wakesAt(scheduler.now())
{
    getcontext(&m_context);
    m_context.uc_stack = {m_stack.get(), 0, stackSize};
    m_context.uc_link = &m_caller;
    makecontext(&m_context, start, 0);
    scheduler.m_fibers.push_back(this);
}

Fiber::~Fiber()
{
    m_isKilled = true;
    if (m_hasStarted && !m_hasEnded)
        m_scheduler.resume(*this);
    std::erase(m_scheduler.m_fibers, this);
}

void Fiber::start()
{
    Fiber &fiber = *startingFiber;
    const Computation withoutLimits({}); // the current one is on the caller's stack
    try {
        fiber.m_run();
    } catch (const ThreadKilled &) { // NOLINT(bugprone-empty-catch): the stack has been unwound
    }
    fiber.m_hasEnded = true;
}

void Fiber::wake()
{
    m_isWoken = true;
    if (m_mayBeWoken)
        m_wakesAt = std::min(m_wakesAt, m_scheduler.now());
}

} // namespace mdash::simulator
