#pragma once

#include "features/datasources/queries/datasourcequery.h"

#include <functional>
#include <mutex>
#include <set>

namespace mdash {

/// Whether @p error may be caused by the network or the other server rather than by the query.
[[nodiscard]] bool isConnectivityError(const Error &error);

/// The fields of a heartbeat that list replicas, each as replicaKey().
inline constexpr char failingReplicasField[] = "failingReplicas", differingReplicasField[] = "differingReplicas",
                      reachedReplicasField[] = "reachedReplicas";
/// Position 0 is the data source's URL.
[[nodiscard]] QString replicaKey(DataSourceId source, std::size_t position);
[[nodiscard]] DataSourceSettings replicaAt(DataSourceSettings source, std::size_t position);

/// Knows the health of the replicas of data sources, as this node sees them. A replica is probed once a request to it has failed or is
/// slow, for as long as it is not well, and after a minute without a response. Thread-safe.
class ReplicaMonitor
{
public:
    /// Runs a step of the current Work later.
    using Delay = std::function<void(Millis, std::function<void()>)>;
    using Probe = std::function<QFuture<Result<UserText>>(const DataSourceSettings &)>;
    /// The settings of a data source for each of its URLs. They have no replicas themselves.
    using Replicas = std::vector<DataSourceSettings>;
    enum class Choice {
        All,
        Running, // those that are not down, or all if there is none
        Prompt, // of these, those that are not slow, or all if there is none
        BestFirst, // those that are not well or have lately failed come last
    };
    /// What a replica has given a rule at one evaluation.
    struct RuleResult
    {
        TimePoint tick;
        Millis interval;
        bool isUnknown = false;
        bool agrees = false; // it has a series on which another replica agrees
        std::set<std::string> lacks{}; // what only others have: the hashes of true series, and "" for any data at all
    };
    struct Listed
    {
        QStringList keys;
        UserTextList names;
    };
    struct Findings
    {
        Listed failing, failingRules, differing, reached;
    };
    /// A replica that gives a rule only "unknown" for this long counts as down for it.
    static constexpr Millis patienceWithUnknown = std::chrono::minutes(5);

    explicit ReplicaMonitor(Delay given = [](Millis, const std::function<void()> &) {}) : delay(std::move(given)) {}

    [[nodiscard]] Replicas choose(const DataSourceSettings &source, Choice choice);
    /// A server that accepts connections is running, however busy it is.
    [[nodiscard]] bool isDown(const DataSourceSettings &replica);
    /// Has @p replica probed. Returns true if it is not well while another one is, so that waiting for it is of no use.
    bool suspect(const DataSourceSettings &replica);
    void reportResponse(const DataSourceSettings &replica);
    /// Call when @p replica has failed a request that another one has served.
    void reportFailure(const DataSourceSettings &replica);
    /// Call when a request has stopped waiting for @p replica.
    void reportLate(const DataSourceSettings &replica);
    /// Returns true if @p server counts as down for the rule, because it has outlasted patienceWithUnknown.
    bool reportRule(const QueriedServer &server, const QString &ruleUid, RuleResult result);
    /// Call every second, from one thread.
    Findings tick(const Probe &probe);
    /// Those of the last tick().
    [[nodiscard]] Findings findings();
    /// Call when a data source has changed or is deleted.
    void forget(const std::string &uid);

    const Delay delay;

private:
    enum class Health { Untried, Well, Busy, Down };
    /// Evaluations of a rule in a row at which something was wrong.
    struct Streak
    {
        TimePoint since{}, last{};
        int count = 0;
        qint64 expiresAt = 0; // if the rule is no longer evaluated
        std::set<std::string> lacks{}; // at each of them
    };
    struct State
    {
        Health health = Health::Untried;
        bool isSuspect = true;
        qint64 heardAt = 0, probedAt = 0;
        qint64 failsUntil = 0, avoidedUntil = 0, avoidance = 0; // the last doubles until it responds
        qint64 slowUntil = 0, lateSince = 0, lateCount = 0;
        std::optional<QFuture<Result<UserText>>> probe{};
        std::map<QString, Streak> unknown{}, differing{}; // by rule
        TimePoint agreedAt{};

        [[nodiscard]] bool isUnwell() const { return health >= Health::Busy; }
    };
    struct Source
    {
        DataSourceSettings settings;
        std::vector<State> states; // by position
        qint64 keptUntil = 0;
    };
    [[nodiscard]] State *find(const DataSourceSettings &replica);
    void followProbe(State &state, const DataSourceSettings &source, std::size_t position, const Probe &probe) const;
    void addFindings(State &state, const DataSourceSettings &source, std::size_t position);

    std::mutex m_mutex; // guards the members below
    std::map<DataSourceId, Source> m_sources;
    Findings m_findings;
    qint64 m_ticks = 0; // the clock of all these times, so that a node that is short of CPU blames no replica
};

} // namespace mdash
