#pragma once

#include "base/clock.h"
#include "base/usertext.h"
#include "platform/cluster/bootclock.h"
#include "platform/cluster/nodestate.h"

#include <QString>

#include <atomic>
#include <functional>
#include <mutex>
#include <string>

namespace mdash {

class JsonWriter;

/// What a node knows of its own health, kept in memory so that it is told without a worker or a
/// connection. Thread-safe.
class HealthService
{
public:
    /// @p clock goes on evenly when somebody corrects the date.
    explicit HealthService(const BootClock &clock) : m_clock(clock) {}

    /// @p stalledForMs says how long the workers have finished nothing while requests waited.
    void setStallProbe(std::function<qint64()> stalledForMs);
    void setState(NodeState state);
    [[nodiscard]] NodeState state() const { return m_state; }
    /// The node drains, and will not serve again as after an administrator's order.
    void beginEnd();
    [[nodiscard]] bool isEnding() const { return m_isEnding; }
    /// While starting: whom the node waits for, and how far the schema is. @p schema such as "12 of 30".
    void setProgress(const UserText &waitingFor, const QString &schema);
    /// Since the node began to drain; 0 unless it is draining.
    [[nodiscard]] Millis drainingFor() const { return Millis(m_state == NodeState::Draining ? now() - m_drainingSince : 0); }
    /// Empty unless the node waits for something.
    [[nodiscard]] QString waitingFor() const;
    /// What is wrong with a database that responds: @p reason is the category for /readyz, @p problem a fixed sentence. Both are empty
    /// if nothing is wrong. True if that is a change.
    bool setDatabaseProblem(std::string_view reason, const UserText &problem);
    /// Why the database counts as failing: it is read-only rather than unreachable.
    void setCertificateRejected(bool isRejected) { m_isCertificateRejected = isRejected; }
    void setDatabaseReadOnly(bool isReadOnly) { m_isDatabaseReadOnly = isReadOnly; }
    void onMainLoopTick() { m_tickedAt = now(); }
    void onDatabaseAnswered() { m_databaseAt = now(); }
    /// How far behind the event bus this node is.
    void setEventLag(std::chrono::milliseconds lag) { m_eventLagMs = lag.count(); }

    /// Main loop ticked ≤ 10 s ago and workers finished something ≤ 60 s ago, or had nothing to do. No watched thread is stuck.
    [[nodiscard]] bool isAlive() const;
    /// State ready, and the database answered ≤ 10 s ago and has no problem.
    [[nodiscard]] bool isReady() const;
    /// The database answered ≤ 5 s ago.
    [[nodiscard]] bool isDatabaseFine() const { return now() - m_databaseAt <= DatabaseFineMs; }
    /// The body of /readyz. It needs no sign-in, so it names no host or user and quotes no driver.
    [[nodiscard]] std::string readiness(const std::function<void(JsonWriter &)> &addFields = {}) const;

private:
    static constexpr qint64 DatabaseFineMs = 5'000;
    static constexpr qint64 Never = -3'600'000; // before the machine's start
    [[nodiscard]] qint64 now() const { return m_clock.now().count(); }
    /// The category and the sentence; both empty for a healthy node. Call with m_mutex held.
    [[nodiscard]] std::pair<std::string_view, UserText> obstacle() const;

    const BootClock &m_clock;
    std::atomic<NodeState> m_state{NodeState::Starting};
    std::atomic<bool> m_isEnding{false}, m_isDatabaseReadOnly{false}, m_isCertificateRejected{false};
    std::atomic<qint64> m_tickedAt{Never}, m_databaseAt{Never}, m_drainingSince{Never}; // ms
    mutable std::atomic<bool> m_wasStuck{false};
    std::atomic<qint64> m_eventLagMs{0};
    mutable std::mutex m_mutex; // for what follows
    std::function<qint64()> m_stalledForMs;
    UserText m_waitingFor, m_databaseProblem;
    QString m_schema;
    std::string m_databaseReason;
};

} // namespace mdash
