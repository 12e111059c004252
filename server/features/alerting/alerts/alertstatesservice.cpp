#include "features/alerting/alerts/alertstatesservice.h"

#include "base/regexbudget.h"
#include "base/try.h"
#include "features/alerting/alerts/silenceindex.h"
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

void addSilencesOf(ActiveAlert &alert, SilenceIndex &index, TimePoint now)
{
    auto silences = index.candidatesFor({&alert.instance, 1});
    std::erase_if(silences, [&](const Silence *each) { return !each->isActiveAt(now) || !each->covers(alert.instance); });
    std::ranges::sort(silences, [](const Silence *a, const Silence *b) { return std::tie(b->endsAt, a->id) < std::tie(a->endsAt, b->id); });
    for (const Silence *silence : silences) {
        alert.silencedBy.append(silence->id);
        alert.isAcknowledged = alert.isAcknowledged || silence->acknowledgement.has_value();
        alert.acknowledgedBy = silence->acknowledgement ? silence->createdBy : alert.acknowledgedBy;
    }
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
    ReadableAlerts readable{.hasCluster = caller.isServerAdmin};
    std::set<QString> uids{receivedRuleUid, databaseRuleUid, clusterRuleUid};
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
                                             const std::function<void(std::vector<AlertRuleStatus>)> &read,
                                             const std::function<bool()> &hasEnough)
{
    const auto progress = TRY(m_states.progress());
    const auto hidden = TRY(m_access.hiddenPredecessors(caller));
    bool isStopped = false;
    const auto done = m_rules.forEachPage(caller, filter, [&](std::vector<AlertRule> rules) -> Result<void> {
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
        isStopped = hasEnough && hasEnough();
        return isStopped ? Result<void>(fail(ErrorCode::Internal, {})) : Result<void>(); // only an error ends the paging
    });
    return isStopped ? Result<void>() : done;
}

Result<void> AlertStatesService::addInhibitors(OrgId orgId, FiringAlerts &firing)
{
    if (std::ranges::none_of(firing.alerts, [&](const ActiveAlert &alert) { return mayBeInhibited(*firing.config, alert.instance); }))
        return {};
    const auto sources = TRY(m_firing.inhibiting(orgId, *firing.config));
    std::vector<Labels> labels;
    std::ranges::transform(sources, std::back_inserter(labels), &AlertInstance::labels);
    const Inhibitors inhibitors(firing.config->inhibitRules, labels);
    for (ActiveAlert &alert : firing.alerts) {
        for (const std::size_t position : inhibitors.of(alert.instance))
            alert.inhibitedBy.push_back(fingerprintOf(sources[position]));
    }
    return {};
}

Result<FiringAlerts> AlertStatesService::firing(const Principal &caller, const std::vector<LabelMatcher> &matchers,
                                                const std::string &fingerprint)
{
    const auto now = TRY(m_silences.now());
    const auto document = TRY(m_configs.document(caller.orgId));
    const auto silences = TRY(m_silences.current(caller.orgId, now));
    auto instances = TRY(m_firing.candidates(caller.orgId, matchers, fingerprint));
    QStringList ruleUids;
    std::ranges::transform(instances, std::back_inserter(ruleUids), &AlertInstance::ruleUid);
    const auto shown = TRY(readableAmong(caller, std::move(ruleUids)));
    TRY(withRegexBudget([&] {
        std::erase_if(instances, [&](const AlertInstance &each) {
            const bool isDeleted = !each.ruleUid.startsWith(u'(') && !shown.rules.contains(each.ruleUid);
            const bool isOther = !fingerprint.empty() && each.labelsHash != fingerprint && fingerprintOf(each) != fingerprint;
            return isDeleted || isOther || !shown.hasFiring(each) || !matchesAll(matchers, each.labels, each.ruleUid.toStdString());
        });
        return Result<void>();
    }));
    FiringAlerts firing{std::make_shared<const NotificationConfig>(configOf(caller.orgId, document)), {}, now};
    firing.alerts.reserve(instances.size());
    std::map<QString, OwnRoutes> routes; // by rule
    for (AlertInstance &instance : instances) {
        const QString uid = instance.ruleUid;
        if (!routes.contains(uid)) {
            const auto stored = TRY(isSourceRuleUid(uid) || uid == clusterRuleUid ? m_states.ownRoutes(caller.orgId, uid) : std::string());
            routes[uid] = shown.routesOf(uid, stored);
        }
        ActiveAlert &alert = firing.alerts.emplace_back();
        alert.instance = std::move(instance);
        alert.groups = groupsOf(*firing.config, alert.instance.labels, routes[uid], uid);
        alert.isMuted = !alert.groups.empty() && std::ranges::all_of(alert.groups, [&](const AlertGroupKey &group) {
            return mutingInterval(*firing.config, *group.route, now).has_value();
        });
        addSilencesOf(alert, *silences, now);
        if (const auto rule = shown.rules.find(uid); rule != shown.rules.end())
            alert.condition = rule->second.condition;
    }
    return addInhibitors(caller.orgId, firing).map([&] { return std::move(firing); });
}

Result<std::set<QString>> AlertStatesService::silenceable(const Principal &caller, const FiringAlerts &firing)
{
    std::set<QString> uids;
    for (const ActiveAlert &alert : firing.alerts)
        uids.insert(alert.instance.ruleUid);
    return m_access.silenceable(caller, uids);
}

} // namespace mdash
