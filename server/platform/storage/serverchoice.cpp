#include "platform/storage/serverchoice.h"

#include "base/timestamp.h"
#include "base/try.h"

#include <QDebug>
#include <QScopeGuard>
#include <QUuid>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using ChoiceResult = tl::expected<ChosenConnection, ConnectFailure>;

Standing learnStanding(const DatabaseOptions &options, const ServerFacts &server)
{
    if (const auto entry = server.entry())
        options.succession->learn(*entry);
    return standingOf(server, options.succession->newest(server.clusterId), options.hosts);
}

ConnectFailure whyUnusable(const DatabaseOptions &options, const ServerFacts &server)
{
    const auto newest = options.succession->newest(server.clusterId);
    if (standingOf(server, newest, options.hosts) == Standing::Superseded)
        return failureAtHost(
            options, server.host,
            {SqlFailure::Superseded,
             userText(
                 "database.superseded",
                 u"it is a former primary, and lacks what the cluster has written to %1 since %2. To give that up, run \"metrics-dashboard-server admin accept-database-server %3\""_s,
                 newest->host, formatTimestamp(newest->since), server.host)});
    if (!server.isWritable)
        return failureAtHost(options, server.host, readOnlyFailure());
    if (newest && options.succession->rival(server.host) == Succession::Rival::FarBehind)
        return failureAtHost(
            options, server.host,
            {SqlFailure::Superseded,
             userText(
                 "database.rivalFarBehind",
                 u"it was made writable while the cluster went on writing to %1, and lacks those changes. To give them up, run \"metrics-dashboard-server admin accept-database-server %2\""_s,
                 newest->host, server.host)});
    return failureAtHost(options, server.host, {SqlFailure::ConnectionLost, userText("database.notInUse", u"it is not the primary"_s)});
}

/// Returns what the server holds afterwards, which may be the entry of another node that was faster.
tl::expected<ServerFacts, ConnectFailure> makeCurrent(const HostConnection &opened, const DatabaseOptions &options,
                                                      const ServerFacts &server)
{
    const auto before = options.succession->newest(server.clusterId);
    if (const auto stored = storeEntry(opened.connection, options, server, nextEntry(server, before)); !stored && before)
        return tl::unexpected(stored.error());
    const ServerFacts changed = TRY(readServerFacts(opened, options, server.host));
    if (learnStanding(options, changed) == Standing::Current && before) {
        qInfo().noquote() << "the database server" << server.host << "is now the current one; it replaces" << before->host;
        static_cast<void>(
            options.succession->ask(options.succession->peers(), false, options.origin)); // tells those that still reach the former one
    }
    return changed;
}

/// Whether @p server is what the open connections of this process lead to, as it was.
bool isUnchanged(const DatabaseOptions &options, const ServerFacts &server, const ServerFacts &inUse)
{
    const Standing standing = learnStanding(options, server);
    return standing != Standing::Superseded && server.isSameServer(inUse) && server.identity == inUse.identity &&
           server.isWritable == inUse.isWritable && (standing != Standing::Successor || options.onlyLooks || !server.entry());
}

ChoiceResult admit(const HostConnection &opened, const DatabaseOptions &options, const ServerFacts &server)
{
    const bool mayRead = options.gate && learnStanding(options, server) == Standing::Current;
    const auto generation = server.isWritable || mayRead ? options.succession->use(server) : std::nullopt;
    if (!generation)
        return tl::unexpected(whyUnusable(options, server));
    return ChosenConnection{opened.connection, *generation};
}

/// Nothing if all hosts must be asked. A running node leaves it to its probe to find that the server is gone.
std::optional<ChoiceResult> openServerInUse(const DatabaseOptions &options, const QString &name)
{
    const auto inUse = options.succession->serverInUse();
    if (options.isProbe || !inUse || !options.succession->isConfirmed())
        return std::nullopt;
    const auto opened = openHost(options, name, inUse->host);
    const auto server = opened.and_then([&](const HostConnection &each) { return readServerFacts(each, options, inUse->host); });
    if (!server && options.gate)
        return tl::unexpected(failureOfAllHosts(options, {server.error()}));
    const bool lacksEntry = server && !server->entry() && !options.onlyLooks && learnStanding(options, *server) == Standing::Successor;
    if (server && !lacksEntry && isUnchanged(options, *server, *inUse))
        return admit(*opened, options, *server);
    return std::nullopt;
}

