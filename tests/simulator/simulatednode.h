#pragma once

#include "features/outage/mode/outagecoordinator.h"
#include "platform/cluster/clusterrounds.h"
#include "simulator/alertingfeatures.h"
#include "simulator/nodecopy.h"

namespace mdash::simulator {

class SimulatedNode;

/// A node's heartbeats and its features, once it has joined a cluster. In place of ClusterMember.
class Member
{
public:
    Member(SimulatedNode &node, NodeMembership membership, AlertingFeatures::Host host);
    void wake();
    void leave();

private:
    [[nodiscard]] ClusterHooks hooks();
    [[nodiscard]] NodeReport report() const;

    SimulatedNode &m_node;
    NodeMembership m_membership;
    Leases m_leases;
    const std::unique_ptr<Database> m_database;

public:
    const QString clusterId;
    ClusterRounds rounds;
    AlertingFeatures features;

private:
    Fiber m_fiber;
};

/// The features on the working copy. In place of CopyRuntime.
class SimulatedCopyServer final : public CopyServer
{
public:
    SimulatedCopyServer(SimulatedNode &node, const DatabaseOptions &database, TimePoint copiedAt);
    ~SimulatedCopyServer() override;

    [[nodiscard]] OutageControl &control() override { return m_control; }
    [[nodiscard]] PeerEvaluation &evaluation() override { return peers; }
    [[nodiscard]] RunOnWorker workers() override { return features->workers(); }
    void setAccess(CopyAccess given) override { access = given; }
    void forget() override;

private:
    SimulatedNode &m_node;
    OutageControl m_control;

public:
    TimePoint copiedAt; // of the local copy that it has last taken over
    QString clusterId;
    CopyAccess access;
    PeerEvaluation peers;
    std::unique_ptr<AlertingFeatures> features;
};

/// One run of a node, from its start to its stop or crash. In place of ServerRuntime.
struct Process
{
    explicit Process(SimulatedNode &node);
    ~Process();

    OutageControl control;
    PeerEvaluation peers;
    HealthService health;
    OwnFindings warnings;
    const std::shared_ptr<DatabaseGate> gate = std::make_shared<DatabaseGate>();
    StatusBoard board;
    bool waitsForDatabase = false, isReplaced = false;
    SimulatedCopyServer *copyServer = nullptr;
    std::unique_ptr<Member> member;
    std::unique_ptr<OutageCoordinator> coordinator;
    std::vector<std::unique_ptr<Fiber>> fibers; // the coordinator's first
    OutagePhase phase = OutagePhase::Starting; // after the last round
    QString role; // as last noted in the trace
    Millis startedAt{0};
    std::optional<Millis> stoppingSince;
};

/// A machine with its clocks and its data directory.
class SimulatedNode
{
public:
    static constexpr Millis longestStartStep = 10s; // as in ServerRuntime
    static constexpr Millis drainDelay = 5s, longestStop = drainDelay + 5s, longestDrain = 30s;

    SimulatedNode(World &given, int ownNumber, bool isEvaluating);
    ~SimulatedNode();

    void start();
    /// It drains, waits for its attempts, and is gone within longestStop, unless it waits for its peers to fetch its journal.
    void beginStop();
    /// Call every second.
    void step();
    void authoriseReads();
    /// What a real node checks after a reconnection. @p replacements is the database's count at the connection's last check.
    [[nodiscard]] bool lacksRows(Database &database, int &replacements);
    void crash();
    /// Call while it is down.
    void loseData();

    [[nodiscard]] QString name() const { return QChar(u'a' + number); }
    [[nodiscard]] QString id() const { return name() + QString::number(m_identity); }
    [[nodiscard]] QString dataDirectory() const { return world.directory + u'/' + id(); }
    [[nodiscard]] bool isRunning() const { return process && !isFrozen; }
    [[nodiscard]] bool isReady() const { return isRunning() && !process->stoppingSince; }
    [[nodiscard]] bool hasDatabase() const;
    /// It belongs to another cluster than that of the users' rules.
    [[nodiscard]] bool isAstray() const;
    /// Whether nothing keeps its alerting from using the users' database.
    [[nodiscard]] bool hasWorkingDatabase() const;
    [[nodiscard]] std::optional<CopyAccess> copyAccess() const;
    [[nodiscard]] OutageReport report() const { return process ? process->board.report().value_or(OutageReport()) : OutageReport(); }
    [[nodiscard]] bool isSender() const { return isRunning() && report().sends; }
    /// One that is no more than 30 s older than another node's, with a margin for the polls.
    [[nodiscard]] bool hasFreshCopy() const;
    /// Whether it warns that the state of @p rule is not stored.
    [[nodiscard]] bool warnsOf(const QString &rule) const;

    struct Clocks final : Clock
    {
        struct Boot final : BootClock
        {
            explicit Boot(const World &given) : world(given) {}
            [[nodiscard]] Millis now() const override { return 1h + world.now(); }
            const World &world;
        };
        explicit Clocks(const World &world) : boot(world) {}
        [[nodiscard]] TimePoint now() const override { return startOfTime + boot.world.now() + error; }

        Boot boot;
        Millis error{0};
    };

    World &world;
    const int number;
    const bool evaluates;
    Clocks clock{world};
    bool isFrozen = false;
    bool isAuthorised = false; // by an operator, since it last had the database
    std::unique_ptr<NodeCopy> copy;
    std::unique_ptr<Process> process;

private:
    [[nodiscard]] OutageContext outageContext();
    [[nodiscard]] DatabaseStatus status() const;
    [[nodiscard]] std::shared_ptr<const CopyHeader> offerCopy();
    [[nodiscard]] bool tryToJoin(Database &database);
    void coordinate();
    void keepCopy();

    int m_identity = 0;
    std::shared_ptr<const CopyHeader> m_offered;
};

} // namespace mdash::simulator
