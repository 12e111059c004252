#pragma once

#include "features/alerting/rules/evaluationschedule.h"
#include "features/alerting/states/evaluationreport.h"
#include "platform/cluster/bootclock.h"
#include "platform/cluster/clockjumpguard.h"
#include "platform/cluster/outagetimers.h"
#include "platform/storage/database.h"

#include <array>
#include <bitset>
#include <map>
#include <set>

namespace mdash {

/// Which nodes evaluate rules: `[unified_alerting] evaluation_mode`. In every mode, the owner of a rule's shard writes its state.
enum class EvaluationMode {
    All, // every node evaluates every rule
    Shard, // each node evaluates the rules of its shards
    Single, // one node owns all shards
};

using ShardSet = std::bitset<EvaluationSchedule::shards>;
using AlertSource = std::pair<OrgId, std::string>; // a data source by its uid

/// The connectivity of the evaluating nodes to a data source. Nodes that have not probed it yet are in neither collection.
struct SourceConnectivity
{
    std::map<QString, TimePoint> failing; // start of the failure, by node
    std::set<QString> responded;
};

/// The state of the other nodes and the change counters, read in one statement.
struct AlertClusterSnapshot
{
    struct Shard
    {
        QString owner; // "node id/incarnation"; the last owner if the lease has expired
        qint64 epoch = 0;
        TimePoint leaseUntil{}, evaluatedTo{};
        TimePoint resumedAt{}; // see OutageRecovery
    };
    struct Node
    {
        QString owner;
        TimePoint startedAt{}, heartbeatAt{};
    };
    TimePoint now{}; // the database's clock
    std::array<Shard, EvaluationSchedule::shards> shards;
    std::vector<QString> evaluators; // ready nodes that may own shards, as owner strings, sorted
    std::vector<Node> nodes; // the evaluators, and those that have stopped responding without leaving
    qint64 rulesChange = 0, configChange = 0; // change counters
    std::map<AlertSource, SourceConnectivity> sources; // those that some node cannot reach, or recently could not
    std::vector<SourceProgress> troubledSources{}; // from the heartbeats of all running nodes
    std::vector<UnstoredRule> unstoredRules{}; // likewise
};
[[nodiscard]] Result<AlertClusterSnapshot> readAlertClusterSnapshot(Database &database);

/// The shard changes that a node makes after a poll.
struct ShardPlan
{
    std::vector<int> acquire, release;
};

/// Since when a node has been using the database without interruption, by the database's clock.
struct ConnectedSince
{
    TimePoint time{};
    bool isReconnection = false; // false: since its start
};

/// Manages a node's shard leases: acquires free shards, renews leases, and releases shards that another node should own. Use from one
/// thread unless noted otherwise.
class AlertShards
{
public:
    static constexpr Millis leaseDuration = timers::shardLease, renewInterval = timers::shardRenewal, pollInterval = timers::shardPoll;
    static constexpr Millis membershipStableTime{30'000}; // how long membership must be unchanged before shards move
    static constexpr Millis resultsWaitTime{20'000}; // after an outage, how long a shard is reserved for nodes that kept evaluating it
    static constexpr std::size_t maxMoves = 8; // per 5 s

    AlertShards(QString owner, EvaluationMode mode, const BootClock &clock);

    /// Runs one round and returns the snapshot, including newly acquired shards. Unless @p mayHold is true, acquires nothing and releases
    /// all shards. Otherwise it does not give away those in @p unstored, whose changes only this node knows.
    Result<AlertClusterSnapshot> run(Database &database, bool mayHold, ShardSet unstored = {});
    /// Call when a round has failed because the database is unavailable.
    void markDisconnected() { m_isDisconnected = true; }
    [[nodiscard]] TimePoint connectedAt() const { return m_connected.time; }
    [[nodiscard]] EvaluationMode mode() const { return m_mode; }
    /// Renews the leases. All rules of the node's shards are recorded up to @p recordedTo.
    Result<void> renewDue(Database &database, TimePoint recordedTo);
    /// Call between the steps of long work. A lost lease would give the same work to the next node.
    Result<void> keepLeases(Database &database);
    /// Releases all shards for immediate takeover and notifies the other nodes.
    Result<void> releaseAll(Database &database);
    /// Call when a rule came from a shard with a higher epoch. The epoch of a rule's state must never decrease.
    Result<void> raiseEpoch(Database &database, int shard, qint64 epoch);

    using ShardsOfSources = std::map<AlertSource, std::set<int>>;
    /// Sets which shards have rules that query the data sources of the last snapshot. These shards move to nodes that can reach the data
    /// sources.
    void setShardsOfSources(ShardsOfSources shards) { m_shardsOfSources = std::move(shards); }

    /// The epoch of a shard that this node owns, otherwise 0. Callable from any thread.
    [[nodiscard]] qint64 epochOf(int shard) const { return m_epochs.at(static_cast<std::size_t>(shard)); }
    [[nodiscard]] ShardSet held() const; // any thread
    [[nodiscard]] int heldCount() const { return static_cast<int>(held().count()); }
    [[nodiscard]] qint64 highestEpoch() const; // any thread

    [[nodiscard]] static ShardPlan plan(const AlertClusterSnapshot &snapshot, const QString &owner, EvaluationMode mode, bool isStable,
                                        bool mayTakeOver, const ShardsOfSources &shardsOfSources = {}, ConnectedSince connected = {});

private:
    void record(const AlertClusterSnapshot &snapshot);
    Result<void> noticeOutage(Database &database, TimePoint now);
    Result<void> release(Database &database, const std::vector<int> &shards);

    const QString m_owner;
    const EvaluationMode m_mode;
    const BootClock &m_clock;
    std::array<std::atomic<qint64>, EvaluationSchedule::shards> m_epochs{};
    std::vector<QString> m_evaluators;
    ShardsOfSources m_shardsOfSources;
    ClockJumpGuard m_clockJumps;
    ConnectedSince m_connected;
    TimePoint m_polledAt{};
    bool m_isDisconnected = false;
    Millis m_changedAt{0}, m_movedAt{0}, m_renewedAt{0};
};

} // namespace mdash
