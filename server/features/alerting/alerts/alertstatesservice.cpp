#include "features/alerting/alerts/alertstatesservice.h"

#include "base/try.h"
#include "features/alerting/rules/evaluationschedule.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/alerting/states/evaluationprogress.h"
#include "features/alerting/states/fingerprint.h"
#include "model/failurereason.h"

#include <algorithm>
#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void hidePredecessor(AlertRuleState &state, const AlertRule &rule, const HiddenPredecessor &predecessor)
{
    if (state.lastTick <= predecessor.deletedAt)
        state.lastError.clear();
    const auto isHidden = [&](const Labels &labels) { return predecessor.ownsCurrent(labels, rule); };
    std::erase_if(state.instances, [&](const AlertInstance &instance) { return isHidden(instance.labels); });
    state.normal.count -= static_cast<qint64>(std::erase_if(state.normal.labels, isHidden));
}

void addProgress(AlertRuleStatus &status, const EvaluationProgress &progress)
{
    const AlertRule &rule = status.rule;
    status.lastEvaluation = status.state.lastTick;
    if (rule.isPaused)
        return;
    QStringList sources;
    for (const AlertQuery &query : rule.data)
        sources.append(QString::fromStdString(query.datasourceUid));
    const EvaluationSchedule schedule = EvaluationSchedule::of(rule);
    const auto known = progress.of(rule.orgId, rule.uid, schedule.shard, sources);
    status.lastEvaluation = std::max(status.lastEvaluation, schedule.newest(known.evaluatedTo));
    status.isLate = known.isLate(schedule.after(std::max(known.evaluatedTo, rule.updatedAt)), schedule.interval, progress.now());
    if (status.isLate && status.state.health != "error")
        status.state.lastError = known.explanation().toStdString();
}

AlertRuleStatus statusSeenBy(const Principal &caller, AlertRule rule, AlertRuleState state, const HiddenPredecessors &hidden)
{
    if (const auto predecessor = hidden.find(rule.uid); predecessor != hidden.end())
        hidePredecessor(state, rule, predecessor->second);
    if (const QString reason = std::exchange(state.errorReason, {}); !reason.isEmpty())
        state.lastError = withFailureReason(QString::fromStdString(state.lastError), reason, caller.isServerAdmin).toStdString();
    return {std::move(rule), std::move(state)};
}

} // namespace

bool ReadableAlerts::has(const AlertInstance &instance) const
{
    const auto predecessor = predecessors.find(instance.ruleUid);
    return has(instance.ruleUid) && (predecessor == predecessors.end() || !predecessor->second.owns(instance));
}

bool ReadableAlerts::hasFiring(const AlertInstance &instance) const
{
    const auto predecessor = predecessors.find(instance.ruleUid);
    const auto rule = rules.find(instance.ruleUid);
    if (predecessor == predecessors.end() || rule == rules.end())
        return has(instance.ruleUid);
    return !predecessor->second.ownsCurrent(instance.labels, rule->second);
}

bool ReadableAlerts::hasNotification(const QString &ruleUid, TimePoint groupStartedAt, TimePoint decidedAt) const
{
    const auto predecessor = predecessors.find(ruleUid);
    return has(ruleUid) && (predecessor == predecessors.end() || !predecessor->second.mayBeIn(groupStartedAt, decidedAt));
}

OwnRoutes ReadableAlerts::routesOf(const QString &ruleUid, std::string_view otherwise, TimePoint at) const
{
    const auto rule = rules.find(ruleUid);
    return rule == rules.end() || rule->second.updatedAt > at ? ownRoutesIn(otherwise)
                                                              : settingsOf(rule->second).value_or(RuleSettings()).routes;
}

Result<ReadableAlerts> AlertStatesService::readableOf(const Principal &caller, const AlertRulesStore::Filter &filter,
                                                      const std::function<bool(const QString &uid)> &isWanted)
{
    ReadableAlerts readable;
    std::set<QString> uids{receivedRuleUid, databaseRuleUid};
    std::set<std::string> sources;
    TRY(m_rules.forEachPage(caller, filter, [&](std::vector<AlertRule> rules) {
        for (AlertRule &rule : rules) {
            for (const AlertQuery &query : rule.data) {
                if (sources.insert(query.datasourceUid).second)
                    uids.insert({sourceRuleUid(query.datasourceUid), sourceRuleUid(query.datasourceUid, overloadAlertName),
                                 sourceRuleUid(query.datasourceUid, incompleteAlertName)});
            }
            if (!isWanted(rule.uid))
                continue;
            const QString &uid = *uids.insert(rule.uid).first;
            readable.rules.emplace(uid, std::move(rule));
        }
        return Result<void>();
    }));
    if (caller.role != OrgRole::Admin)
        readable.uids = std::move(uids);
    readable.predecessors = TRY(m_access.hiddenPredecessors(caller));
    return readable;
}

Result<ReadableAlerts> AlertStatesService::readable(const Principal &caller, const QString &ruleUid)
{
    if (!ruleUid.startsWith(u'(') && caller.role != OrgRole::Admin)
        TRY(m_rules.find(caller, ruleUid));
    return readableAmong(caller, {ruleUid});
}

