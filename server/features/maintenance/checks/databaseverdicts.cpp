#include "features/maintenance/checks/verdicts.h"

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

} // namespace

CheckVerdict judgeStandbys(const SurvivalFacts &facts)
{
    const auto standbys = facts.replication.value_or(Replication()).standbys;
    if (!standbys)
        return unknownReplication(facts.replication);
    return *standbys == 0 ? noStandby(CheckState::Bad)
                          : CheckVerdict{CheckState::Good, userText("checks.standbys", u"Connected standbys: %1."_s, *standbys)};
}

CheckVerdict judgeSynchronousCommits(const SurvivalFacts &facts)
{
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
        return replication.standbys ? unknownReplication(facts.replication) : notReportedByDatabase();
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
    const ConnectionUsage &usage = *facts.connections;
    const UserText evidence = userText("checks.connections", u"%1 of %2 database connections are free."_s,
                                       std::max<qint64>(0, usage.limit - usage.open), usage.limit);
    if (!usage.isNearLimit())
        return {CheckState::Good, evidence};
    return {CheckState::Bad, evidence,
            userText("cluster.connectionsHighAdvice", u"Raise the database's max_connections, or lower [server] worker_threads."_s)};
}

CheckVerdict judgeBackup(const SurvivalFacts &facts)
{
    const UserText advice =
        userText("checks.backupAdvice",
                 u"Run the backup command every day. If you use the database's own tools, mark the check as handled elsewhere."_s);
    if (!facts.lastBackup)
        return {CheckState::Unknown, userText("checks.noBackup", u"No backup by the backup command or the console is recorded."_s), advice};
    const Millis age = std::max(0ms, Millis(facts.cluster.now - facts.lastBackup->startedAt));
    const UserText evidence =
        userText("checks.backupAge", u"%1 made the last backup %2 h %3 min ago."_s, facts.lastBackup->startedBy, age / 1h, age % 1h / 1min);
    return age > oldestCurrentBackup ? CheckVerdict{CheckState::Bad, evidence, advice} : CheckVerdict{CheckState::Good, evidence};
}

} // namespace mdash
