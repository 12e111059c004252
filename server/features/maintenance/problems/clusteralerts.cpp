#include "features/maintenance/problems/clusteralerts.h"

#include "base/try.h"
#include "features/alerting/evaluation/alertrecorder.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

constexpr Millis clusterAlertHold = 1min; // a node that has restarted needs a moment to raise its warnings again
constexpr Millis longestRoundGap = 45s;

Labels clusterAlertLabelsOf(const JudgedProblem &problem, const QString &subject)
{
    Labels labels{{"alertname", std::string(clusterAlertName)},
                  {"problem", problem.id.toStdString()},
                  {"severity", problem.isCritical ? "critical" : "warning"}};
    if (!subject.isEmpty())
        labels["subject"] = subject.toStdString();
    return labels;
}

/// Null if it is gone. A firing alert goes on unless its problem names other subjects, because a node that has just started knows none.
const JudgedProblem *problemOfClusterAlert(const AlertInstance &alert, const std::vector<JudgedProblem> &problems)
{
    const auto found = std::ranges::find(problems, QString::fromStdString(alert.labels.at("problem")), &JudgedProblem::id);
    if (found == problems.end())
        return nullptr;
    const QString subject = alert.labels.contains("subject") ? QString::fromStdString(alert.labels.at("subject")) : QString();
    const bool isNamed = found->subjects.isEmpty() ? subject.isEmpty() : found->subjects.contains(subject);
    return isNamed || (alert.isFiring() && (subject.isEmpty() || found->subjects.isEmpty())) ? &*found : nullptr;
}

/// @p problem is null if it is gone.
AlertState nextClusterAlertState(const AlertInstance &alert, const JudgedProblem *problem, TimePoint now)
{
    const bool isPresent = problem && problem->notifies;
    if (alert.isFiring()) {
        if (isPresent || (problem && problem->mayPersist))
            return AlertState::Alerting;
        return alert.state == AlertState::Recovering && now - alert.since >= clusterAlertHold ? AlertState::Normal : AlertState::Recovering;
    }
    if (!isPresent || problem->isExplained)
        return AlertState::Normal;
    const Millis lasted = alert.state == AlertState::Pending ? now - alert.since : 0ms;
    return lasted >= problem->wait ? AlertState::Alerting : AlertState::Pending;
}

void changeClusterAlert(AlertStateUpdate &update, AlertInstance &alert, AlertState state, TimePoint now)
{
    const AlertTransition &change = update.transitions.emplace_back(AlertTransition{alert.labelsHash, alert.state, state, {}, {}});
    if (change.startsFiring()) {
        alert.startsAt = now;
        alert.resolvedAt.reset();
    } else if (change.endsFiring()) {
        alert.resolvedAt = now;
    }
    alert.state = state;
    alert.since = alert.lastTick = now;
    update.changed.insert(alert.labelsHash);
}

} // namespace

AlertStateUpdate advanceClusterAlerts(AlertInstances alerts, const std::vector<JudgedProblem> &problems, TimePoint now, bool uninterrupted)
{
    AlertStateUpdate update;
    update.instances = std::move(alerts);
    for (const JudgedProblem &problem : problems) {
        for (const QString &subject : problem.subjects.isEmpty() ? QStringList(1) : problem.subjects) {
            const Labels labels = clusterAlertLabelsOf(problem, subject);
            const std::string hash = labelsHashOf(labels);
            if (problem.notifies)
                update.instances.try_emplace(hash, AlertInstance{.ruleUid = clusterRuleUid, .labelsHash = hash, .labels = labels});
        }
    }
    for (auto &[hash, alert] : update.instances) {
        const JudgedProblem *problem = problemOfClusterAlert(alert, problems);
        if (!uninterrupted && (alert.state == AlertState::Pending || alert.state == AlertState::Recovering)) {
            alert.since = now;
            update.changed.insert(hash);
        }
        if (const AlertState state = nextClusterAlertState(alert, problem, now); state != alert.state)
            changeClusterAlert(update, alert, state, now);
        if (alert.state != AlertState::Alerting || !problem->notifies)
            continue;
        const Labels texts{{"summary", problem->text.english().toStdString()}, {"description", problem->advice.english().toStdString()}};
        if (std::exchange(alert.annotations, texts) != texts)
            update.changed.insert(hash);
    }
    return update;
}

Result<std::vector<OrgId>> ClusterAlerts::organisations()
{
    return m_database.select(
        u"SELECT r.org_id FROM cluster_receiver r JOIN org ON org.id = r.org_id WHERE r.receiver <> '' OR r.judged_at > 0"_s, {},
        [](const Row &row) { return row.id<OrgId>(0); });
}

Result<void> ClusterAlerts::store(OrgId orgId, const std::vector<JudgedProblem> &problems, TimePoint readAt)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        const auto locked = TRY(m_database.selectOne(
            u"SELECT receiver, judged_at, DBNOW FROM cluster_receiver WHERE org_id = ? {forupdate} {skiplocked}"_s, {orgId},
            [](const Row &row) { return std::tuple(row.text(0), fromEpochMillis(row.integer(1)), fromEpochMillis(row.integer(2))); }));
        if (!locked)
            return {};
        const auto &[receiver, judgedAt, now] = *locked;
        if (readAt <= judgedAt && judgedAt <= now) // otherwise the database's clock was set back
            return {};
        AlertInstances stored;
        TRY(m_database.forEach(u"SELECT %1 FROM alert_instance i WHERE org_id = ? AND rule_uid = ?"_s.arg(instanceColumns(u"i"_s)),
                               {orgId, QString(clusterRuleUid)}, [&](const Row &row) {
                                   const AlertInstance alert = readInstance(row);
                                   stored[alert.labelsHash] = alert;
                               }));
        AlertStateUpdate update = advanceClusterAlerts(std::move(stored), receiver.isEmpty() ? std::vector<JudgedProblem>() : problems,
                                                       readAt, judgedAt < readAt && readAt - judgedAt <= longestRoundGap);
        const bool isOver =
            receiver.isEmpty() && std::ranges::none_of(update.instances, [](const auto &each) { return each.second.isFiring(); });
        TRY(m_database.execute(u"UPDATE cluster_receiver SET judged_at = ? WHERE org_id = ?"_s,
                               {isOver ? 0 : epochMillisOf(readAt), orgId}));
        return write(orgId, receiver, std::move(update), readAt);
    });
}

/// Without a @p receiver, the alerts keep their routes until they are resolved.
Result<void> ClusterAlerts::write(OrgId orgId, const QString &receiver, AlertStateUpdate update, TimePoint now)
{
    const std::string grouped = TRY(AlertStatesStore(m_database).ownRoutes(orgId, clusterRuleUid));
    AlertRecord record{.orgId = orgId, .ruleUid = clusterRuleUid, .tick = now, .transitions = std::move(update.transitions)};
    record.routes = receiver.isEmpty() ? ownRoutesIn(grouped).value_or(std::vector<NotificationPolicy>())
                                       : std::vector<NotificationPolicy>{{.receiver = receiver, .groupWait = 10s, .groupInterval = 1min}};
    record.isRegrouped = !receiver.isEmpty() && !grouped.empty() && grouped != ownRoutesText(record.routes);
    for (const std::string &hash : update.changed) {
        update.instances.at(hash).orgId = orgId;
        record.instances.push_back(&update.instances.at(hash));
    }
    if (record.instances.empty() && !record.isRegrouped)
        return {};
    const NotificationConfigPtr config = TRY(m_configs.find(orgId));
    return AlertRecorder(m_database, {}).write(record, *config);
}

} // namespace mdash
