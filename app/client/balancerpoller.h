#pragma once

#include "client/clusterclient.h"

namespace mdash::console {

/// The load balancer, as seen from this computer.
struct BalancerStatus
{
    enum class State {
        Unknown, // not polled yet, or a public URL that has never responded to this console
        Up,
        NoNode, // it responds, but no node responds through it
        Down,
    };
    QUrl url; // empty if no load balancer is known
    State state = State::Unknown;
    QString problem; // message

    [[nodiscard]] bool isFailing() const { return state == State::NoNode || state == State::Down; }
    friend bool operator==(const BalancerStatus &, const BalancerStatus &) = default;
};

/// Polls /readyz through the load balancer, without credentials, whichever address the client uses.
class BalancerPoller final : public QObject
{
    Q_OBJECT

public:
    explicit BalancerPoller(ClusterClient &client) : m_client(client) {}

    /// At most one request is in flight.
    void poll();
    /// Polls if the client has found another load balancer.
    void followAddress();
    [[nodiscard]] const BalancerStatus &status() const { return m_status; }

Q_SIGNALS:
    void changed();

private:
    void record(const NodeOutcome &outcome);

    ClusterClient &m_client;
    BalancerStatus m_status;
    bool m_isPolling = false, m_hasFailed = false;
};

} // namespace mdash::console
