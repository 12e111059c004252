#include "simulator/simulatednode.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/outage/copy/wholecluster.h"
#include "features/outage/journal/deliveryentry.h"
#include "features/outage/journal/outageentries.h"
#include "platform/cluster/clusterwatch.h"
#include "platform/storage/migrator.h"
#include "platform/storage/schemastore.h"
#include "platform/storage/sqlitesubstitute.h"

#include <QDir>

namespace mdash::simulator {
namespace {

const QString loadBalancerUrl = u"load-balancer"_s;

/// A node's URL is its name. Messages pass through their JSON form.
class SimulatedNetwork final : public PeerNetwork
{
public:
    SimulatedNetwork(World &world, int node) : m_world(world), m_node(node) {}

    std::vector<Result<PeerStatus>> statusOf(const std::vector<ListedNode> &targets, PeerStatus caller) override
    {
        m_world.scheduler.sleep(m_world.dice.pick(1ms, 10ms));
        std::vector<Result<PeerStatus>> results;
        bool hasTimeout = false;
        for (const ListedNode &target : targets) {
            Process *process = responderAt(target.url, hasTimeout);
            results.push_back(process ? respond(*process, caller) : fail(ErrorCode::BadGateway, u"no response"_s));
        }
        m_world.scheduler.sleep(hasTimeout ? timers::peerTimeout : m_world.dice.pick(1ms, 10ms));
        return results;
    }

    Result<JournalPage> journalOf(const QString &url, qint64 after) override
    {
        bool hasTimeout = false;
        Process *process = responderAt(url, hasTimeout);
        const auto journal = process ? process->board.journal() : nullptr;
        auto page = journal ? journal->after(after) : fail(ErrorCode::BadGateway, u"no response"_s);
        m_world.scheduler.sleep(hasTimeout ? 2 * timers::peerTimeout : 5ms);
        return page;
    }

private:
    Process *responderAt(const QString &url, bool &hasTimeout)
    {
        std::vector<SimulatedNode *> candidates;
        for (const auto &node : m_world.nodes) {
            const bool isInRotation = node->isRunning() && (node->hasDatabase() || (node->copyAccess() && node->copyAccess()->reads));
            if (url == loadBalancerUrl ? isInRotation : url == node->name())
                candidates.push_back(node.get());
        }
        SimulatedNode *node = candidates.empty() ? nullptr : m_world.dice.oneOf(candidates);
        const bool isSilent = node && (node->isFrozen || !m_world.reaches(m_node, url == loadBalancerUrl ? loadBalancer : node->number));
        hasTimeout |= isSilent;
        return node && !isSilent ? node->process.get() : nullptr;
    }

    Result<PeerStatus> respond(Process &process, PeerStatus caller) const
    {
        const QString &without = m_world.options.without;
        if (without == "yielding"_L1)
            caller.copiedAt = 0;
        const bool isNamed = !caller.id.isEmpty() && without != "callers"_L1;
        PeerStatus status = TRY(readResponse<PeerStatus>(jsonOf(process.board.statusFor(isNamed ? std::optional(caller) : std::nullopt))));
        if (without == "yielding"_L1 && caller.lacksEvaluation)
            status.copiedAt = 0;
        if (without == "peer-results"_L1)
            status.sources.reset();
        if (status.id.isEmpty() || (!caller.clusterId.isEmpty() && !status.clusterId.isEmpty() && status.clusterId != caller.clusterId))
            return fail(ErrorCode::BadGateway, u"not a node of this cluster"_s);
        return status;
    }

