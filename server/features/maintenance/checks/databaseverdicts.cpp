#include "features/maintenance/checks/verdicts.h"

#include "base/commontexts.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

constexpr Replication::Lag acceptableLag{30, 256 << 20};
constexpr Millis oldestCurrentBackup = 48h;

UserText monitorElsewhereAdvice()
{
    return userText("checks.monitorElsewhere", u"Monitor this with the database's own tools, and mark the check as handled elsewhere."_s);
}

CheckVerdict notReportedByDatabase()
{
    return {CheckState::Unknown, userText("checks.notReported", u"The primary database server does not report this."_s),
            monitorElsewhereAdvice()};
}

CheckVerdict unknownReplication(const Result<Replication> &replication)
{
    if (replication && replication->mayPredateGrant)
        return {CheckState::Unknown, userText("checks.newPrivilege", u"MySQL applies a new privilege only to new connections."_s),
                userText("checks.newPrivilegeAdvice", u"Run a rolling restart. If this remains, no standby is connected."_s)};
    if (!replication || replication->missingGrant.isEmpty())
        return notReportedByDatabase();
    return {CheckState::Unknown, userText("checks.noPrivilege", u"The database user lacks the privilege to see this."_s),
            userText("checks.noPrivilegeAdvice", u"Run this as a database administrator: %1"_s, replication->missingGrant)};
}

CheckVerdict noStandby(CheckState state)
{
    return {state, userText("checks.noStandby", u"No standby is connected to the database."_s),
            userText("checks.noStandbyAdvice",
                     u"Set up or repair a standby. If the database is replicated in another way, mark the check as handled elsewhere."_s)};
}

/// Empty for the primary and for a standby that could replace it.
UserText whyHostIsNoStandby(const DatabaseHost &host, const QString &node)
{
    if (host.role == DatabaseHost::Role::Primary || host.isCurrentStandby())
        return {};
    if (host.role == DatabaseHost::Role::Standby)
        return userText("checks.hostLags", u"The standby %1 is %2 s behind."_s, host.address, host.lagSeconds);
    if (host.isSuperseded)
        return userText("checks.hostSuperseded", u"%1 is a former primary, and lacks the changes since the failover."_s, host.address);
    if (host.isAlias || host.isSecondPrimary)
        return userText("checks.hostWritable", u"%1 accepts writes, so it is not a standby."_s, host.address);
    return userText("checks.hostDown", u"%1 cannot reach the database server %2, or does not find this cluster's data there."_s, node,
                    host.address);
}

UserText describeUnreachedHosts(const NetworkReport &network, const QString &node)
{
    UserTextList reasons;
    for (const DatabaseHost &host : network.hosts) {
        if (const UserText reason = whyHostIsNoStandby(host, node); !reason.isEmpty())
            reasons.append(reason);
    }
    if (!reasons.isEmpty())
        return joinTexts(reasons, u" "_s);
    return userText("checks.hostsUnreached", u"%1 finds the primary or a current, read-only standby on only %2 of its %3 database hosts."_s,
                    node, network.reachedDatabaseHosts, network.databaseHosts);
}

/// Whether each node could find each of the @p standbys after its promotion.
CheckVerdict judgeDatabaseHosts(const SurvivalFacts &facts, qint64 standbys)
{
    const UserText connected = describeStandbys(standbys);
    CheckVerdict verdict = facts.nodes.empty() ? notProbedYet() : CheckVerdict{CheckState::Good, connected};
    for (const CheckedNode &node : facts.nodes) {
        const NetworkReport network = node.network.value_or(NetworkReport());
        if (network.reachedDatabaseHosts < network.databaseHosts)
            return {CheckState::Bad, describeUnreachedHosts(network, node.name) + u' ' + connected,
                    userText("checks.hostsUnreachedAdvice",
                             u"Check [database] host, and that each standby replicates and accepts the nodes' connections."_s)};
        if (network.databaseHosts == 0)
            verdict = notProbedYet();
        else if (std::ranges::any_of(network.hosts, &DatabaseHost::isUnidentified))
            verdict = {
                CheckState::Unknown,
                connected + u' ' +
                    userText(
                        "checks.primaryUnidentified",
                        u"The primary does not reveal its identity, so the nodes could return to a former primary after a failover."_s),
                userText(
                    "checks.primaryUnidentifiedAdvice",
                    u"On PostgreSQL, let the database user call pg_control_system(), pg_current_wal_lsn() and pg_walfile_name(). If your failover keeps a former primary out, mark the check as handled elsewhere."_s),
                true};
        else if (network.databaseHosts <= standbys)
            verdict = {
                CheckState::Unknown,
                connected + u' ' +
                    userText("checks.hostsUnlisted",
                             u"%1 does not list them all, so a failover works only if its database address moves to the new primary."_s,
                             node.name),
                userText(
                    "checks.hostsUnlistedAdvice",
                    u"List every server in [database] host. With a virtual address or a proxy, mark the check as handled elsewhere."_s),
                true};
    }
    return verdict;
}

} // namespace

