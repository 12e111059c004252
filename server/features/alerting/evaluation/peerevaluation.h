#pragma once

#include "features/alerting/evaluation/alertoutcome.h"
#include "features/alerting/evaluation/alertshards.h"

#include <mutex>

namespace mdash {

/// In outage mode, each node is the only evaluator of its working copy. This class takes the place of the shared database: it reports which
/// peers reach a data source, and passes on their results for rules that this node cannot or need not evaluate. Thread-safe.
class PeerEvaluation
{
public:
    /// The start of the failure by data source, or TimePoint() for one that responds. As in alert_source_reach.
    using Reach = std::map<AlertSource, TimePoint>;
    struct Evaluated
    {
        OrgId orgId;
        QString ruleUid;
        int ruleVersion = 0; // 0: the evaluation has failed, so each node must try for itself
        AlertOutcome outcome;

        [[nodiscard]] QByteArray bytes() const;
        [[nodiscard]] static std::optional<Evaluated> fromBytes(const QByteArray &bytes);
    };

    // For outage mode:
    /// @p peers are those that evaluate on their copies, by id.
    void setPeers(std::map<QString, Reach> peers);
    /// Divides the shards among the node @p id and @p peers, which maps ids to the shards that they have announced. Returns those of this
    /// node. It also evaluates the shards that no peer announces, so nodes that see different peers leave nothing out.
    [[nodiscard]] ShardSet shareShards(const QString &id, const std::map<QString, ShardSet> &peers);
    [[nodiscard]] Reach ownReach() const;
    [[nodiscard]] std::vector<Evaluated> takeOffered();
    void receive(Evaluated result);
    /// The data sources that a peer reaches and this node does not.
    [[nodiscard]] std::set<AlertSource> reachedOnlyByPeers() const;
    /// For the node's own features, which cannot ask the peers. They store the states afterwards, so they must have the same results.
    void leaveToPeers(std::set<AlertSource> sources);

    // For the evaluation:
    /// Notes what @p owner reaches, and returns @p snapshot with the peers added.
    [[nodiscard]] AlertClusterSnapshot merge(AlertClusterSnapshot snapshot, const QString &owner);
    /// Keeps @p outcome if a peer cannot reach a data source of @p rule, or leaves the rule to this node. Ordered rules are never left.
    void offer(const PreparedRule &rule, const AlertOutcome &outcome, bool isOrdered);
    [[nodiscard]] bool isEvaluatedByPeer(const PreparedRule &rule) const;
    [[nodiscard]] std::vector<Evaluated> takeReceived();
    [[nodiscard]] bool isLeftToPeers(const AlertSource &source) const;

    std::atomic<bool> sharesShards{false}; // in all evaluation modes but `all`
    std::atomic<bool> hasBilledRules{false}; // these are shared in that mode too
    std::atomic<qint64> skippedOnCopy{0}; // evaluations that the node's metrics have yet to count

private:
    [[nodiscard]] bool failsAtPeer(const PreparedRule &rule) const;

    mutable std::mutex m_mutex; // guards the members below
    std::map<QString, Reach> m_peers;
    std::set<AlertSource> m_failingAtPeers, m_leftToPeers;
    Reach m_own;
    ShardSet m_offeredShards, m_shardsOfPeers;
    std::vector<Evaluated> m_offered, m_received;
};

} // namespace mdash
