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
    std::vector<SuccessionEntry> entriesOfPeers{};
};

tl::expected<SurveyedHost, ConnectFailure> readHost(const DatabaseOptions &options, const QString &host, ConnectionSockets &sockets)
{
    const QString name = QUuid::createUuid().toString();
    const auto close = qScopeGuard([&] { QSqlDatabase::removeDatabase(name); });
    const HostConnection opened = TRY(openHost(options, name, host));
    const auto held = sockets.hold(socketOf(opened.connection));
    const ServerFacts server = TRY(readServerFacts(opened, options, host));
    return SurveyedHost{.server = server, .members = readStoredMembers(opened.connection, options)};
}

/// Asks the peers that only this host names at once, so that their silence does not add to that of another host.
HostVisit visitHost(const DatabaseOptions &options, const QString &host, const Succession::Peers &asked, ConnectionSockets &sockets)
{
    const auto found = readHost(options, host, sockets);
    if (!found)
        return {{.server = {host}, .failure = found.error()}};
    Succession::Peers others = found->members.peers;
    others.removeIf([&](Succession::Peers::iterator peer) { return asked.value(peer.key()) == peer.value(); });
    const bool remembersNothing = found->server.entry() && !options.succession->newest(found->server.clusterId);
    return {*found, options.succession->ask(others, remembersNothing)};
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
    // Nodes of 0.5.0 follow a failover without making an entry.
    const bool haveSameEntry = host.server.storedEntry == other.server.storedEntry;
    if (haveSameEntry && (hasNewerHeartbeats(host, other) || hasNewerHeartbeats(other, host)))
        return hasNewerHeartbeats(host, other);
    if (host.standing != other.standing)
        return host.standing < other.standing;
    if (inUse && host.server.isSameServer(*inUse) != other.server.isSameServer(*inUse))
        return host.server.isSameServer(*inUse);
    return hasNewerHeartbeats(host, other);
}

} // namespace

bool hasNewerHeartbeats(const SurveyedHost &host, const SurveyedHost &other)
{
    constexpr qint64 clearLead = 7'500;
    return host.members.clusterId == other.members.clusterId && host.members.newestHeartbeat > other.members.newestHeartbeat + clearLead;
}

void choosePrimary(std::vector<SurveyedHost> &hosts, const std::optional<ServerFacts> &inUse)
{
    const bool isAnyWritable = std::ranges::any_of(hosts, [](const SurveyedHost &host) { return host.server.isWritable; });
    // A primary that turns connections away is alive, so no other server may take its place.
    const bool isPrimaryCrowded = std::ranges::any_of(hosts, [&](const SurveyedHost &host) {
        return inUse && host.server.host == inUse->host && host.failure && host.failure->failure == SqlFailure::Crowded;
    });
    SurveyedHost *best = nullptr;
    for (SurveyedHost &host : hosts) {
        const bool isUsable = host.standing == Standing::Current
                                  ? host.server.isWritable || !isAnyWritable
                                  : host.server.isWritable && host.standing != Standing::Superseded && !isPrimaryCrowded;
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
    auto ofKnownPeers = std::async(std::launch::async, [&] { return succession.ask(known, false); });
    const std::vector<HostVisit> visits = visitAllHosts(options, known);
    std::vector<SuccessionEntry> ofPeers = ofKnownPeers.get();
    std::vector<SurveyedHost> hosts;
    for (const HostVisit &visit : visits) {
        if (const auto entry = visit.host.server.entry())
            succession.learn(*entry);
        ofPeers.insert(ofPeers.end(), visit.entriesOfPeers.begin(), visit.entriesOfPeers.end());
        hosts.push_back(visit.host);
    }
    std::ranges::sort(ofPeers, {}, &SuccessionEntry::since);
    for (const SuccessionEntry &entry : ofPeers)
        succession.learnFromPeer(entry);
    for (SurveyedHost &host : hosts)
        host.standing = standingOf(host.server, succession.newest(host.server.clusterId), options.hosts);
    choosePrimary(hosts, succession.serverInUse());
    if (const auto chosen = std::ranges::find(hosts, true, &SurveyedHost::isChosen); chosen != hosts.end())
        succession.setPeers(chosen->members.peers);
    return hosts;
}

} // namespace mdash
