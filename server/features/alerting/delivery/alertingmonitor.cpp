#include "features/alerting/delivery/alertingmonitor.h"

#include "base/try.h"
#include "features/alerting/delivery/overduework.h"
#include "features/alerting/evaluation/evaluators.h"
#include "features/alerting/routing/alertoriginstore.h"
#include "features/alerting/routing/provenance.h"
#include "platform/cluster/lossprediction.h"
#include "platform/cluster/lostcommits.h"
#include "platform/cluster/nodesstore.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

prometheus::Gauge &monitorGauge(prometheus::Registry &registry, const char *name, const char *help)
{
    return prometheus::BuildGauge().Name(name).Help(help).Register(registry).Add({});
}

void setSeconds(prometheus::Gauge &gauge, Millis duration)
{
    gauge.Set(std::chrono::duration<double>(duration).count());
}

Finding overdueFlushWarning(qint64 groups)
{
    return {.kind = u"alert-flush-overdue"_s,
            .level = FindingLevel::Red,
            .text = userText("cluster.flushOverdue", u"Notifications are delayed. Alert groups whose flush is overdue: %1."_s, groups),
            .advice = userText("cluster.flushOverdueAdvice",
                               u"Search the node logs for \"flush\", and check the database for transactions that hold locks."_s)};
}

Finding overdueEvaluationWarning(Millis delay)
{
    return {.kind = u"alert-evaluation-overdue"_s,
            .text = userText("cluster.evaluationOverdue", u"The evaluation of alert rules is overdue by up to %1 s."_s,
                             static_cast<qint64>(delay / 1s)),
            .advice = userText("cluster.evaluationOverdueAdvice",
                               u"Check for slow data sources, overloaded nodes, and database transactions that hold locks."_s)};
}

Finding shadowModeWarning(const std::vector<QString> &organisations)
{
    constexpr qsizetype mostNamed = 5;
    const QStringList names(organisations.begin(), organisations.end());
    return {.kind = u"alert-shadow-mode"_s,
            .text = userText("cluster.shadowMode", u"No notifications are sent for organisations in shadow mode: %1."_s,
                             QString(names.mid(0, mostNamed).join(u", "_s) + (names.size() > mostNamed ? u", …"_s : QString()))),
            .advice = userText("cluster.shadowModeAdvice", u"When you stop Grafana, click Promote under Alerting, Shadow mode."_s)};
}

Finding noEvaluatorWarning(const AlertingSwitches &alerting)
{
    const QString setting = alerting.isStoppedByLegacyKey ? u"[alerting] execute_alerts"_s
                            : alerting.isOn               ? u"[unified_alerting] execute_alerts"_s
                                                          : u"[unified_alerting] enabled"_s;
    return {.kind = u"alert-evaluation-off"_s,
            .level = FindingLevel::Red,
            .text = userText("cluster.evaluationOff", u"No node evaluates alert rules, because %1 is false."_s, setting),
            .advice = userText("cluster.evaluationOffAdvice", u"Remove that setting on at least one node, and restart that node."_s)};
}

Finding skippedRulesWarning(qint64 rules)
{
    return {.kind = u"alert-rules-skipped"_s,
            .text =
                userText("cluster.rulesSkipped", u"Only the legacy alerts of panels run. Alert rules that are not evaluated: %1."_s, rules),
            .advice = userText("cluster.rulesSkippedAdvice", u"Set [unified_alerting] enabled = true, or pause or delete those rules."_s)};
}

} // namespace

AlertingMonitor::AlertingMonitor(Options options, OwnFindings &warnings, prometheus::Registry &registry, const BootClock &boot)
    : m_options(options), m_warnings(warnings), m_boot(boot),
      m_overdueFlushes(monitorGauge(registry, "md_alert_flushes_overdue",
                                    "Alert groups in the cluster whose flush is over 30 s late or keeps failing.")),
      m_flushDelay(monitorGauge(registry, "md_alert_flush_overdue_seconds", "Delay of the cluster's most overdue flush, or 0.")),
      m_evaluationDelay(
          monitorGauge(registry, "md_alert_evaluation_overdue_seconds", "Delay of the cluster's most overdue evaluation, or 0.")),
      m_commitsLostAt(monitorGauge(registry, "md_db_lost_commits_timestamp_seconds",
                                   "When a node last found that the database had lost commits, or 0.")),
      m_shadowedOrganisations(monitorGauge(registry, "md_alert_shadow_organisations", "Organisations in shadow mode, which notify nobody."))
{}

