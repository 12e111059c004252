#include "platform/storage/databasegate.h"

#include "base/runningtime.h"

#include <algorithm>
#include <thread>

namespace mdash {

namespace {

constexpr std::chrono::milliseconds betweenOpenings{10};
constexpr std::chrono::milliseconds usualSilence{800}; // the cluster thread gets a response every 750 ms

} // namespace

quint64 DatabaseGate::doubts() const
{
    const std::lock_guard lock(m_mutex);
    return m_doubts;
}

void DatabaseGate::tell(bool isOpen)
{
    for (const auto &changed : m_onChange)
        changed(isOpen);
}

DatabaseGate::Instant::duration DatabaseGate::pauseAt(Instant now) const
{
    return m_isOpen ? std::max<Instant::duration>(now - m_answeredAt - usualSilence, {}) : Instant::duration();
}

void DatabaseGate::recordResponse()
{
    const Instant now = std::chrono::steady_clock::now();
    m_pauses += pauseAt(now);
    m_answeredAt = now;
}

std::chrono::milliseconds DatabaseGate::timeWithoutPauses() const
{
    const std::lock_guard lock(m_mutex);
    const Instant now = std::chrono::steady_clock::now();
    return std::chrono::duration_cast<std::chrono::milliseconds>(now.time_since_epoch() - m_pauses - pauseAt(now));
}

void DatabaseGate::answered(quint64 doubts)
{
    const bool opens = !isOpen(); // only the probe changes that
    if (opens)
        tell(true);
    {
        const std::lock_guard lock(m_mutex);
        recordResponse();
        m_isOpen = true;
        m_settled = doubts;
    }
    m_answered.notify_all();
}

void DatabaseGate::silent(quint64 doubts)
{
    bool closes = false;
    {
        const std::lock_guard lock(m_mutex);
        closes = std::exchange(m_isOpen, false);
        m_settled = doubts;
    }
    m_answered.notify_all();
    sockets.cutAll();
    if (closes)
        tell(false);
}

bool DatabaseGate::waitForDoubt(quint64 doubts, std::chrono::milliseconds pause)
{
    std::unique_lock lock(m_mutex);
    const auto isOver = [&] { return m_isStopping || (m_isOpen && m_doubts > doubts); };
    auto since = std::chrono::steady_clock::now();
    while (!m_asked.wait_until(lock, since + pause, isOver) && m_answeredAt > since)
        since = m_answeredAt;
    return !m_isStopping;
}

void DatabaseGate::heard()
{
    const std::lock_guard lock(m_mutex);
    recordResponse();
}

void DatabaseGate::stop()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isStopping = true;
    }
    m_asked.notify_all();
    m_answered.notify_all();
}

bool DatabaseGate::isOpen() const
{
    const std::lock_guard lock(m_mutex);
    return m_isOpen;
}

bool DatabaseGate::pass()
{
    std::unique_lock lock(m_mutex);
    const quint64 mine = ++m_doubts;
    m_asked.notify_all();
    const auto hasAnswer = [&] { return m_isStopping || (m_isOpen && m_settled >= mine); };
    waitWhileRunning(m_answered, lock, 2 * probeTimeout, [&] { return !m_isOpen || hasAnswer(); }); // a starting node has no probe yet
    m_answered.wait_until(lock, m_answeredAt + patience, hasAnswer);
    return m_isOpen && m_settled >= mine;
}

void DatabaseGate::waitForTurn()
{
    std::chrono::steady_clock::time_point turn;
    {
        const std::lock_guard lock(m_mutex);
        turn = std::max(std::chrono::steady_clock::now(), m_nextTurn);
        m_nextTurn = turn + betweenOpenings;
    }
    std::this_thread::sleep_until(turn);
}

void DatabaseGate::countReconnect()
{
    const std::lock_guard lock(m_mutex);
    ++m_reconnects;
}

qint64 DatabaseGate::reconnects() const
{
    const std::lock_guard lock(m_mutex);
    return m_reconnects;
}

} // namespace mdash