    World &m_world;
    const int m_node;
};

} // namespace

Member::Member(SimulatedNode &node, NodeMembership membership, AlertingFeatures::Host host)
    : m_node(node), m_membership(std::move(membership)), m_leases(m_membership.owner(), node.name(), node.clock.boot),
      m_database(must(Database::open(host.optionsFor(Purpose::Heartbeat)))), clusterId(host.clusterId),
      rounds(m_membership, m_leases, node.clock, node.clock.boot, hooks()), features(node.world, std::move(host)),
      m_fiber(node.world.scheduler, node.isFrozen, [this] {
          for (;; m_node.world.scheduler.wait(750ms))
              static_cast<void>(rounds.run(*m_database));
      })
{}

NodeReport Member::report() const
{
    std::string detail;
    JsonWriter json(detail);
    json.beginObject().member("url", m_node.name()).member("evaluates", m_node.evaluates);
    json.rawMember("outage", jsonOf(m_node.process->coordinator->heartbeat())).endObject();
    return {.fingerprints = u"{}"_s, .detail = QString::fromStdString(detail)};
}

ClusterHooks Member::hooks()
{
    Process &process = *m_node.process;
    return {.state = [&process] { return process.health.state(); },
            .report = [this] { return report(); },
            .onAnswered =
                [this, &process](const NodeLook &) {
                    if (process.gate->isForeign.exchange(false))
                        features.forget();
                },
            .onDrainWanted = [](bool) {},
            .onJobsDue = [] {},
            .afterBeat =
                [this](Database &database) {
                    NodesStore store(database);
                    static_cast<void>(watchCluster(store, m_node.name()));
                },
            .onIdentityTaken = [&process] { process.isReplaced = true; },
            .onEmptied =
                [&process] {
                    process.gate->isForeign = true;
                    process.coordinator->admission().noteEmptied();
                },
            .onReplaced =
                [this, &process](Database &database) {
                    process.gate->isForeign = true;
                    process.isReplaced |=
                        m_node.world.options.without == "admission"_L1 || process.coordinator->admission().requireJoinable(database);
                },
            .isComplete =
                [this, &process, replacements = m_node.world.database->replacements()](Database &database) mutable {
                    if (!process.gate->isForeign)
                        return !m_node.lacksRows(database, replacements);
                    m_node.copy->write();
                    replacements = m_node.world.database->replacements();
                    return requireWholeCluster(database) && process.coordinator->admission().requireJoinable(database);
                }};
}

void Member::wake()
{
    rounds.beatSoon();
    m_fiber.wake();
}

void Member::leave()
{
    features.stop();
    static_cast<void>(rounds.leave(*m_database));
}

SimulatedCopyServer::SimulatedCopyServer(SimulatedNode &node, const DatabaseOptions &database, TimePoint time)
    : m_node(node), m_control(node.clock.boot), copiedAt(time)
{
    m_control.copiedAt = copiedAt;
    m_control.setNotifyMode(NotifyMode::Paused);
    const auto connection = must(Database::open(database));
    NodeMembership membership({node.id(), u"host"_s}, {.name = node.name(), .release = schemaRelease, .settings = u"{}"_s});
    must(membership.enter(*connection));
    must(membership.beat(*connection, {.state = NodeState::Ready, .fingerprints = u"{}"_s, .detail = u"{}"_s}));
    must(connection->run(u"UPDATE cluster_node SET heartbeat_at = DBNOW + 86400000"_s)); // in place of its heartbeats
    clusterId = must(SchemaStore(*connection).state()).clusterId;
    const auto journal = node.process->board.journal();
    features = std::make_unique<AlertingFeatures>(
        node.world,
        AlertingFeatures::Host{.node = node.number,
                               .isFrozen = node.isFrozen,
                               .clock = node.clock,
                               .boot = node.clock.boot,
                               .control = m_control,
                               .peers = peers,
                               .owner = membership.owner(),
                               .clusterId = clusterId,
                               .folder = OutageFiles(node.dataDirectory()).workingDirectory,
                               .evaluates = node.evaluates,
                               .optionsFor = [database](Purpose) { return database; },
                               .databaseTime = database.substitute->now,
                               .onAttempts = [journal](const auto &attempts) { return journal->add(entriesOfAttempts(attempts)); }});
    features->requests().received.onPosted = [journal](OrgId orgId, const ReceivedAlerts &alerts, TimePoint postedAt) {
        return journal->add(entriesOfPostedAlerts(orgId, alerts, postedAt));
    };
    node.process->copyServer = this;
}

void SimulatedCopyServer::forget()
{
    copiedAt = m_node.copy->header()->copiedAt();
    features->forget();
}

SimulatedCopyServer::~SimulatedCopyServer()
{
    if (m_node.process)
        m_node.process->copyServer = nullptr;
}

Process::Process(SimulatedNode &node) : control(node.clock.boot), health(node.clock.boot), board(control, node.clock.boot, Secret("key"))
{
    control.isEnabled = true;
}

Process::~Process()
{
    fibers.clear();
    member.reset();
}

SimulatedNode::SimulatedNode(World &given, int ownNumber, bool isEvaluating) : world(given), number(ownNumber), evaluates(isEvaluating)
{
    clock.error = world.dice.pick(-3'000ms, 3'000ms);
    loseData();
}

SimulatedNode::~SimulatedNode()
{
    crash();
}

void SimulatedNode::loseData()
{
    ++m_identity;
    QDir().mkpath(dataDirectory());
    copy = std::make_unique<NodeCopy>(world, dataDirectory());
}

bool SimulatedNode::hasDatabase() const
{
    return process && process->member && !process->gate->isForeign && world.database->serves(number, process->member->clusterId);
}

std::optional<CopyAccess> SimulatedNode::copyAccess() const
{
    auto access = process && process->copyServer ? std::optional(process->copyServer->access) : std::nullopt;
    if (access && clock.boot.now() >= access->confirmedUntil) // as CopyBackend does
        access->reads = access->silences = false;
    return access;
}

bool SimulatedNode::isAstray() const
{
    const QString &users = world.database->usersCluster;
    return process && process->member ? process->member->clusterId != users : copy->header() && copy->header()->cluster.clusterId != users;
}

bool SimulatedNode::hasFreshCopy() const
{
    const auto isUsable = [&](const SimulatedNode &each) {
        return each.isReady() && each.copy->header() && each.copy->header()->cluster.clusterId == world.database->usersCluster;
    };
    return isUsable(*this) && std::ranges::none_of(world.nodes, [&](const auto &other) {
               return isUsable(*other) && other->evaluates && other->copy->header()->copiedAt() > copy->header()->copiedAt() + 20s;
           });
}

bool SimulatedNode::warnsOf(const QString &rule) const
{
    return isRunning() && std::ranges::any_of(process->warnings.all(), [&](const Finding &each) {
               return each.kind == u"alert-states-unstored" && each.text.contains(rule);
           });
}

bool SimulatedNode::hasWorkingDatabase() const
{
    return isReady() && hasDatabase() && world.database->worksFor(number, world.database->usersCluster);
}

DatabaseStatus SimulatedNode::status() const
{
    const Member *member = process->member.get();
    const bool isStartFailing = process->waitsForDatabase || world.now() >= process->startedAt + longestStartStep;
    if (!member)
        return {isStartFailing ? DatabaseAccess::Unreadable : DatabaseAccess::Starting};
    const DatabaseAccess access = !world.database->isReachable(number) || process->gate->isForeign ? DatabaseAccess::Unreadable
                                  : member->rounds.heartbeatAge() > overdueHeartbeat               ? DatabaseAccess::Unwritable
                                                                                                   : DatabaseAccess::Serving;
    return {access, world.options.without == "table-probe"_L1 ? 0ms : member->rounds.roundTrip(), member->rounds.databaseLead()};
}

std::shared_ptr<const CopyHeader> SimulatedNode::offerCopy()
{
    if (world.options.without != "refresh"_L1 || !process->copyServer)
        m_offered = copy->header();
    return m_offered;
}

OutageContext SimulatedNode::outageContext()
{
    const auto startCopyServer = [this](const DatabaseOptions &database, const QString &, TimePoint copiedAt) {
        return Result<std::unique_ptr<CopyServer>>(std::make_unique<SimulatedCopyServer>(*this, database, copiedAt));
    };
    return {.host = {.nodeId = id(),
                     .url = name(),
                     .loadBalancerUrl = world.schedule.hasLoadBalancer ? loadBalancerUrl : QString(),
                     .databases = {},
                     .gate = world.options.without == "table-probe"_L1 ? std::make_shared<DatabaseGate>() : process->gate,
                     .status = [this] { return status(); },
                     .sendHeartbeat = [this] { process->member->wake(); },
                     .startCopyServer = startCopyServer},
            .settings = {30s, 12h, 24h, true, true, evaluates, dataDirectory(), name()},
            .clock = clock,
            .boot = clock.boot,
            .control = process->control,
            .evaluation = process->peers,
            .health = process->health,
            .warnings = process->warnings,
            .workers = [this](auto job, Millis patience) { process->member->features.workers()(std::move(job), patience); },
            .copy = [this] { return offerCopy(); },
            .openNetwork =
                [this] {
                    if (!hasWorkingDatabase()) // an incident may enter outage mode in its first round
                        copy->write();
                    return std::make_unique<SimulatedNetwork>(world, number);
                },
            .secretKey = Secret("key")};
}

bool SimulatedNode::tryToJoin(Database &database)
{
    DatabaseServer &server = *world.database;
    if (!database.ping() || (world.options.without != "admission"_L1 && !process->coordinator->admission().requireJoinable(database)))
        return false;
    if (server.clusterId().isEmpty()) {
        world.note(name() + u" initialises the database"_s);
        server.initialise(false);
    }
    const QString clusterId = server.clusterId();
    NodeMembership membership({id(), u"host"_s}, {.name = name(), .release = schemaRelease, .settings = u"{}"_s});
    if (!membership.enter(database).value_or(false) || clusterId != server.clusterId())
        return false;
    AlertingFeatures::Host host{
        .node = number,
        .isFrozen = isFrozen,
        .clock = clock,
        .boot = clock.boot,
        .control = process->control,
        .peers = process->peers,
        .owner = membership.owner(),
        .clusterId = clusterId,
        .folder = dataDirectory(),
        .evaluates = evaluates,
        .optionsFor = [this, &server](Purpose purpose) { return server.optionsFor(number, purpose, process->gate); },
        .databaseTime = [this] { return world.databaseTime(); }};
    process->member = std::make_unique<Member>(*this, std::move(membership), std::move(host));
    process->health.setState(NodeState::Ready);
    process->fibers.front()->wake();
    return true;
}

bool SimulatedNode::lacksRows(Database &database, int &replacements)
{
    if (std::exchange(replacements, world.database->replacements()) == world.database->replacements())
        return false;
    copy->write();
    return world.options.without != "admission"_L1 && process->coordinator->admission().lacksRows(database);
}

void SimulatedNode::coordinate()
{
    for (;; world.scheduler.wait(timers::outageRound)) {
        process->coordinator->run();
        if (process->member)
            process->member->features.warn(process->warnings);
        process->phase = process->coordinator->phase();
        if (process->phase != OutagePhase::Normal)
            copy->write();
        const QString role = phaseNames.at(static_cast<int>(process->phase)) + (report().sends ? u", sends"_s : QString()) +
                             (copyAccess() && copyAccess()->reads ? u", admits users"_s : QString());
        if (std::exchange(process->role, role) != role)
            world.note(u"%1: %2"_s.arg(name(), role));
    }
}

void SimulatedNode::keepCopy()
{
    for (const auto first = must(Database::open(world.database->optionsFor(number, Purpose::Requests, nullptr)));
         process->stoppingSince || !tryToJoin(*first);) {
        process->waitsForDatabase = true;
        world.scheduler.sleep(500ms);
    }
    const auto source = must(Database::open(world.database->optionsFor(number, Purpose::Copy, process->gate)));
    MissingRulesCheck missingRules;
    int replacements = world.database->replacements();
    for (Millis dueAt{0};; world.scheduler.sleep(1s)) {
        const QString clusterId = process->coordinator->readableCluster();
        if (clusterId.isEmpty() || world.now() < dueAt)
            continue;
        static_cast<void>(source->ping()); // a real connection that was cut while idle repeats its read
        if (!missingRules.run(*source, process->gate.get()) && world.database->areStatesReadable())
            continue;
        if (lacksRows(*source, replacements)) {
            process->gate->isForeign = true;
            continue;
        }
        dueAt = world.now() + timers::copyInterval;
        copy->update(*source, {.cluster = {.clockOffset = process->member->rounds.clockOffset().count()}, .nodeId = id()}, clusterId);
        if (process->coordinator->phase() != OutagePhase::Normal)
            copy->write();
    }
}

void SimulatedNode::start()
{
    copy->write();
    process = std::make_unique<Process>(*this);
    process->startedAt = world.now();
    process->coordinator = std::make_unique<OutageCoordinator>(outageContext(), process->board);
    process->fibers.push_back(std::make_unique<Fiber>(world.scheduler, isFrozen, [this] { coordinate(); }));
    process->fibers.push_back(std::make_unique<Fiber>(world.scheduler, isFrozen, [this] { keepCopy(); }));
}

void SimulatedNode::beginStop()
{
    process->stoppingSince = world.now();
    process->health.beginEnd();
    if (process->member) {
        process->member->features.isDraining = true;
        process->member->wake();
    }
}

void SimulatedNode::step()
{
    if (isReady() && process->isReplaced) {
        world.note(name() + u" starts again, in another cluster"_s);
        crash();
        start();
    }
    if (!process || !process->stoppingSince)
        return;
    const bool isSending =
        (process->member && process->member->features.isSending()) || (process->copyServer && process->copyServer->features->isSending());
    if (world.now() < *process->stoppingSince + (isSending ? longestStop : drainDelay))
        return;
    if (process->control.hasNewsForPeers && world.now() < *process->stoppingSince + drainDelay + longestDrain)
        return;
    if (process->copyServer)
        process->copyServer->features->stop();
    if (process->member)
        process->member->leave();
    world.note(name() + u" has stopped"_s);
    crash();
}

void SimulatedNode::authoriseReads()
{
    isAuthorised |= authoriseOutageReads(OutageFiles(dataDirectory()), u"operator"_s).has_value();
}

void SimulatedNode::crash()
{
    process.reset();
    isFrozen = false;
}

} // namespace mdash::simulator