UserText describeStandbys(qint64 connected)
{
    return connected == 1 ? userText("checks.oneStandby", u"One standby is connected."_s)
                          : userText("checks.severalStandbys", u"%1 standbys are connected."_s, connected);
}

UserText describeHost(const DatabaseHost &host)
{
    if (host.role == DatabaseHost::Role::Primary && host.isUnidentified)
        return userText("chain.primaryUnidentified", u"Primary. It is unknown whether another server has replaced it."_s);
    if (host.role == DatabaseHost::Role::Primary)
        return userText("chain.primary", u"Primary."_s);
    if (host.role == DatabaseHost::Role::Standby)
        return userText("chain.standby", u"Standby, %1 s behind."_s, host.lagSeconds);
    if (host.isSuperseded)
        return userText("chain.superseded", u"Superseded: a former primary, which lacks the changes since the failover."_s);
    if (host.isAlias)
        return userText("chain.primaryAlias", u"Writable, with the primary's data."_s);
    return host.isSecondPrimary ? userText("chain.secondPrimary", u"Writable, although it is not the primary."_s)
                                : userText("chain.hostDown", u"Down, or without this cluster's data."_s);
}

CheckVerdict twoWritableServers(const std::vector<DatabaseHost> &hosts)
{
    QStringList primary, others;
    for (const DatabaseHost &host : hosts) {
        if (host.role == DatabaseHost::Role::Primary || host.isSecondPrimary)
            (host.isSecondPrimary ? others : primary).append(host.address);
    }
    const QString toStop = others.join(u", "_s);
    return {
        others.isEmpty() ? CheckState::Good : CheckState::Bad,
        userText("checks.twoPrimaries", u"The database server %1 accepts writes, although the primary is %2."_s, toStop, primary.value(0)),
        userText("checks.twoPrimariesAdvice", u"Stop %1, and make it a standby of the primary before you start it again."_s, toStop)};
}

CheckVerdict judgeStandbys(const SurvivalFacts &facts)
{
    const auto standbys = facts.replication.value_or(Replication()).standbys;
    if (!standbys)
        return unknownReplication(facts.replication);
    CheckVerdict verdict = *standbys == 0 ? noStandby(CheckState::Bad) : judgeDatabaseHosts(facts, *standbys);
    for (const CheckedNode &node : facts.nodes) {
        const NetworkReport network = node.network.value_or(NetworkReport());
        for (const DatabaseHost &host : network.hosts) {
            if (!whyHostIsNoStandby(host, node.name).isEmpty() && !verdict.subjects.contains(host.address))
                verdict.subjects.append(host.address);
        }
    }
    return verdict;
}

std::optional<PatroniReport> patroniReportOf(const SurvivalFacts &facts)
{
    const auto weightOf = [](const PatroniReport &report) {
        return std::tuple(report.isPaused, !report.primary.isEmpty(), report.successors.isEmpty(), !report.replacesStandby);
    };
    std::optional<PatroniReport> chosen;
    for (const CheckedNode &node : facts.nodes) {
        if (node.network && node.network->patroni && (!chosen || weightOf(*node.network->patroni) > weightOf(*chosen)))
            chosen = node.network->patroni;
    }
    return chosen;
}

