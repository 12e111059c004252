#include "features/maintenance/checks/survivalreport.h"

#include "features/maintenance/checks/verdicts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<SurvivalGroup> survivalGroupsOf(const SurvivalFacts &facts)
{
    const auto check = [&](const QString &id, const UserText &title, decltype(&judgeBackup) judge) {
        const CheckVerdict verdict = judge(facts);
        return SurvivalCheck{id,
                             title,
                             verdict.state,
                             verdict.evidence,
                             verdict.advice,
                             facts.handled.contains(id) ? std::optional(facts.handled[id]) : std::nullopt};
    };
    return {
        {u"node"_s,
         userText("checks.group.node", u"Loss of a node"_s),
         {check(u"nodes"_s, userText("checks.title.nodes", u"Running nodes"_s), judgeNodeCount)}},
        {u"database"_s,
         userText("checks.group.database", u"Loss of the database"_s),
         {check(u"standbys"_s, userText("checks.title.standbys", u"Standbys"_s), judgeStandbys),
          check(failoverCheck, userText("checks.title.failover", u"Automatic failover"_s), judgeFailover),
          check(u"synchronous-commits"_s, userText("checks.title.synchronous", u"Synchronous commits"_s), judgeSynchronousCommits),
          check(u"replication-lag"_s, userText("checks.title.lag", u"Replication lag"_s), judgeReplicationLag),
          check(u"connections"_s, userText("checks.title.connections", u"Free connections"_s), judgeConnections),
          check(databaseCertificateCheck, userText("checks.title.databaseCertificate", u"Database certificate"_s),
                judgeDatabaseCertificate),
          check(u"outage-mode"_s, userText("checks.title.outage", u"Outage mode"_s), judgeOutageReadiness),
          check(u"backup"_s, userText("checks.title.backup", u"Last backup"_s), judgeBackup)}},
        {u"load-balancer"_s,
         userText("checks.group.balancer", u"Load balancer"_s),
         {check(publicUrlCheck, userText("checks.title.publicUrl", u"Public URL"_s), judgePublicUrl),
          check(u"certificate"_s, userText("checks.title.certificate", u"Certificate"_s), judgeCertificate)}},
        {u"delivery"_s,
         userText("checks.group.delivery", u"Delivery"_s),
         {check(notificationsCheck, userText("checks.title.notifications", u"Notifications of all organisations"_s), judgeNotifications)}},
    };
}

void summariseChecks(SurvivalGroup &group)
{
    const SurvivalCheck &worst =
        *std::ranges::max_element(group.checks, {}, [](const SurvivalCheck &check) { return std::pair(!check.handled, check.state); });
    group.state = worst.handled ? CheckState::Good : worst.state;
    group.evidence = worst.handled ? userText("checks.allHandled", u"Handled elsewhere."_s) : worst.evidence;
}

} // namespace

SurvivalReport survivalReportOf(const SurvivalFacts &facts)
{
    SurvivalReport report{
        .groups = survivalGroupsOf(facts), .expectedNodes = facts.cluster.expectedNodes, .undelivered = facts.undelivered};
    if (!facts.isShared)
        std::erase_if(report.groups, [&](const SurvivalGroup &group) { return group.id != "delivery"_L1 || facts.undelivered.empty(); });
    QMap<CheckState, int> counts;
    for (SurvivalGroup &group : report.groups) {
        summariseChecks(group);
        report.state = std::max(report.state, group.state);
        for (const SurvivalCheck &check : group.checks)
            counts[check.state] += check.handled ? 0 : 1;
    }
    if (!facts.isShared)
        report.summary = userText("checks.singleNode", u"This is a single node on SQLite. For failover, move it to a shared database."_s);
    else if (report.state == CheckState::Good)
        report.summary = userText("checks.allGood", u"All checks are good or handled elsewhere."_s);
    else
        report.summary = userText("checks.counts", u"Checks: %1 bad, %2 unknown, %3 good."_s, counts.value(CheckState::Bad),
                                  counts.value(CheckState::Unknown), counts.value(CheckState::Good));
    return report;
}

QStringList survivalCheckIds()
{
    QStringList ids;
    for (const SurvivalGroup &group : survivalGroupsOf({})) {
        for (const SurvivalCheck &check : group.checks)
            ids.append(check.id);
    }
    return ids;
}

QString survivalReportText(const SurvivalReport &report)
{
    QStringList lines;
    for (const SurvivalGroup &group : report.groups) {
        lines.append(group.title);
        for (const SurvivalCheck &check : group.checks) {
            const QString state = check.handled ? u"handled"_s : UserText::from(nameOf(check.state)).english();
            lines.append(u"  %1 %2: %3"_s.arg(state.leftJustified(7), check.id, check.evidence.english()));
            if (!check.handled && !check.advice.isEmpty())
                lines.append(QString(10, u' ') + check.advice.english());
        }
    }
    lines.append(report.summary);
    return lines.join(u'\n');
}

} // namespace mdash
