#pragma once

#include <atomic>
#include <functional>

namespace mdash {

/// Holds back the body of a request that must not be sent twice. The connection is opened and the headers are sent first. The sender then
/// records that the message may be delivered, and only then releases the body. Thread-safe.
class BodyGate
{
public:
    /// @p onHeadSent is called once, on the sending thread, and must be fast. The owner must later call open() or reject().
    /// @p mayWrite is called on that thread before each write of the body, and aborts the request by returning false.
    explicit BodyGate(std::function<void()> onHeadSent, std::function<bool()> mayWrite = {})
        : m_onHeadSent(std::move(onHeadSent)), m_mayWrite(std::move(mayWrite))
    {}

    /// Call Egress::resume() after open() or reject().
    void open() { m_state = State::Open; }
    /// Aborts the request without sending any of the body.
    void reject() { m_state = State::Rejected; }

    [[nodiscard]] bool isOpen() const { return m_state == State::Open; }
    [[nodiscard]] bool isRejected() const { return m_state == State::Rejected; }
    [[nodiscard]] bool mayWrite() const { return !m_mayWrite || m_mayWrite(); }
    /// Called by the transfer when it needs the body.
    void arrive()
    {
        if (!m_hasArrived.exchange(true))
            m_onHeadSent();
    }

private:
    enum class State { Closed, Open, Rejected };
    const std::function<void()> m_onHeadSent;
    const std::function<bool()> m_mayWrite;
    std::atomic<State> m_state{State::Closed};
    std::atomic<bool> m_hasArrived{false};
};

} // namespace mdash
