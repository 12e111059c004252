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

/// What a rule's earlier evaluations say about its replicas.
struct EarlierResults
{
    std::map<ServerId, std::shared_ptr<const ServerOutcome>> late{}; // that no evaluation has waited for
    std::set<ServerId> leftOut{}; // they count as down for the rule
};

/// Carries what one rule has learnt about its replicas from one evaluation to the next. Thread-safe.
class ReplicaMemory
{
public:
    [[nodiscard]] EarlierResults earlier() const;
    /// Call after each evaluation, which has used earlier(). Returns the servers to ask; call end() for each.
    [[nodiscard]] std::vector<ServerId> follow(const AlertOutcome &outcome);
    /// @p outcome may be null.
    void end(ServerId server, std::shared_ptr<const ServerOutcome> outcome);
    /// For a rule that records into another data source. Sets `keepsAlerts` if the only server with some series has no result, and names
    /// each such server in the notices, which are stored.
    void noteSoleSeries(AlertOutcome &outcome);
    /// Continues from those notices.
    void recall(const std::string &storedError);
    /// Call when the rule has changed.
    void dropOutcomes();

private:
    struct Data : EarlierResults
    {
        std::set<ServerId> asked;
        std::map<ServerId, TimePoint> knownTo; // the time of its last result that was not late
        std::map<ServerId, std::set<std::string>> soleSeries; // that only it had, at its last result
        std::string storedError; // until the next outcome
    };
    Data &data();

    mutable std::mutex m_mutex;
    std::unique_ptr<Data> m_data; // null without replicas
};

/// For the results of queries to @p server alone.
[[nodiscard]] ServerOutcome evaluateServer(const PreparedRule &rule, TimePoint tick, const QueryResults &data, ServerId server);
/// As evaluateOneReplica(), with the series of all replicas. One that has not responded is represented by its late outcome.
[[nodiscard]] AlertOutcome evaluateResults(const PreparedRule &rule, TimePoint tick, const QueryResults &data,
                                           const EarlierResults &earlier = {});
/// Tells @p monitor what each replica has given, and marks those that have outlasted its patience as down.
void reportReplicas(ReplicaMonitor &monitor, const PreparedRule &rule, AlertOutcome &outcome);

} // namespace mdash