CheckVerdict judgeFailover(const SurvivalFacts &facts)
{
    const std::optional<PatroniReport> patroni = patroniReportOf(facts);
    if (std::ranges::none_of(facts.nodes, [](const CheckedNode &node) { return node.network && node.network->databaseHosts > 0; }))
        return notProbedYet();
    if (!patroni)
        return {
            CheckState::Unknown, userText("checks.noFailoverTool", u"Nothing is known that would promote a standby. The nodes do not."_s),
            userText(
                "checks.noFailoverToolAdvice",
                u"With Patroni, set [database] patroni_urls. If another tool or your provider promotes a standby, mark the check as handled elsewhere."_s),
            true};
    const auto withFailure = [&](const UserText &text) { return patroni->failure.isEmpty() ? text : text + u' ' + patroni->failure; };
    if (patroni->isPaused)
        return {CheckState::Bad, userText("checks.patroniPaused", u"Patroni is paused, so it would not promote a standby."_s),
                userText("checks.patroniPausedAdvice", u"Run patronictl -c /etc/patroni/config.yml resume."_s)};
    const UserText advice =
        userText("checks.patroniAdvice",
                 u"Check the services patroni and etcd on each database server, and run patronictl -c /etc/patroni/config.yml list."_s);
    if (patroni->primary.isEmpty())
        return {CheckState::Unknown, withFailure(userText("checks.patroniUnseen", u"No Patroni member says that it runs the primary."_s)),
                advice};
    if (patroni->lacksEtcd)
        return {CheckState::Bad,
                userText("checks.patroniWithoutEtcd", u"Patroni on %1 does not reach etcd, which a failover needs."_s, patroni->primary),
                advice};
    if (!patroni->missingEtcd.isEmpty())
        return {
            CheckState::Bad,
            userText(
                "checks.etcdWithoutSpare",
                u"etcd does not work on %1, so it would lack a majority without the primary's machine, and nothing would be promoted."_s,
                patroni->missingEtcd.join(u", "_s)),
            advice};
    if (patroni->lacksSpare)
        return {CheckState::Bad,
                withFailure(
                    userText("checks.successorWithoutSpare",
                             u"Patroni would promote a standby, but no other one could confirm its commits, so nothing could be saved."_s)),
                advice};
    if (patroni->successors.isEmpty())
        return {CheckState::Bad, withFailure(userText("checks.noSuccessor", u"Patroni has no standby that it would promote."_s)), advice};
    return {CheckState::Good, userText("checks.successor", u"If the primary %1 fails, Patroni promotes %2."_s, patroni->primary,
                                       patroni->successors.join(u" / "_s))};
}

CheckVerdict judgeSynchronousCommits(const SurvivalFacts &facts)
{
    if (facts.replication && facts.replication->needsEveryStandby && !patroniReportOf(facts).value_or(PatroniReport()).replacesStandby)
        return {
            CheckState::Bad,
            userText("checks.noSpareStandby", u"No synchronous standby is spare, so the failure of one stops all writes."_s),
            userText(
                "checks.noSpareStandbyAdvice",
                u"Add or repair a standby. Patroni can replace this one only while its own service and etcd run on every database server. With another such tool, mark this check as handled elsewhere."_s)};
    const auto isSynchronous = facts.replication.value_or(Replication()).isSynchronous;
    if (!isSynchronous)
        return unknownReplication(facts.replication);
    if (*isSynchronous)
        return {CheckState::Good, userText("checks.synchronous", u"Commits wait for a standby."_s)};
    return {
        CheckState::Bad,
        userText("checks.asynchronous", u"Commits do not wait for a standby, so a failover can lose the latest changes."_s),
        userText(
            "checks.asynchronousAdvice",
            u"Set synchronous_standby_names and synchronous_commit on PostgreSQL, or use semi-synchronous replication on MySQL and MariaDB."_s)};
}

CheckVerdict judgeReplicationLag(const SurvivalFacts &facts)
{
    const Replication replication = facts.replication.value_or(Replication());
    if (replication.standbys == 0)
        return noStandby(CheckState::Unknown);
    if (!replication.lag)
        return replication.canReportLag ? unknownReplication(facts.replication) : notReportedByDatabase();
    const auto [seconds, bytes] = *replication.lag;
    const UserText evidence = userText("checks.lag", u"The slowest standby is %1 s and %2 KiB behind."_s, seconds, bytes >> 10);
    if (seconds <= acceptableLag.seconds && bytes <= acceptableLag.bytes)
        return {CheckState::Good, evidence};
    return {CheckState::Bad, evidence, userText("checks.lagAdvice", u"Check the standby's log, disk and network."_s)};
}