Result<void> AlertingMonitor::check(Database &database)
{
    const Millis since = std::exchange(m_connectedSince, std::nullopt).value_or(m_boot.now());
    TRY(checkLostCommits(database));
    TRY(checkShadowMode(database));
    TRY(checkSwitches(database));
    if (m_options.alerting.isOn)
        TRY(checkOverdueWork(database, m_boot.now() - since >= catchUpTime));
    m_connectedSince = since;
    return m_refusals.liftOutdated(database);
}

Result<void> AlertingMonitor::checkLostCommits(Database &database)
{
    return database.forEach(u"SELECT commits_lost_at, DBNOW FROM database_timeline"_s, {}, [this](const Row &row) {
        const TimePoint noticedAt = fromEpochMillis(row.integer(0)), now = fromEpochMillis(row.integer(1));
        setSeconds(m_commitsLostAt, noticedAt.time_since_epoch());
        m_warnings.set(lostCommitsWarning(noticedAt), now - noticedAt < lostCommitsPeriod);
    });
}

Result<void> AlertingMonitor::checkShadowMode(Database &database)
{
    const std::vector<QString> names = TRY(AlertOriginStore(database).withholdingOrganisations());
    m_shadowedOrganisations.Set(static_cast<double>(names.size()));
    m_warnings.set(shadowModeWarning(names), !names.empty());
    return {};
}

Result<void> AlertingMonitor::checkSwitches(Database &database)
{
    const AlertingSwitches &alerting = m_options.alerting;
    if (alerting.isOn && alerting.executes && !alerting.isOnlyForPanels)
        return {};
    const Evaluators evaluators = TRY(findEvaluators(database));
    qint64 rules = 0;
    if (evaluators != Evaluators::ForAllRules)
        TRY(database.forEach(u"SELECT COUNT(*) FROM alert_rule WHERE is_paused = 0 AND provenance <> ?"_s, {QString(dashboardProvenance)},
                             [&](const Row &row) { rules = row.integer(0); }));
    bool isOff = evaluators == Evaluators::None && (rules > 0 || alerting.isStoppedByLegacyKey);
    if (isOff) { // a drained or lost node has its own warning
        const ClusterState cluster = TRY(NodesStore(database).state());
        isOff = std::ranges::none_of(cluster.nodes, [](const auto &node) { return (node.isLive() || node.isLost) && canEvaluate(node); });
    }
    m_warnings.set(noEvaluatorWarning(alerting), isOff);
    m_warnings.set(skippedRulesWarning(rules), rules > 0 && evaluators == Evaluators::OnlyForPanels);
    return {};
}

Result<void> AlertingMonitor::checkOverdueWork(Database &database, bool mayWarn)
{
    const OverdueFlushes flushes = TRY(findOverdueFlushes(database, m_options.alerting.isOnlyForPanels));
    // A result may have to wait for the previous evaluation, and then for its own.
    const Millis evaluationDelay = TRY(findEvaluationDelay(database, std::max<Millis>(1min, 2 * m_options.evaluationTimeout)));
    m_overdueFlushes.Set(static_cast<double>(flushes.groups));
    setSeconds(m_flushDelay, flushes.longestDelay);
    setSeconds(m_evaluationDelay, evaluationDelay);
    if (mayWarn || flushes.groups == 0)
        m_warnings.set(overdueFlushWarning(flushes.groups), flushes.groups > 0);
    if (mayWarn || evaluationDelay == 0ms)
        m_warnings.set(overdueEvaluationWarning(evaluationDelay), evaluationDelay > 0ms);
    return {};
}

} // namespace mdash
