#include "platform/storage/hostsurvey.h"

#include "base/try.h"
#include "platform/storage/drivers/serverhandle.h"

#include <QScopeGuard>
#include <QUuid>

#include <future>

namespace mdash {
namespace {

struct HostVisit
{
    SurveyedHost host;
    std::vector<Succession::PeerEntry> entriesOfPeers{};
};

tl::expected<SurveyedHost, ConnectFailure> readHost(const DatabaseOptions &options, const QString &host, ConnectionSockets &sockets)
{
    const QString name = QUuid::createUuid().toString();
    const auto close = qScopeGuard([&] { QSqlDatabase::removeDatabase(name); });
    const HostConnection opened = TRY(openHost(options, name, host));
    const auto held = sockets.hold(socketOf(opened.connection));
    const ServerFacts server = TRY(readServerFacts(opened, options, host));
    return SurveyedHost{.server = server,
                        .members = readStoredMembers(opened.connection, options),
                        .position = server.isWritable ? QString() : readStandbyPosition(opened.connection, options)};
}

/// Asks the peers that only this host names at once, so that their silence does not add to that of another host.
HostVisit visitHost(const DatabaseOptions &options, const QString &host, const Succession::Peers &asked, ConnectionSockets &sockets)
{
    const auto found = readHost(options, host, sockets);
    if (!found)
        return {{.server = {host}, .failure = found.error()}};
    Succession::Peers others = found->members.peers;
    others.removeIf([&](Succession::Peers::iterator peer) { return asked.value(peer.key()) == peer.value(); });
    const bool mayHaveMissedFailover = found->server.entry() && (options.isProbe || !options.succession->serverInUse());
    return {*found, options.succession->ask(others, mayHaveMissedFailover, options.origin)};
}

std::vector<HostVisit> visitAllHosts(const DatabaseOptions &options, const Succession::Peers &asked)
{
    QStringList addresses = options.hosts;
    addresses.removeDuplicates();
    ConnectionSockets sockets;
    std::vector<std::future<HostVisit>> pending;
    for (const QString &host : std::as_const(addresses))
        pending.push_back(std::async(std::launch::async, [&, host] { return visitHost(options, host, asked, sockets); }));
    const auto deadline = std::chrono::steady_clock::now() + options.timeToConnect() + options.lockTimeout;
    std::vector<HostVisit> visits;
    for (auto &visit : pending) {
        if (visit.wait_until(deadline) != std::future_status::ready)
            sockets.cutAll(); // the server has stopped responding after the login
        visits.push_back(visit.get());
    }
    return visits;
}

bool isBetterPrimary(const SurveyedHost &host, const SurveyedHost &other, const std::optional<ServerFacts> &inUse)
{
    // During an upgrade, the other nodes may have followed a failover without making an entry.
    const bool haveSameEntry = host.server.storedEntry == other.server.storedEntry;
    if (haveSameEntry && (hasNewerHeartbeats(host, other) || hasNewerHeartbeats(other, host)))
        return hasNewerHeartbeats(host, other);
    if (host.standing != other.standing)
        return host.standing < other.standing;
    if (inUse && host.server.isSameServer(*inUse) != other.server.isSameServer(*inUse))
        return host.server.isSameServer(*inUse);
    return hasNewerHeartbeats(host, other);
}

void noteRivals(Succession &succession, const std::vector<SurveyedHost> &hosts, const SurveyedHost &primary)
{
    constexpr qint64 farBehind = 60'000;
    for (const SurveyedHost &host : hosts) {
        if (host.standing != Standing::Successor || !host.server.isWritable || host.server.clusterId != primary.server.clusterId)
            continue;
        const bool isFarBehind = primary.members.newestHeartbeat > host.members.newestHeartbeat + farBehind;
        succession.setRival(host.server.host, isFarBehind ? Succession::Rival::FarBehind : Succession::Rival::Recent);
    }
}

/// A primary stays up but confirms no commit once its synchronous standby has been promoted. That standby lacks none of its changes.
void replaceStalledPrimary(std::vector<SurveyedHost> &hosts)
{
    const auto primary = std::ranges::find(hosts, true, &SurveyedHost::isChosen);
    if (primary == hosts.end() || primary->standing != Standing::Current)
        return;
    const auto successor = std::ranges::find_if(hosts, [&](const SurveyedHost &host) {
        return host.standing == Standing::Successor && host.server.isWritable && host.server.clusterId == primary->server.clusterId &&
               !hasNewerHeartbeats(*primary, host);
    });
    if (successor == hosts.end())
        return;
    primary->isChosen = successor->isHeldBack = false;
    successor->isChosen = true;
}

/// A primary that turns connections away is alive, so no other server may take its place.
bool mayBecomePrimary(const SurveyedHost &host, const std::vector<SurveyedHost> &hosts, const std::optional<ServerFacts> &inUse)
{
    const QString primary = inUse ? inUse->host : host.server.entry().value_or(SuccessionEntry()).host;
    const bool isPrimaryCrowded = std::ranges::any_of(hosts, [&](const SurveyedHost &other) {
        return other.server.host == primary && other.failure && other.failure->failure == SqlFailure::Crowded;
    });
    return host.server.isWritable && host.standing != Standing::Superseded && !host.isHeldBack && !isPrimaryCrowded;
}

} // namespace

bool hasNewerHeartbeats(const SurveyedHost &host, const SurveyedHost &other)
{
    constexpr qint64 clearLead = 7'500;
    return host.members.clusterId == other.members.clusterId && host.members.newestHeartbeat > other.members.newestHeartbeat + clearLead;
}

void choosePrimary(std::vector<SurveyedHost> &hosts, const std::optional<ServerFacts> &inUse)
{
    const bool isAnyWritable = std::ranges::any_of(hosts, [&](const SurveyedHost &host) { return mayBecomePrimary(host, hosts, inUse); });
    SurveyedHost *best = nullptr;
    for (SurveyedHost &host : hosts) {
        const bool isUsable =
            host.standing == Standing::Current ? host.server.isWritable || !isAnyWritable : mayBecomePrimary(host, hosts, inUse);
        if (isUsable && (!best || isBetterPrimary(host, *best, inUse)))
            best = &host;
    }
    if (best)
        best->isChosen = true;
}

std::vector<SurveyedHost> surveyHosts(const DatabaseOptions &options)
{
    Succession &succession = *options.succession;
    succession.load();
    const Succession::Peers known = succession.peers();
    auto ofKnownPeers = std::async(std::launch::async, [&] { return succession.ask(known, false, options.origin); });
    const std::vector<HostVisit> visits = visitAllHosts(options, known);
    std::vector<Succession::PeerEntry> ofPeers = ofKnownPeers.get();
    std::vector<SurveyedHost> hosts;
    for (const HostVisit &visit : visits) {
        if (const auto entry = visit.host.server.entry())
            succession.learn(*entry);
        ofPeers.insert(ofPeers.end(), visit.entriesOfPeers.begin(), visit.entriesOfPeers.end());
        hosts.push_back(visit.host);
    }
    std::ranges::sort(ofPeers, {}, [](const Succession::PeerEntry &each) { return each.entry.since; });
    for (const Succession::PeerEntry &each : ofPeers)
        succession.learnFromPeer(each);
    for (SurveyedHost &host : hosts) {
        host.standing = standingOf(host.server, succession.newest(host.server.clusterId), options.hosts);
        if (!host.failure && !host.server.isWritable)
            succession.setRival(host.server.host, Succession::Rival::No);
        host.isHeldBack = host.standing == Standing::Successor && succession.isHeldBack(host.server.host);
    }
    choosePrimary(hosts, succession.serverInUse());
    if (options.gate && options.gate->writes.state() == WriteMonitor::State::Stalled && !options.allowsGalera)
        replaceStalledPrimary(hosts);
    if (const auto chosen = std::ranges::find(hosts, true, &SurveyedHost::isChosen); chosen != hosts.end()) {
        succession.setPeers(chosen->members.peers);
        if (chosen->standing == Standing::Current && chosen->server.isWritable && !options.allowsGalera)
            noteRivals(succession, hosts, *chosen);
    }
    succession.setSurvey(std::make_shared<const std::vector<SurveyedHost>>(hosts));
    return hosts;
}

} // namespace mdash