Result<ReadableAlerts> AlertStatesService::readableOnDashboard(const Principal &caller, const QString &dashboardUid)
{
    return readableOf(caller, {.dashboardUid = dashboardUid}, [](const QString &) { return true; });
}

Result<ReadableAlerts> AlertStatesService::readableAmong(const Principal &caller, QStringList ruleUids)
{
    if (ruleUids.isEmpty())
        return ReadableAlerts{{}, std::set<QString>()};
    ruleUids.removeDuplicates();
    const std::set<QString> wanted(ruleUids.cbegin(), ruleUids.cend());
    if (caller.role != OrgRole::Admin && std::ranges::any_of(wanted, isSourceRuleUid))
        ruleUids.clear(); // any rule may be the one that queries the data source
    return readableOf(caller, {.amongUids = std::move(ruleUids)}, [&](const QString &uid) { return wanted.contains(uid); });
}

Result<std::vector<AlertRuleStatus>> AlertStatesService::rules(const Principal &caller, const AlertRulesStore::Filter &filter)
{
    std::vector<AlertRuleStatus> all;
    TRY(forEachPage(caller, filter, [&](std::vector<AlertRuleStatus> page) { std::ranges::move(page, std::back_inserter(all)); }));
    return all;
}

Result<void> AlertStatesService::forEachPage(const Principal &caller, const AlertRulesStore::Filter &filter,
                                             const std::function<void(std::vector<AlertRuleStatus>)> &read)
{
    const auto progress = TRY(m_states.progress());
    const auto hidden = TRY(m_access.hiddenPredecessors(caller));
    return m_rules.forEachPage(caller, filter, [&](std::vector<AlertRule> rules) -> Result<void> {
        if (rules.empty())
            return {};
        auto states = TRY(m_states.of(caller.orgId, uidsOfRules(rules)));
        std::map<QString, AlertRuleState> byUid;
        for (AlertRuleState &state : states)
            std::swap(byUid[state.ruleUid], state);
        std::vector<AlertRuleStatus> statuses;
        for (AlertRule &rule : rules) {
            AlertRuleState &state = byUid[rule.uid];
            AlertRuleStatus &status = statuses.emplace_back(statusSeenBy(caller, std::move(rule), std::move(state), hidden));
            if (status.state.version > 0)
                addProgress(status, progress);
        }
        read(std::move(statuses));
        return {};
    });
}

Result<FiringAlerts> AlertStatesService::firing(const Principal &caller)
{
    const auto now = TRY(m_silences.now());
    const auto document = TRY(m_configs.document(caller.orgId));
    const auto silences = TRY(m_silences.list(caller.orgId, now));
    const auto instances = TRY(m_states.firing(caller.orgId));
    QStringList ruleUids;
    std::ranges::transform(instances, std::back_inserter(ruleUids), &AlertInstance::ruleUid);
    const auto shown = TRY(readableAmong(caller, std::move(ruleUids)));
    FiringAlerts firing{std::make_shared<const NotificationConfig>(configOf(caller.orgId, document)), {}, now};
    std::vector<Labels> labels;
    for (const AlertInstance &instance : instances)
        labels.push_back(withRuleUid(instance.labels, instance.ruleUid));
    const Inhibitors inhibitors(firing.config->inhibitRules, labels);
    for (const AlertInstance &instance : instances) {
        const bool isOfSource = isSourceRuleUid(instance.ruleUid);
        const bool isDeleted = !instance.ruleUid.startsWith(u'(') && !shown.rules.contains(instance.ruleUid);
        if (!shown.hasFiring(instance) || isDeleted)
            continue;
        const auto stored = TRY(isOfSource ? m_states.ownRoutes(caller.orgId, instance.ruleUid) : std::string());
        ActiveAlert &alert = firing.alerts.emplace_back();
        alert.instance = instance;
        alert.groups = groupsOf(*firing.config, instance.labels, shown.routesOf(instance.ruleUid, stored), instance.ruleUid);
        alert.isMuted = !alert.groups.empty() && std::ranges::all_of(alert.groups, [&](const AlertGroupKey &group) {
            return mutingInterval(*firing.config, *group.route, now).has_value();
        });
        for (const Silence &silence : silences) {
            if (silence.isActiveAt(now) && silence.covers(instance)) {
                alert.silencedBy.append(silence.id);
                alert.isAcknowledged = alert.isAcknowledged || silence.acknowledgement.has_value();
                alert.acknowledgedBy = silence.acknowledgement ? silence.createdBy : alert.acknowledgedBy;
            }
        }
        if (const auto rule = shown.rules.find(instance.ruleUid); rule != shown.rules.end())
            alert.condition = rule->second.condition;
        for (const std::size_t position : inhibitors.of(instance))
            alert.inhibitedBy.push_back(fingerprintOf(instances[position]));
    }
    return firing;
}

Result<std::set<QString>> AlertStatesService::silenceable(const Principal &caller, const FiringAlerts &firing)
{
    std::set<QString> uids;
    for (const ActiveAlert &alert : firing.alerts)
        uids.insert(alert.instance.ruleUid);
    return m_access.silenceable(caller, uids);
}

} // namespace mdash