/// One connection that fails is no failover, so in a running node only the probe may turn to a successor at another address.
bool mayTurnTo(const DatabaseOptions &options, const SurveyedHost &host)
{
    const auto inUse = options.succession->serverInUse();
    return host.standing != Standing::Successor || options.isProbe || !options.gate || !inUse || inUse->host == host.server.host;
}

ChoiceResult openAfterSurvey(const DatabaseOptions &options, const QString &name, const std::vector<SurveyedHost> &hosts)
{
    const auto chosen = std::ranges::find(hosts, true, &SurveyedHost::isChosen);
    if (chosen == hosts.end() || !mayTurnTo(options, *chosen)) {
        std::vector<ConnectFailure> failures;
        std::ranges::transform(hosts, std::back_inserter(failures),
                               [&](const SurveyedHost &host) { return host.failure ? *host.failure : whyUnusable(options, host.server); });
        return tl::unexpected(failureOfAllHosts(options, failures));
    }
    const HostConnection opened = TRY(openHost(options, name, chosen->server.host));
    ServerFacts server = TRY(readServerFacts(opened, options, chosen->server.host)); // the address may lead elsewhere by now
    if (server.isWritable && !options.onlyLooks && learnStanding(options, server) == Standing::Successor)
        server = TRY(makeCurrent(opened, options, server));
    return admit(opened, options, server);
}

} // namespace

ChoiceResult openChosenServer(const DatabaseOptions &options, const QString &name)
{
    if (!options.succession)
        return openConnection(options, name).map([](const QSqlDatabase &connection) { return ChosenConnection{connection}; });
    auto opened = openServerInUse(options, name);
    if (!opened) {
        QSqlDatabase::removeDatabase(name);
        opened = openAfterSurvey(options, name, surveyHosts(options));
    }
    if (!*opened)
        QSqlDatabase::removeDatabase(name);
    if (!*opened && (options.isProbe || !options.gate))
        options.succession->setObstacle(opened->error().failure);
    return *opened;
}

std::vector<SurveyedHost> reviewHosts(const DatabaseOptions &options)
{
    std::vector<SurveyedHost> hosts = surveyHosts(options);
    const auto chosen = std::ranges::find(hosts, true, &SurveyedHost::isChosen);
    const auto inUse = options.succession->serverInUse();
    if (chosen != hosts.end() && inUse && (chosen->standing == Standing::Successor || !chosen->server.isSameServer(*inUse))) {
        const QString name = QUuid::createUuid().toString();
        std::ignore = openAfterSurvey(options, name, hosts).has_value();
        QSqlDatabase::removeDatabase(name);
    }
    return hosts;
}

void confirmServer(const QSqlDatabase &connection, const DatabaseOptions &options)
{
    const auto inUse = options.succession->serverInUse();
    const auto server = readServerFacts({connection, inUse->isWritable}, options, inUse->host);
    if (server && !isUnchanged(options, *server, *inUse))
        options.succession->leave();
    else if (server)
        options.succession->confirm();
}

tl::expected<void, ConnectFailure> acceptServer(const DatabaseOptions &options, const SurveyedHost &host)
{
    const QString name = QUuid::createUuid().toString();
    const auto close = qScopeGuard([&] { QSqlDatabase::removeDatabase(name); });
    const HostConnection opened = TRY(openHost(options, name, host.server.host));
    options.succession->setPeers(host.members.peers);
    const ServerFacts changed = TRY(makeCurrent(opened, options, host.server));
    if (learnStanding(options, changed) != Standing::Current)
        return tl::unexpected(whyUnusable(options, changed));
    return {};
}

} // namespace mdash
