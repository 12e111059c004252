#pragma once

#include "features/alerting/rules/alertgrid.h"
#include "platform/cluster/bootclock.h"
#include "platform/storage/database.h"

#include <array>
#include <map>
#include <set>

namespace mdash {

/// Who evaluates rules: `[unified_alerting] evaluation_mode`. In each of them the holder of a rule's shard writes its state.
enum class EvaluationMode {
    All, // every node evaluates every rule
    Shard, // each node the rules of its shards
    Single, // one node holds all shards
};

using AlertSource = std::pair<OrgId, std::string>; // a data source by its uid

/// What the nodes that evaluate say of a data source; those that have not tried it yet are in neither.
struct SourceReach
{
    std::map<QString, qint64> failing; // since when
    std::set<QString> answered;
};

/// What one statement tells a node of the others and of what has changed.
struct AlertClusterLook
{
    struct Shard
    {
        QString owner; // "node id/incarnation"; of the last holder if the lease is over
        qint64 epoch = 0, leaseUntil = 0, evaluatedTo = 0;
    };
    qint64 now = 0; // the database's clock, ms
    std::array<Shard, AlertGrid::shards> shards;
    std::vector<QString> evaluators; // ready nodes that may hold shards, as owners, sorted
    qint64 rulesChange = 0, configChange = 0; // numbers of the last writes
    std::map<AlertSource, SourceReach> sources; // that some node cannot reach, or could not lately
};
[[nodiscard]] Result<AlertClusterLook> lookAtAlertCluster(Database &database);

/// What a node does about shards after a look.
struct ShardPlan
{
    std::vector<int> take, give;
};

/// Holds shards for a node: takes what is free, renews, and gives away what another node should have. One thread, but for what says
/// otherwise.
class AlertShards
{
public:
    static constexpr Millis leaseTime{15'000}, renewEvery{5'000}, lookEvery{2'000};
    static constexpr Millis settled{30'000}; // membership unchanged, before shards move
    static constexpr std::size_t mostMoves = 8; // in 5 s
    static constexpr Millis clockJump{2'000}, suspension{38'000};

    AlertShards(QString owner, EvaluationMode mode, const BootClock &clock);

    /// One round. Answers what it saw, with the shards that it took; nothing is taken and all is given back unless @p mayHold.
    Result<AlertClusterLook> run(Database &database, bool mayHold);
    /// Makes the lease last; @p recordedTo is up to when all rules of the node's shards are recorded.
    Result<void> renewDue(Database &database, qint64 recordedTo);
    /// Lets others take all of them at once, and tells them.
    Result<void> giveBack(Database &database);
    /// A rule came from a shard with a higher epoch, which its state must not fall below.
    Result<void> raise(Database &database, int shard, qint64 epoch);

    using ShardsOfSources = std::map<AlertSource, std::set<int>>;
    /// Which shards have rules that ask the sources of the last look: they go to nodes that reach these.
    void setShardsOfSources(ShardsOfSources shards) { m_shardsOfSources = std::move(shards); }

    /// Epoch of a shard that this node holds, else 0. Any thread.
    [[nodiscard]] qint64 epochOf(int shard) const { return m_epochs.at(static_cast<std::size_t>(shard)); }
    [[nodiscard]] int heldCount() const; // any thread
    [[nodiscard]] qint64 highestEpoch() const; // any thread

    [[nodiscard]] static ShardPlan plan(const AlertClusterLook &look, const QString &owner, EvaluationMode mode, bool isSettled,
                                        bool takesOver, const ShardsOfSources &shardsOfSources = {});

private:
    void note(const AlertClusterLook &look);
    [[nodiscard]] bool takesOver(const AlertClusterLook &look);
    Result<void> give(Database &database, const std::vector<int> &shards);

    const QString m_owner;
    const EvaluationMode m_mode;
    const BootClock &m_clock;
    std::array<std::atomic<qint64>, AlertGrid::shards> m_epochs{};
    std::vector<QString> m_evaluators;
    ShardsOfSources m_shardsOfSources;
    std::optional<Millis> m_databaseLead; // of the database's clock before m_clock
    Millis m_changedAt{0}, m_movedAt{0}, m_renewedAt{0}, m_suspendedTo{0};
};

} // namespace mdash
