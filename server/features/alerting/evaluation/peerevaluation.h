#pragma once

#include "features/alerting/evaluation/alertoutcome.h"
#include "features/alerting/evaluation/alertshards.h"

#include <mutex>

namespace mdash {

/// In outage mode, each node is the only evaluator of its working copy. This class takes the place of the shared database: it reports which
/// peers reach a data source, and passes on their results for rules that this node cannot evaluate. Thread-safe.
class PeerEvaluation
{
public:
    /// The start of the failure by data source, or TimePoint() for one that responds. As in alert_source_reach.
    using Reach = std::map<AlertSource, TimePoint>;
    struct Evaluated
    {
        OrgId orgId;
        QString ruleUid;
        int ruleVersion = 0;
        AlertOutcome outcome;

        [[nodiscard]] QByteArray bytes() const;
        [[nodiscard]] static std::optional<Evaluated> fromBytes(const QByteArray &bytes);
    };

    // For outage mode:
    /// @p peers are those that evaluate on their copies, by id.
    void setPeers(std::map<QString, Reach> peers);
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
    /// Keeps a successful @p outcome if a peer cannot reach a data source of @p rule.
    void offer(const PreparedRule &rule, const AlertOutcome &outcome);
    [[nodiscard]] std::vector<Evaluated> takeReceived();
    [[nodiscard]] bool isLeftToPeers(const AlertSource &source) const;

private:
    mutable std::mutex m_mutex; // guards the members below
    std::map<QString, Reach> m_peers;
    std::set<AlertSource> m_failingAtPeers, m_leftToPeers;
    Reach m_own;
    std::vector<Evaluated> m_offered, m_received;
};

} // namespace mdash