CheckVerdict judgeConnections(const SurvivalFacts &facts)
{
    if (!facts.connections)
        return notReportedByDatabase();
    const ConnectionUsage &usage = facts.connections->usage;
    const UserText evidence = userText("checks.connections", u"%1 of %2 database connections are free."_s,
                                       std::max<qint64>(0, usage.limit - usage.open), usage.limit);
    if (usage.isNearLimit())
        return {
            CheckState::Bad, evidence,
            userText("checks.connectionsAdvice", u"Raise the limit (%1), or lower [server] worker_threads."_s, facts.connections->name)};
    if (!facts.connections->isBehindPooler)
        return {CheckState::Good, evidence};
    return {
        CheckState::Unknown,
        evidence + u' ' + userText("checks.pooler", u"The nodes connect through a pooler, whose own limits they cannot see."_s),
        userText("checks.poolerAdvice", u"Make sure that the pool has room for one more node, and mark the check as handled elsewhere."_s),
        true};
}

CheckVerdict judgeDatabaseCertificate(const SurvivalFacts &facts)
{
    const DatabaseHost *earliest = nullptr;
    bool isProbed = false, isVerified = false;
    for (const CheckedNode &node : facts.nodes) {
        if (!node.network)
            continue;
        isProbed |= !node.network->hosts.empty();
        isVerified |= node.network->verifiesDatabase;
        for (const DatabaseHost &host : node.network->hosts) {
            if (host.certificateExpiresAt > 0 && (!earliest || host.certificateExpiresAt < earliest->certificateExpiresAt))
                earliest = &host;
        }
    }
    if (!isProbed)
        return notProbedYet();
    if (!isVerified)
        return {CheckState::Good, userText("checks.certificateUnverified", u"The nodes do not verify it, so its expiry has no effect."_s)};
    if (!earliest)
        return notReportedByDatabase();
    CheckVerdict verdict = judgeExpiry(earliest->certificateExpiresAt, facts.cluster.now,
                                       userText("checks.databaseCertificateAdvice",
                                                u"Renew the database server's certificate. Once it has expired, nodes cannot connect."_s));
    verdict.evidence = withLabel(earliest->address, verdict.evidence);
    return verdict;
}

CheckVerdict judgeBackup(const SurvivalFacts &facts)
{
    const UserText advice =
        userText("checks.backupAdvice",
                 u"Run the backup command every day. If you use the database's own tools, mark the check as handled elsewhere."_s);
    const auto ageOf = [&](const ClusterTask &task) { return std::max(0ms, Millis(facts.cluster.now - task.startedAt)); };
    const auto isCurrent = [&](const std::optional<ClusterTask> &task) { return task && ageOf(*task) <= oldestCurrentBackup; };
    const std::optional<ClusterTask> &received = facts.backups.received;
    if (!isCurrent(received) && isCurrent(facts.backups.unconfirmed))
        return {CheckState::Unknown,
                userText("checks.backupUnconfirmed", u"The last backup was sent, but its client has not confirmed that it was saved."_s),
                userText("checks.backupUnconfirmedAdvice",
                         u"Pass the saved file's SHA-256 to the command admin confirm-backup, or to the API."_s)};
    const std::optional<ClusterTask> &last = received ? received : facts.backups.unconfirmed;
    if (!last && facts.backups.hasOneOfFormerKey)
        return {CheckState::Bad, userText("checks.backupOfFormerKey", u"The present secret key cannot restore any recorded backup."_s),
                advice};
    if (!last)
        return {CheckState::Unknown, userText("checks.noBackup", u"No backup by the backup command or the console is recorded."_s), advice};
    const Millis age = ageOf(*last);
    const UserText evidence = age < 2h ? userText("checks.minutesOfBackup", u"The last backup is %1 min old."_s, age / 1min)
                                       : userText("checks.hoursOfBackup", u"The last backup is %1 hours old."_s, age / 1h);
    return age > oldestCurrentBackup ? CheckVerdict{CheckState::Bad, evidence, advice} : CheckVerdict{CheckState::Good, evidence};
}

} // namespace mdash
