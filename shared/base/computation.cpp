#include "base/computation.h"

#include <ctime>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

constexpr std::ptrdiff_t chargeStep = 256 << 10; // keeps most checks away from the node's shared counters

std::chrono::microseconds threadTime()
{
    timespec used{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return std::chrono::seconds(used.tv_sec) + std::chrono::microseconds(used.tv_nsec / 1'000);
}

Computation::Computation(Limits limits)
    : m_outer(innermost), m_limits(std::move(limits)), m_sliceEnd(std::chrono::steady_clock::now() + slice)
{
    innermost = this;
}

Computation::Computation(Limits limits, OfAnyCode) : Computation(std::move(limits))
{
    m_isOfAnyCode = true;
    m_charged = 4 * chargeStep; // free of charge, so that small requests are served by a node whose budget is used up
}

Computation::~Computation()
{
    innermost = m_outer;
}

void Computation::stop(const Error &error)
{
    m_error = error;
    m_countdown = 0;
    throw LimitReached(error);
}

void Computation::reserve(std::size_t bytes)
{
    const std::ptrdiff_t needed =
        std::max<std::ptrdiff_t>(0, m_bytes + static_cast<std::ptrdiff_t>(std::min<std::size_t>(bytes, PTRDIFF_MAX / 2)));
    if (needed <= m_charged && needed + 4 * chargeStep >= m_charged)
        return;
    if (const auto room = m_limits.memory.resize(static_cast<std::size_t>(needed + chargeStep)); !room)
        stop(room.error());
    m_charged = needed + chargeStep;
}

void Computation::endSlice()
{
    const Micros now = threadTime(), used = now - m_cpuTimeAtStart.emplace(m_cpuTimeAtStart.value_or(now));
    if (used > m_limits.cpuTime) {
        const UserText text =
            userText("computation.cpuLimit", u"The computation needs more than %1 s of CPU time: query less data, or use fewer steps"_s,
                     std::chrono::duration<double>(m_limits.cpuTime).count());
        stop({ErrorCode::TooLarge, text, tooSlow});
    }
    if (m_limits.onSlice)
        m_limits.onSlice(used, m_limits.memory.bytes());
    if (m_limits.isUnwanted && m_limits.isUnwanted())
        stop({ErrorCode::Unavailable, userText("computation.cancelled", u"The computation was cancelled"_s)});
    m_sliceEnd = std::chrono::steady_clock::now() + slice;
}

void Computation::check()
{
    constexpr int checkpointsPerCheck = 128;
    if (m_error) // a library has caught the first exception
        stop(*m_error);
    m_countdown = checkpointsPerCheck;
    reserve(0);
    if (std::chrono::steady_clock::now() >= m_sliceEnd)
        endSlice();
}

Result<void> Computation::withinLimits()
{
    try {
        if (innermost && innermost->m_isOfAnyCode)
            innermost->check();
        return {};
    } catch (const LimitReached &limit) {
        return tl::unexpected(limit.error);
    }
}

} // namespace mdash
