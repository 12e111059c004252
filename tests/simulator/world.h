#pragma once

#include "base/id.h"
#include "simulator/dice.h"
#include "simulator/outcome.h"

#include <deque>

namespace mdash::simulator {

class DatabaseServer;
class SimulatedNode;
class TeamCheck;

constexpr TimePoint startOfTime{Millis(1'800'000'000'000)};
constexpr OrgId mainOrg{1};
constexpr int sharedDatabase = -1; // in place of a node's number
constexpr Millis noticeTime = 25s; // a greeting, a poll, and the time for which a database must work
constexpr Millis replicaDelay = 12s; // of one that is slow or lags
inline const QString databaseAlert = u"DatabaseUnavailable"_s;

/// What the receiver has got. Each alert has a group of its own.
struct Delivery
{
    QString name;
    bool isFiring = false;
    int value = 0;
    std::string key, body;
    Millis at{0}, respondsAt{0};
    Millis startedAt{0}; // of the alert
    int node = 0;
    bool isFromCopy = false;
    bool isRecorded = false; // the sender has stored the response in time
    const Fault *unansweredBy = nullptr; // the fault of the receiver that has kept the response from the sender
    QString clusterId{}; // of the sender
    std::map<int, Millis> knownTo{}; // nodes and the database, and since when; see Knowledge
    const Fault *forgottenBy = nullptr;

    [[nodiscard]] QString text() const;
};

/// A node has seen the value of a signal, in the result of a query or in a post.
struct Sighting
{
    int node;
    Millis at;
};

struct Options
{
    QString without{}; // the safeguard that is taken out; see README.md
    QString keepsFilesIn{}; // empty: they are deleted
    bool printsTrace = false;
};

/// Everything around the nodes in one run. Times are since its beginning.
struct World
{
    World(const Schedule &planned, const Options &given, const QString &temporaryDirectory);
    ~World();

    [[nodiscard]] Millis now() const { return scheduler.now(); }
    [[nodiscard]] TimePoint databaseTime() const { return startOfTime + now() + databaseClockError; }
    [[nodiscard]] SimulatedNode &node(int number) const { return *nodes.at(static_cast<std::size_t>(number)); }
    /// Returns its number. It is not started.
    int addNode(bool evaluates);
    [[nodiscard]] std::set<OutagePhase> phases() const;
    /// Null for DatabaseUnavailable and the alerts of data sources.
    [[nodiscard]] const Signal *signal(const QString &name) const;

    // Each returns the first such fault, or null.
    [[nodiscard]] const Fault *findFault(const std::function<bool(const Fault &)> &matches) const;
    [[nodiscard]] const Fault *active(Fault::Kind kind, std::optional<int> node = {}) const;
    [[nodiscard]] const Fault *faultSince(std::initializer_list<Fault::Kind> kinds, Millis time, std::optional<int> node = {}) const;

    /// Whether such an event has lasted into the last @p time. Without a @p server or @p rule, any counts.
    [[nodiscard]] bool hasTeamEvent(std::initializer_list<TeamEvent::Kind> kinds, Millis time, int server = 0,
                                    const QString &rule = {}) const;

    [[nodiscard]] bool reaches(int from, int to) const;
    [[nodiscard]] bool reachesSource(int node, const QString &source) const;

    void note(const QString &text);
    /// For the product's log, which has random parts and is not compared between runs.
    void log(const QString &text);
    void violate(const QString &text);
    void count(Check check) { ++outcome.checks[check].applied; }
    /// Call after count() if a check has failed. That is a violation, unless there is an @p excuse.
    void fail(Check check, const QString &text, const Fault *excuse = nullptr);

    const Schedule &schedule;
    const Options &options;
    const QString directory;
    Dice dice; // not for faults
    Scheduler scheduler;
    Millis databaseClockError{0};
    Millis splitAt = -1h; // when a node was last in another cluster than the users' one
    std::deque<Fault> faults; // past and present
    std::vector<TeamEvent> teamEvents; // past and present
    std::unique_ptr<TeamCheck> team; // null without a team
    std::deque<Delivery> deliveries;
    std::set<std::string> rejectedKeys; // of notifications that have thereby failed permanently
    std::map<std::pair<QString, int>, std::vector<Sighting>> sightings; // by signal and value
    Outcome outcome;
    std::unique_ptr<DatabaseServer> database;
    std::vector<std::unique_ptr<SimulatedNode>> nodes;
};

/// In seconds, as in a schedule.
[[nodiscard]] QString timeText(Millis time);

} // namespace mdash::simulator
