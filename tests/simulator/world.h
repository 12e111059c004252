#pragma once

#include "features/outage/mode/outagephase.h"
#include "platform/storage/sqlfailure.h"
#include "simulator/fibers.h"

#include <QStringList>

#include <map>
#include <random>
#include <set>

namespace mdash::simulator {

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

class DatabaseServer;
class SimulatedNode;

constexpr TimePoint startOfTime{Millis(1'800'000'000'000)};
constexpr OrgId mainOrg{1};
constexpr int loadBalancer = -1; // in place of a node's number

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
        LockedTable, // `table`, for writes or with `blocksReads`
        NoConnections, // for `nodes` and `purposes`
        Flapping,
        Older,
        Empty,
        Foreign,
        Relapse, // down, and down again when a node reaches `phase`
        Partition, // `nodes` cannot reach `others`
        Crash,
        DataLoss, // a crash, and a return without the data directory
        Restart, // a stop, and a later start
        Freeze,
        Join,
        SourceUnreachable, // `source`, from `nodes`
        ClockStep, // of `nodes`, or of the database
        SlowReceiver, // by `delay`
        Authorise, // reads on `nodes`
    };
    Kind kind = Kind::Down;
    std::set<int> nodes{}, others{};
    std::set<Purpose> purposes{};
    QString table{};
    std::string source{};
    bool blocksReads = false;
    Millis delay{0};
    Millis from{0}, to = Millis::max();
};

/// A series that the users watch. Its value counts its changes, so it is odd while its condition is true.
struct Signal
{
    enum class Kind { Rule, SilencedRule, Posted };
    std::string name, source;
    Kind kind = Kind::Rule;
    Millis pendingFor{0};
    std::vector<Millis> changes{};

    [[nodiscard]] int valueAt(Millis time) const { return static_cast<int>(std::ranges::upper_bound(changes, time) - changes.begin()); }
};

/// What the receiver has got.
struct Delivery
{
    struct Alert
    {
        std::string name;
        bool isFiring = false;
        int value = 0;
    };
    Millis at{0};
    int node = 0;
    bool isFromCopy = false;
    bool isConfirmed = false; // the sender has stored the response without a failure
    Millis respondsAt{0};
    std::vector<Alert> alerts{};
};

struct Options
{
    Millis duration = 30min;
    Millis deadline = 120s; // for progress, from the last change or fault
    std::set<Fault::Kind> kinds; // empty: all
    QString without; // the fix that is taken out; see README.md
    QString keepsFilesIn; // empty: they are deleted
    bool printsTrace = false;
};

/// Counts over all seeds.
struct Statistics
{
    std::map<OutagePhase, qint64> phases;
    std::map<std::pair<OutagePhase, OutagePhase>, qint64> transitions;
    std::map<Fault::Kind, qint64> faults;
    qint64 notifications = 0, allowedDuplicates = 0;
    Millis longestDelay{0}; // against the deadline
};

/// Everything around the nodes in one run. Times are since its beginning.
struct World
{
    World(unsigned seed, const Options &given, Statistics &counts, const QString &temporaryDirectory);
    ~World();

    [[nodiscard]] Millis now() const { return scheduler.now(); }
    [[nodiscard]] TimePoint databaseTime() const { return startOfTime + now() + databaseClockError; }
    /// From @p least to @p most, inclusive.
    [[nodiscard]] int pick(int least, int most) { return least + static_cast<int>(random() % static_cast<unsigned>(most - least + 1)); }
    [[nodiscard]] Millis pick(Millis least, Millis most)
    {
        return Millis(pick(static_cast<int>(least.count()), static_cast<int>(most.count())));
    }
    [[nodiscard]] bool chance(int percent) { return pick(1, 100) <= percent; }

    /// The first such fault that concerns @p node now, or null.
    [[nodiscard]] const Fault *active(Fault::Kind kind, std::optional<int> node = {}) const;
    /// Whether there was such a fault at some time since @p time.
    [[nodiscard]] bool hadFault(std::initializer_list<Fault::Kind> kinds, Millis time, std::optional<int> node = {}) const;
    [[nodiscard]] bool reaches(int from, int to) const;
    [[nodiscard]] bool reachesSource(int node, const std::string &source) const;

    void note(const QString &text);
    /// For the product's log, which has random parts and is not compared between runs.
    void log(const QString &text);
    /// Ends the run at the next step.
    void violate(const QString &text);

    const Options &options;
    Statistics &statistics;
    const QString directory;
    std::mt19937 random;
    Scheduler scheduler;
    Millis databaseClockError{0}, databaseClockSetAt = -1h;
    Millis startedAgainAt = -1h; // by `restore` or `migrate`
    bool hasLoadBalancer = false;
    std::vector<Fault> faults; // past and present
    Millis disturbedAt{0}; // when a fault last began or ended
    std::vector<Signal> series;
    std::vector<Delivery> deliveries;
    QStringList trace;
    size_t traceHash = 0;
    QString violation;
    std::unique_ptr<DatabaseServer> database;
    std::vector<std::unique_ptr<SimulatedNode>> nodes;
};

[[nodiscard]] QString nameOf(OutagePhase phase);
/// "12:03.250"
[[nodiscard]] QString timeText(Millis time);

} // namespace mdash::simulator
