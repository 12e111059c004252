#include "features/maintenance/checks/survivalreport.h"

#include "features/maintenance/checks/verdicts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

struct CheckKind
{
    QString group, id;
    UserText title;
    decltype(&judgeBackup) judge;
    QStringList warnings{};
};

std::vector<CheckKind> checkKinds()
{
    const QString database = u"database"_s, loadBalancer = u"load-balancer"_s;
    return {
        {u"node"_s, nodesCheck, userText("checks.title.nodes", u"Running nodes"_s), judgeNodeCount, {u"no-redundancy"_s}},
        {database, u"standbys"_s, userText("checks.title.standbys", u"Standbys"_s), judgeStandbys},
        {database, failoverCheck, userText("checks.title.failover", u"Automatic failover"_s), judgeFailover},
        {database, u"synchronous-commits"_s, userText("checks.title.synchronous", u"Synchronous commits"_s), judgeSynchronousCommits},
        {database, u"replication-lag"_s, userText("checks.title.lag", u"Replication lag"_s), judgeReplicationLag},
        {database,
         connectionsCheck,
         userText("checks.title.connections", u"Free connections"_s),
         judgeConnections,
         {u"database-connections"_s}},
        {database,
         databaseCertificateCheck,
         userText("checks.title.databaseCertificate", u"Database certificate"_s),
         judgeDatabaseCertificate,
         {u"database-certificate-expires"_s}},
        {database,
         u"outage-mode"_s,
         userText("checks.title.outage", u"Outage mode"_s),
         judgeOutageReadiness,
         {u"peers-unreachable"_s, u"outage-copy"_s, u"outage-room"_s}},
        {database, u"backup"_s, userText("checks.title.backup", u"Last backup"_s), judgeBackup},
        {loadBalancer, publicUrlCheck, userText("checks.title.publicUrl", u"Public URL"_s), judgePublicUrl, {u"public-url-unreachable"_s}},
        {loadBalancer, u"certificate"_s, userText("checks.title.certificate", u"Certificate"_s), judgeCertificate},
        {u"delivery"_s,
         notificationsCheck,
         userText("checks.title.notifications", u"Notifications of all organisations"_s),
         judgeNotifications,
         {u"notifications-undelivered"_s}},
    };
}

std::vector<SurvivalGroup> survivalGroupsOf(const SurvivalFacts &facts)
{
    std::vector<SurvivalGroup> groups{{u"node"_s, userText("checks.group.node", u"Loss of a node"_s), {}},
                                      {u"database"_s, userText("checks.group.database", u"Loss of the database"_s), {}},
                                      {u"load-balancer"_s, userText("checks.group.balancer", u"Load balancer"_s), {}},
                                      {u"delivery"_s, userText("checks.group.delivery", u"Delivery"_s), {}}};
    for (const JudgedCheck &judged : judgedChecksOf(facts))
        std::ranges::find(groups, judged.group, &SurvivalGroup::id)->checks.push_back(judged.check);
    std::erase_if(groups,
                  [&](const SurvivalGroup &group) { return group.checks.empty() || (!facts.isShared && facts.undelivered.empty()); });
    return groups;
}

void summariseChecks(SurvivalGroup &group)
{
    const SurvivalCheck &worst =
        *std::ranges::max_element(group.checks, {}, [](const SurvivalCheck &check) { return std::pair(!check.handled, check.state); });
    group.state = worst.handled ? CheckState::Good : worst.state;
    group.evidence = worst.handled ? userText("checks.allHandled", u"Handled elsewhere."_s) : worst.evidence;
}

} // namespace

std::vector<JudgedCheck> judgedChecksOf(const SurvivalFacts &facts)
{
    std::vector<JudgedCheck> checks;
    for (const CheckKind &kind : checkKinds()) {
        if (!facts.isShared && kind.id != notificationsCheck)
            continue;
        const CheckVerdict verdict = kind.judge(facts);
        const auto handling = facts.handled.contains(kind.id) ? std::optional(facts.handled[kind.id]) : std::nullopt;
        checks.push_back({{kind.id, kind.title, verdict.state, verdict.evidence, verdict.advice, handling},
                          kind.group,
                          kind.warnings,
                          verdict.isGoodAsFarAsSeen,
                          verdict.subjects});
    }
    return checks;
}

SurvivalReport survivalReportOf(const SurvivalFacts &facts)
{
    SurvivalReport report{
        .groups = survivalGroupsOf(facts), .expectedNodes = facts.cluster.expectedNodes, .undelivered = facts.undelivered};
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
    std::ranges::transform(checkKinds(), std::back_inserter(ids), &CheckKind::id);
    return ids;
}

QString checkLineText(const QString &state, const QString &id, const UserText &evidence, const UserText &advice)
{
    const QString line = u"  %1 %2: %3"_s.arg(state.leftJustified(7), id, evidence.english());
    return advice.isEmpty() ? line : line + u'\n' + QString(10, u' ') + advice.english();
}

QString survivalReportText(const SurvivalReport &report)
{
    QStringList lines;
    for (const SurvivalGroup &group : report.groups) {
        lines.append(group.title);
        for (const SurvivalCheck &check : group.checks) {
            const QString state = check.handled ? u"handled"_s : UserText::from(nameOf(check.state)).english();
            lines.append(checkLineText(state, check.id, check.evidence, check.handled ? UserText() : check.advice));
        }
    }
    lines.append(report.summary);
    return lines.join(u'\n');
}

} // namespace mdash
