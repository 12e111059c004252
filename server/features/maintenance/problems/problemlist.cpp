#include "features/maintenance/problems/problemlist.h"

#include "features/maintenance/checks/survivalreport.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

const QString nodeFailedKind = u"node-failed"_s, rollingRestartCause = u"restart"_s;

/// A kind of problem that endangers availability or delivery, and has no other alert.
struct Danger
{
    Millis wait; // longer than it lasts in a restart or a switchover that goes well
    bool isCritical = false;
    QString cause{}; // the kind that explains it while both are present, unless their keys differ
};

const Danger *dangerOf(const QString &kind)
{
    static const std::map<QString, Danger> dangers{
        {nodeFailedKind, {30s}},
        {u"nodes"_s, {5min, false, rollingRestartCause}},
        {u"standbys"_s, {2min, false, u"database-two-primaries"_s}},
        {u"failover"_s, {5min, false, u"standbys"_s}},
        {u"synchronous-commits"_s, {5min, false, u"standbys"_s}},
        {u"replication-lag"_s, {10min, false, u"standbys"_s}},
        {u"connections"_s, {5min}},
        {u"database-certificate"_s, {2min}},
        {u"outage-mode"_s, {10min}},
        {u"backup"_s, {30s}},
        {u"public-url"_s, {2min, true, rollingRestartCause}},
        {u"certificate"_s, {3min, false, u"public-url"_s}},
        {u"notifications"_s, {5min, false, u"alert-flush-overdue"_s}},
        {u"alert-evaluation-off"_s, {2min, true, rollingRestartCause}},
        {u"alert-evaluation-overdue"_s, {5min, false, u"alert-evaluation-stopped"_s}},
        {u"alert-evaluation-stopped"_s, {30s, true, rollingRestartCause}},
        {u"alert-flush-overdue"_s, {2min, true}},
        {u"alert-forwarding-fails"_s, {2min, true}},
        {u"alert-route-broken"_s, {5min}},
        {u"alert-rules-skipped"_s, {5min}},
        {u"alert-states-unstored"_s, {2min, true}},
        {u"database-refuses-connections"_s, {2min, true, u"connections"_s}},
        {u"database-two-primaries"_s, {1min, true}},
        {u"datasource-replica-down"_s, {2min}},
        {u"datasource-replica-fails-rules"_s, {5min, false, u"datasource-replica-down"_s}},
        {u"datasource-replicas-differ"_s, {10min, false, u"datasource-replica-down"_s}},
        {u"migration-stalled"_s, {2min}},
        {u"protection-broken"_s, {2min, true}},
        {u"public-url-shared"_s, {2min, true}},
        {u"schema-outgrown"_s, {2min, true}},
        {u"secret-key-differs"_s, {2min, true}},
    };
    const auto found = dangers.find(kind);
    return found == dangers.end() ? nullptr : &found->second;
}

QString problemKindOf(const ClusterProblem &problem)
{
    return problem.id.section(u':', 0, 0);
}

JudgedProblem problemOfWarning(const Finding &warning)
{
    const ProblemLevel level = warning.level == FindingLevel::Red ? ProblemLevel::Critical : ProblemLevel::Warning;
    return {{warning.id(), level, warning.text, warning.advice, {}, {}, warning.nodes, warning.since, true}};
}

/// Takes the @p warnings that state the same fact as the check. Their texts are the more specific ones.
JudgedProblem problemOfCheck(const JudgedCheck &judged, std::vector<Finding> &warnings)
{
    const SurvivalCheck &check = judged.check;
    const ProblemLevel level = check.state == CheckState::Bad    ? ProblemLevel::Warning
                               : check.state == CheckState::Good ? ProblemLevel::Good
                                                                 : ProblemLevel::Unknown;
    JudgedProblem problem{{check.id, level, check.evidence, check.advice}};
    const auto same = std::ranges::stable_partition(warnings, [&](const Finding &each) { return !judged.warnings.contains(each.kind); });
    if (!same.empty())
        problem = problemOfWarning(same.front());
    for (const Finding &further : same | std::views::drop(1))
        problem.text = problem.text + u' ' + further.text;
    warnings.erase(same.begin(), same.end());
    problem.id = check.id;
    problem.check = check.title;
    problem.group = judged.group;
    problem.subjects = judged.subjects;
    problem.handled = check.handled;
    if (check.handled)
        problem.level = ProblemLevel::Handled;
    problem.notifies = problem.level <= ProblemLevel::Warning;
    problem.mayPersist = problem.level == ProblemLevel::Unknown && !judged.isGoodAsFarAsSeen;
    return problem;
}

/// One for each node, from its loss to its next start, so that a crash and the silence after it are one alert.
void addNodeFailures(std::vector<JudgedProblem> &problems, const ProblemFacts &facts, const Finding *lost)
{
    constexpr Millis notifiedFor = 2min;
    const QStringList down = lost ? lost->nodes : QStringList();
    for (const QString &node : down) {
        problems.push_back({{nodeFailedKind + u':' + node,
                             ProblemLevel::Warning,
                             userText("nodes.crashed", u"%1 stopped responding."_s, node),
                             lost->advice,
                             {},
                             {},
                             {node},
                             lost->since,
                             true}});
        problems.back().wait = dangerOf(nodeFailedKind)->wait;
    }
    for (const auto &[node, time] : facts.failedAt.asKeyValueRange()) {
        const bool isRecent = Millis(facts.cluster.now - time) < notifiedFor;
        if (!down.contains(node))
            problems.push_back({{nodeFailedKind + u':' + node,
                                 isRecent ? ProblemLevel::Warning : ProblemLevel::Advice,
                                 userText("problems.nodeFailed", u"%1 stopped unexpectedly within the last hour."_s, node),
                                 userText("problems.nodeFailedAdvice", u"Read its crash report, or else the log of its machine."_s),
                                 {},
                                 {},
                                 {node},
                                 time,
                                 isRecent}});
    }
}

