#pragma once

#include "features/outage/mode/outagephase.h"
#include "simulator/fibers.h"

#include <QStringList>

#include <optional>
#include <set>

namespace mdash::simulator {

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

constexpr int loadBalancer = 'z' - 'a'; // in place of a node's number

/// What a node uses a connection for.
enum class Purpose { Heartbeat, Shards, States, Flushes, Attempts, Requests, Copy };

/// Something that is broken for a time. Each kind uses the fields that its comment names.
struct Fault
{
    enum class Kind {
        Down, // the database, for `nodes`
        ReadOnly,
        Stalled, // its commits
        Slow, // for `nodes`, by `delay`
        NoConnections, // for `nodes` and the purposes in `names`
        LockedTable, // `table`; `how`: writes or reads
        LockedRows, // in `table`, of the rules in `names`
        Hanging, // statements on `table`
        FailingWrites, // to `table`, except of rows with negative keys; `how`: error or lock
        Older, // by `delay`
        Empty, // `how` it ends: returns, restore (of a backup that is `delay` old) or migrate
        Foreign, // likewise
        LateRows, // empty, and then restored by the database's tools; the rows of `table` come `delay` after the others
        Partition, // `nodes` cannot reach `others`; `how`: one-way or both-ways
        Crash,
        DataLoss, // a crash, and a return without the data directory
        Restart, // a clean stop, and a later start
        Freeze,
        Join, // `how`: evaluates or serves
        SourceUnreachable, // those in `names`, from `nodes`
        ClockStep, // of `nodes`, or of the database, by `delay`
        SlowReceiver, // by `delay`
        FailingReceiver, // `how`: refuses the connection, drops it after the body, or rejects the notification
        Authorise, // reads on `nodes`
    };
    Kind kind = Kind::Down;
    Millis from{0}, duration{0};
    std::set<int> nodes{}, others{};
    QString table{}, how{};
    QStringList names{};
    Millis delay{0};
    std::optional<OutagePhase> when{}; // from `from` on, it waits until a node is in this phase

    [[nodiscard]] Millis to() const { return from + duration; }
    [[nodiscard]] bool is(std::initializer_list<Kind> kinds) const { return std::ranges::count(kinds, kind) > 0; }
    [[nodiscard]] bool isOfDatabase() const { return kind <= Kind::LateRows; }
    [[nodiscard]] bool concerns(int node) const { return nodes.empty() || nodes.contains(node); }
    [[nodiscard]] bool overlaps(Millis begin, Millis end) const { return from <= end && to() >= begin; }
    [[nodiscard]] bool blocks(int caller, int target) const;
    [[nodiscard]] bool refuses(int node, Purpose purpose) const;
    /// As in a schedule's text.
    [[nodiscard]] QString text() const;
};

/// A series that the users watch. Its value counts its changes, so it is odd while its condition is true.
struct Signal
{
    enum class Kind { Rule, SilencedRule, Posted };
    QString name, source;
    Kind kind = Kind::Rule;
    Millis pendingFor{0};
    std::vector<Millis> changes{};

    [[nodiscard]] int valueAt(Millis time) const { return static_cast<int>(std::ranges::upper_bound(changes, time) - changes.begin()); }
    [[nodiscard]] Millis timeOf(int value) const { return changes.at(static_cast<std::size_t>(value - 1)); }
};

/// What happens to a team's replicas, definitions or receivers. See Team.
struct TeamEvent
{
    enum class Kind {
        ReplicaDown, // this and the next seven concern `server`
        ReplicaFails, // it refuses each query
        ReplicaStumbles, // it refuses every third query of a rule
        ReplicaDrops, // it closes the connections of queries, but passes its probe
        ReplicaSlow,
        ReplicaLags,
        ReplicaEmpty,
        ReplicaDisagrees, // it finds each condition false
        EditPolicy, // gives it another matcher with the same effect
        Rename, // the contact point that the rule `direct` names
        EditRule, // this and the next three concern `rule`
        MoveRule, // changes a label
        PauseRule,
        Acknowledge,
        IntegrationFails,
    };
    Kind kind = Kind::ReplicaDown;
    Millis from{0}, duration{0};
    int server = 0; // 1 or 2
    QString rule{};

    [[nodiscard]] QString text() const;
};

/// What happens to a cluster in one run. It does not depend on what the nodes do. README.md describes its text.
struct Schedule
{
    static constexpr Millis quietEnd = 4min; // without faults

    /// Ends the simulator if a line is invalid.
    [[nodiscard]] static Schedule parse(const QString &text);
    /// Uses only @p kinds, unless that is empty.
    [[nodiscard]] static Schedule random(unsigned seed, const std::vector<Fault::Kind> &kinds);
    /// With a team, and with few faults of the cluster itself.
    [[nodiscard]] static Schedule randomWithTeam(unsigned seed);
    [[nodiscard]] QString text() const;
    [[nodiscard]] bool hasTeam() const { return !teamEvents.empty(); }

    unsigned seed = 1; // for the delays of the network, and the nodes' jitter
    Millis duration = 30min;
    std::vector<bool> evaluates{}; // by node
    bool hasLoadBalancer = false, isSharded = false;
    std::vector<Signal> series{{u"first"_s, u"near"_s},
                               {u"second"_s, u"far"_s},
                               {u"pending"_s, u"near"_s, Signal::Kind::Rule, 20s},
                               {u"silenced"_s, u"near"_s, Signal::Kind::SilencedRule},
                               {u"posted"_s, {}, Signal::Kind::Posted}};
    Signal problem{u"problem"_s, {}}; // of the cluster itself
    std::vector<Fault> faults{};
    std::vector<Signal> teamSeries{{u"routed"_s, u"pair"_s, Signal::Kind::Rule, 30s}, {u"direct"_s, u"pair"_s}};
    std::vector<TeamEvent> teamEvents{};
    // Regular expressions for lines of the trace:
    QStringList expected{}, forbidden{};
    QString safeguard{}, violationWithout{};
};

// In the order of the enumerators:
extern const QStringList faultNames, teamEventNames, phaseNames, purposeNames;

} // namespace mdash::simulator
