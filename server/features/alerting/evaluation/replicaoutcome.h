#pragma once

#include "features/alerting/evaluation/alertoutcome.h"

#include <mutex>

// Joins the outcomes of a rule on the replicas of its data sources. replicaverdict.h decides what they mean for each alert.
namespace mdash {

class ReplicaMonitor;

/// The outcome of a rule on the data of one replica alone.
struct ServerOutcome
{
    enum class Failure {
        None,
        Slow, // it was not waited for
        Unanswered, // the connection has failed or timed out
        Overloaded, // it has responded with an error that may pass
        Refused, // any other error, also in an expression, or an incomplete result
    };
    QueriedServer server;
    AlertOutcome outcome;
    Failure failure = Failure::None;
    bool isLate = false; // it is from an earlier evaluation time
};
using LateOutcomes = std::map<ServerId, std::shared_ptr<const ServerOutcome>>;

/// The results of the replicas that a rule's evaluations do not wait for. Thread-safe.
class LateServers
{
public:
    [[nodiscard]] LateOutcomes outcomes() const;
    /// Call after each evaluation, which has used outcomes(). Returns the servers to ask; call end() for each.
    [[nodiscard]] std::vector<ServerId> follow(const std::vector<AlertOutcome::Server> &servers);
    /// @p outcome may be null.
    void end(ServerId server, std::shared_ptr<const ServerOutcome> outcome);
    /// Call when the rule has changed.
    void dropOutcomes();

private:
    mutable std::mutex m_mutex;
    std::unique_ptr<std::pair<LateOutcomes, std::set<ServerId>>> m_late; // with those that are being asked; null for most rules
};

/// For the results of queries to @p server alone.
[[nodiscard]] ServerOutcome evaluateServer(const PreparedRule &rule, TimePoint tick, const QueryResults &data, ServerId server);
/// As evaluateOneReplica(), with the series of all replicas. One that has not responded is represented by its @p late outcome.
[[nodiscard]] AlertOutcome evaluateResults(const PreparedRule &rule, TimePoint tick, const QueryResults &data,
                                           const LateOutcomes &late = {});
/// Tells @p monitor what each replica has given, and marks those that have outlasted its patience as down.
void reportReplicas(ReplicaMonitor &monitor, const PreparedRule &rule, AlertOutcome &outcome);

} // namespace mdash