/// A drained node is there on purpose, and so is a single one.
bool lacksRunningNodes(const ClusterState &cluster)
{
    return std::ranges::count_if(cluster.nodes, &ClusterNode::isLive) < expectedNodeCount(cluster);
}

void decideWhichNotify(std::vector<JudgedProblem> &problems, const ProblemFacts &facts)
{
    QStringList causes = facts.isRestarting ? QStringList{rollingRestartCause} : QStringList();
    for (JudgedProblem &problem : problems) {
        problem.notifies &= dangerOf(problemKindOf(problem)) && (problem.id != nodesCheck || lacksRunningNodes(facts.cluster));
        if (problem.notifies)
            causes.append(problem.id);
    }
    for (JudgedProblem &problem : problems) {
        const Danger *danger = dangerOf(problemKindOf(problem));
        if (!danger)
            continue;
        if (problemKindOf(problem) != nodeFailedKind)
            problem.wait = danger->wait;
        problem.isCritical = danger->isCritical;
        problem.isExplained = problem.isRestated || std::ranges::any_of(causes, [&](const QString &id) {
                                  const QString key = id.section(u':', 1), own = problem.id.section(u':', 1);
                                  return id.section(u':', 0, 0) == danger->cause && (key == own || key.isEmpty() || own.isEmpty());
                              });
    }
}

UserText problemsSummaryOf(const ProblemList &list)
{
    const auto count = [&](ProblemLevel level) { return std::ranges::count(list.problems, level, &ClusterProblem::level); };
    const auto urgent = count(ProblemLevel::Critical) + count(ProblemLevel::Warning), unknown = count(ProblemLevel::Unknown);
    if (urgent == 1)
        return userText("problems.one", u"One problem needs attention."_s);
    if (urgent > 1)
        return userText("problems.several", u"%1 problems need attention."_s, urgent);
    if (unknown == 1)
        return userText("problems.oneUnknown", u"The result of one check is unknown."_s);
    return unknown > 1 ? userText("problems.severalUnknown", u"The results of %1 checks are unknown."_s, unknown) : UserText();
}

} // namespace

std::vector<JudgedProblem> problemsOf(const ProblemFacts &facts)
{
    std::vector<JudgedProblem> problems;
    std::vector<Finding> warnings = facts.warnings;
    const auto lost = std::ranges::find(facts.warnings, u"node-lost"_s, &Finding::kind);
    const bool hasLostNodes = lost != facts.warnings.end();
    addNodeFailures(problems, facts, hasLostNodes ? &*lost : nullptr);
    std::erase_if(warnings, [](const Finding &each) { return each.kind == "node-lost"_L1; });
    for (const JudgedCheck &judged : judgedChecksOf(facts)) {
        JudgedProblem &problem = problems.emplace_back(problemOfCheck(judged, warnings));
        problem.isRestated = hasLostNodes && problem.id == nodesCheck && problem.level == ProblemLevel::Warning;
    }
    std::ranges::transform(warnings, std::back_inserter(problems), problemOfWarning);
    for (JudgedProblem &problem : problems) {
        if (problem.nodes.size() > 1 && problem.nodes.size() == std::ssize(facts.nodes)) // it is not about them: they all report it
            problem.nodes.clear();
    }
    if (!facts.whyNobodyIsTold.isEmpty())
        problems.push_back({{u"nobody-told"_s, ProblemLevel::Advice, facts.whyNobodyIsTold,
                             userText("problems.chooseContactPoint", u"Choose a contact point for them."_s)}});
    if (facts.isOutageUnheard)
        problems.push_back({{u"outage-unheard"_s, ProblemLevel::Warning,
                             userText("problems.outageUnheard", u"A database outage would reach no contact point that can send."_s),
                             userText("problems.outageUnheardAdvice",
                                      u"Add a notification policy for the alert DatabaseUnavailable in the first organisation."_s)}});
    decideWhichNotify(problems, facts);
    std::ranges::stable_sort(problems, {}, &ClusterProblem::level);
    return problems;
}

ProblemList problemListOf(const ProblemFacts &facts)
{
    ProblemList list{.level = ProblemLevel::Good, .expectedNodes = facts.cluster.expectedNodes, .undelivered = facts.undelivered};
    for (const JudgedProblem &problem : problemsOf(facts)) {
        if (problem.isRestated && facts.nodes.size() > 1) // that only one is left is news
            continue;
        (problem.level == ProblemLevel::Good ? list.good : list.problems).push_back(static_cast<const ClusterProblem &>(problem));
        if (problem.level <= ProblemLevel::Unknown)
            list.level = std::min(list.level, problem.level);
    }
    list.summary = problemsSummaryOf(list);
    return list;
}

QString otherProblemsText(const ProblemList &list)
{
    QString text;
    for (const ClusterProblem &problem : list.problems) {
        if (problem.check.isEmpty())
            text += checkLineText(UserText::from(nameOf(problem.level)).english(), problem.id, problem.text, problem.advice) + u'\n';
    }
    return text.isEmpty() ? text : u"Besides the checks\n"_s + text;
}

} // namespace mdash
