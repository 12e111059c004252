#include "features/alerting/evaluation/alertstateupdate.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/evaluation/replicaverdict.h"
#include "features/alerting/evaluation/successors.h"
#include "features/alerting/evaluation/unrecordedmetrics.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/states/fingerprint.h"
#include "features/alerting/states/storabletext.h"
#include "features/datasources/queries/resultmemory.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Condition = AlertOutcome::Condition;
using EvaluationError = AlertOutcome::EvaluationError;

AlertState next(const AlertInstance &instance, bool fires, const AlertRule &rule, TimePoint tick)
{
    const Millis lasted = tick - instance.since;
    switch (instance.state) {
    case AlertState::Alerting:
        return fires ? AlertState::Alerting : rule.keepFiringFor > Millis(0) ? AlertState::Recovering : AlertState::Normal;
    case AlertState::Recovering:
        return fires ? AlertState::Alerting : lasted < rule.keepFiringFor ? AlertState::Recovering : AlertState::Normal;
    case AlertState::Pending: return !fires ? AlertState::Normal : lasted < rule.pendingFor ? AlertState::Pending : AlertState::Alerting;
    case AlertState::Normal:
    case AlertState::NoData:
    case AlertState::Error: break;
    }
    return !fires ? AlertState::Normal : rule.pendingFor > Millis(0) ? AlertState::Pending : AlertState::Alerting;
}

/// KeepLast: the state stays, but the timer of a Grafana rule continues. In Prometheus, only a successful evaluation fires an alert.
AlertState kept(const AlertInstance &instance, const PreparedRule &rule, TimePoint tick)
{
    return instance.state == AlertState::Pending && rule.kind == RuleKind::Grafana ? next(instance, true, rule.rule, tick) : instance.state;
}

/// The state of a firing heartbeat whose query fails. Prometheus sends an alert every minute or interval, whichever is longer, and
/// Alertmanager resolves it when it has missed four. The first of them is the first failure, at which the alert starts to recover.
AlertState expiring(const AlertInstance &instance, const PreparedRule &rule, TimePoint tick)
{
    const Millis validFor = 3 * std::max<Millis>(rule.schedule.interval, std::chrono::minutes(1));
    return instance.state == AlertState::Recovering && tick - instance.since >= validFor ? AlertState::Normal : AlertState::Recovering;
}

/// The rule's configured handling of no data or of an error.
enum class FailurePolicy { OwnState, Alerting, Ok, KeepLast };

FailurePolicy failurePolicyOf(const AlertRule &rule, bool isError)
{
    if (isError) {
        switch (rule.execErrState) {
        case ExecErrState::Error: return FailurePolicy::OwnState;
        case ExecErrState::Alerting: return FailurePolicy::Alerting;
        case ExecErrState::Ok: return FailurePolicy::Ok;
        case ExecErrState::KeepLast: return FailurePolicy::KeepLast;
        }
    }
    switch (rule.noDataState) {
    case NoDataState::NoData: return FailurePolicy::OwnState;
    case NoDataState::Alerting: return FailurePolicy::Alerting;
    case NoDataState::Ok: return FailurePolicy::Ok;
    case NoDataState::KeepLast: return FailurePolicy::KeepLast;
    }
    return FailurePolicy::OwnState;
}

/// Returns true if the annotations changed.
bool setStateReason(AlertInstance &one, const std::string &reason)
{
    if (reason.empty())
        return one.annotations.erase(stateReasonAnnotation) > 0;
    return std::exchange(one.annotations[stateReasonAnnotation], reason) != reason;
}

/// One evaluation.
class Step
{
public:
    Step(const PreparedRule &rule, AlertInstances before, TimePoint tick)
        : m_rule(rule), m_tick(tick), m_memory(MemoryBudget(rule.memoryOwner))
    {
        m_update.instances = std::move(before);
    }

    AlertStateUpdate run(const AlertOutcome &outcome)
    {
        m_keepsAlerts |= outcome.keepsAlerts;
        auto annotations = annotationsOf(outcome.series);
        if (!annotations) {
            m_memory = MemoryCharge(MemoryBudget(m_rule.memoryOwner));
            return run({m_tick,
                        {},
                        EvaluationError{true,
                                        m_rule.condition(),
                                        "__expr__",
                                        withLabel("annotations", annotations.error().detail),
                                        false,
                                        {},
                                        limitOf(m_rule, annotations.error())}});
        }
        const bool hasFailed = outcome.error && outcome.error->isError;
        if (!hasFailed)
            forEachWithEvidence(outcome, [this](AlertInstance &one, const ReplicaEvidence &evidence) {
                const Truth truth = joinVerdicts(one, evidence);
                if (truth == Truth::Unknown)
                    m_unknown.insert(one.labelsHash);
                const bool isOverdue =
                    one.state == AlertState::Pending && m_tick - one.since > m_rule.rule.pendingFor + m_rule.schedule.interval;
                if (truth == Truth::True && isOverdue && lacksAllWitnesses(one, evidence)) // this server has only just seen it
                    one.since = m_tick;
            });
        for (std::size_t i = 0; i < outcome.series.size(); ++i)
            follow(outcome.series[i], {outcome.series[i].values, std::move((*annotations)[i])});
        if (outcome.error)
            follow(*outcome.error);
        else if (m_update.error.empty())
            m_update.error = outcome.warning.empty() ? m_rule.note : outcome.warning;
        if (!outcome.notices.isEmpty())
            m_update.error += (m_update.error.empty() ? "" : "; ") + outcome.notices.toStdString();
        if (!outcome.error && !outcome.warning.empty())
            m_update.health = "error";
        if (hasFailed) // it is unknown which series still exist
            return std::move(m_update);
        resolveMissing();
        forEachWithEvidence(outcome, [this](AlertInstance &one, const ReplicaEvidence &evidence) {
            if (updateWitnesses(one, evidence)) {
                m_update.changed.insert(one.labelsHash);
                m_update.hasOtherWitnesses = true;
            }
        });
        noteKeptAlerts(outcome);
        return std::move(m_update);
    }

private:
    /// For the rule's own alerts that are pending or firing, if its data source has replicas.
    void forEachWithEvidence(const AlertOutcome &outcome, const std::function<void(AlertInstance &, const ReplicaEvidence &)> &visit)
    {
        if (outcome.servers.empty())
            return;
        std::map<std::string_view, std::span<const AlertOutcome::Verdict>> verdicts;
        for (const AlertOutcome::Series &series : outcome.series)
            verdicts.emplace(series.labelsHash, series.verdicts);
        const qint64 missingEvaluations = outcome.error ? 1 : m_rule.settings.missingEvaluations; // noDataState applies at once
        for (auto &[hash, one] : m_update.instances) {
            if (one.state != AlertState::Normal && !isOfSource(one))
                visit(one, {outcome.servers, verdicts[hash], missingEvaluations});
        }
    }

    void noteKeptAlerts(const AlertOutcome &outcome)
    {
        if (m_unknown.empty() || std::ranges::all_of(outcome.servers, &AlertOutcome::Server::isKnown))
            return;
        m_update.error += m_update.error.empty() ? "" : "; ";
        m_update.error +=
            userText("evaluation.alertsKept", u"Alerts that are kept, because a replica has no result: %1"_s, m_unknown.size())
                .toStdString();
    }

    /// A firing alert whose rule was moved or renamed lasts until its successor fires or is seen to be false. Returns false for any other.
    bool followSuccessor(AlertInstance &one)
    {
        if (!one.isFiring() || one.lastTick == m_tick || isOfSource(one))
            return false;
        const bool isMoved = one.reason == "Updated" || hasOutdatedLabels(m_rule, one);
        if (!isMoved && one.startsAt >= m_rule.rule.updatedAt) // otherwise an edit may have removed a label, or made it a template
            return false;
        if (!m_successors)
            m_successors.emplace(m_rule, m_update.instances, m_tick);
        const AlertInstance *successor = m_successors->of(one);
        if (!successor || (!isMoved && successor->since <= one.startsAt))
            return false;
        if (successor->isFiring())
            m_unknown.erase(one.labelsHash);
        if (successor->state != AlertState::Pending)
            enter(one, AlertState::Normal, "Updated");
        return true;
    }

    /// The texts of an instance after this evaluation.
    struct Texts
    {
        const AlertValues &values;
        Labels annotations;
    };

    struct PendingPeriod
    {
        TimePoint since;
        Millis length;
    };

    /// Charged six times, for the copies that states, rows and notifications hold.
    Result<Labels> expanded(const Labels &labels, const AlertValues &values, const Labels &replaced)
    {
        if (const auto remaining = m_memory.add(0); !remaining && remaining.error().code == ErrorCode::TooLarge)
            return tl::unexpected(remaining.error());
        Labels annotations = m_rule.annotationsFor(labels, values, replaced);
        return m_memory.add(sizeOf(annotations) + 5 * textBytesOf(annotations)).map([&] { return std::move(annotations); });
    }

    /// Expands the annotations for each of @p all before any state changes. Series that stay Normal need none.
    Result<std::vector<Labels>> annotationsOf(const std::vector<AlertOutcome::Series> &all)
    {
        std::vector<Labels> annotations(all.size());
        for (std::size_t i = 0; i < all.size(); ++i) {
            const auto known = m_update.instances.find(all[i].labelsHash);
            if (all[i].condition == Condition::Normal && (known == m_update.instances.end() || known->second.state == AlertState::Normal))
                continue;
            annotations[i] = TRY(expanded(all[i].labels, all[i].values, all[i].replaced));
        }
        return annotations;
    }

    AlertInstance &instance(const std::string &hash, const Labels &labels)
    {
        const auto [it, isNew] = m_update.instances.try_emplace(hash);
        if (isNew) {
            m_update.hasOtherNormal = true;
            it->second.orgId = m_rule.rule.orgId;
            it->second.ruleUid = m_rule.rule.uid;
            it->second.labelsHash = hash;
            it->second.labels = labels;
            it->second.since = m_tick;
        }
        it->second.lastTick = m_tick;
        return it->second;
    }

    void follow(const AlertOutcome::Series &series, Texts texts)
    {
        const FailurePolicy policy = failurePolicyOf(m_rule.rule, false);
        if (series.condition == Condition::NoData && policy == FailurePolicy::OwnState) {
            m_update.health = "nodata";
            return reportWithoutData(series, std::move(texts));
        }
        AlertInstance &one = instance(series.labelsHash, series.labels);
        if (series.condition != Condition::NoData) {
            const bool isAbove = one.state == AlertState::Pending || one.state == AlertState::Alerting;
            const bool fires = series.condition == Condition::Alerting || (isAbove && !series.isRecovered.value_or(true));
            if (const auto since = fires && one.state == AlertState::Normal ? pendingWithoutDataSince(series) : std::nullopt)
                enterAfter(one, AlertState::Alerting, {*since, m_rule.rule.pendingFor}, {}, &texts);
            else
                enter(one, next(one, fires, m_rule.rule, m_tick), {}, &texts);
        } else {
            enter(one, applyFailurePolicy(one, policy), "NoData", &texts);
        }
    }

    /// The start of a pending period that continues that of @p one. It is long over if @p one fires.
    [[nodiscard]] TimePoint activeSince(const AlertInstance &one) const
    {
        if (one.isFiring())
            return m_tick - m_rule.rule.pendingFor - m_rule.schedule.interval;
        return one.state == AlertState::Pending ? one.since : m_tick;
    }

    /// Enters @p firing if @p period is over, and Pending otherwise.
    void enterAfter(AlertInstance &one, AlertState firing, PendingPeriod period, const std::string &reason, Texts *texts = nullptr)
    {
        const TimePoint since = std::min(period.since, activeSince(one));
        enter(one, m_tick - since >= period.length ? firing : AlertState::Pending, reason, texts);
        if (one.state == AlertState::Pending)
            one.since = since;
    }

    [[nodiscard]] static Labels noDataLabelsOf(Labels labels)
    {
        labels["rulename"] = std::exchange(labels["alertname"], noDataAlertName);
        return labels;
    }

    /// A series that alternates between no value and a firing one has a single pending period.
    [[nodiscard]] std::optional<TimePoint> pendingWithoutDataSince(const AlertOutcome::Series &series) const
    {
        if (m_rule.rule.pendingFor == Millis(0) || m_rule.rule.noDataState != NoDataState::NoData)
            return std::nullopt;
        const auto found = m_update.instances.find(labelsHashOf(noDataLabelsOf(series.labels)));
        return found != m_update.instances.end() && found->second.state == AlertState::Pending ? std::optional(found->second.since)
                                                                                               : std::nullopt;
    }

    /// Resolves the rule's own alert for the series and replaces it with a DatasourceNoData alert.
    void reportWithoutData(const AlertOutcome::Series &series, Texts texts)
    {
        TimePoint since = m_tick;
        if (const auto own = m_update.instances.find(series.labelsHash); own != m_update.instances.end()) {
            since = activeSince(own->second);
            if (own->second.state != AlertState::Normal)
                own->second.lastTick = m_tick;
            enter(own->second, AlertState::Normal, "NoData");
        }
        const Labels labels = noDataLabelsOf(series.labels);
        enterAfter(instance(labelsHashOf(labels), labels), AlertState::NoData, {since, m_rule.rule.pendingFor}, "NoData", &texts);
    }

    [[nodiscard]] AlertState applyFailurePolicy(const AlertInstance &one, FailurePolicy policy) const
    {
        return policy == FailurePolicy::KeepLast ? kept(one, m_rule, m_tick)
                                                 : next(one, policy == FailurePolicy::Alerting, m_rule.rule, m_tick);
    }

    /// Reports the failure as a separate alert or through the existing instances of the rule. A limit of this server is always an alert.
    void follow(const EvaluationError &error)
    {
        m_update.health = error.isError ? "error" : "nodata";
        m_update.error = error.text.toStdString();
        m_update.errorReason = error.reason;
        const bool isDefect = error.limit == AlertOutcome::Limit::Defect;
        if (error.isUnreachable || isDefect) { // a recovered data source gets the usual grace period to return each series again
            for (auto &[hash, one] : m_update.instances)
                one.lastTick = m_tick;
        }
        if (isDefect)
            return reportNotEvaluated(error);
        if (error.isIncomplete) { // no series counts as missing from this evaluation
            for (auto &[hash, one] : m_update.instances)
                one.lastTick = std::min<TimePoint>(m_tick, one.lastTick + m_rule.schedule.interval);
            return;
        }
        const FailurePolicy policy = failurePolicyOf(m_rule.rule, error.isError);
        std::optional<Millis> pendingFor; // of the separate alert
        if (!m_rule.settings.recording) {
            applyToInstances(error, policy);
            if (policy == FailurePolicy::OwnState)
                pendingFor = m_rule.rule.pendingFor;
        }
        if (error.limit == AlertOutcome::Limit::Size)
            pendingFor = Millis(0);
        else if (error.limit == AlertOutcome::Limit::Load && !error.isUnreachable)
            pendingFor = std::min(pendingFor.value_or(Millis::max()), m_rule.schedule.interval);
        if (pendingFor)
            reportSeparately(error, *pendingFor);
    }

    /// Expands no template of the rule, because one may be the cause. Such labels are copied from one of its alerts, for routing.
    void reportNotEvaluated(const EvaluationError &error)
    {
        const AlertRule &rule = m_rule.rule;
        Labels labels{{"alertname", std::string(errorAlertName)}, {"rulename", rule.title.toStdString()}};
        if (!m_rule.hasPrometheusLabels)
            labels.emplace("grafana_folder", rule.folderName().toStdString());
        const auto example = std::ranges::max_element(m_update.instances, {}, [](const auto &each) {
            return std::tuple(each.second.state == AlertState::Error, each.second.state == AlertState::Alerting, each.first);
        });
        for (const auto &[name, text] : rule.labels) {
            if (!text.empty() && text.find("{{") == std::string::npos)
                labels.emplace(name, text);
            else if (example != m_update.instances.end() && example->second.labels.contains(name))
                labels.emplace(name, example->second.labels.at(name));
        }
        labels = storableLabels(std::move(labels));
        AlertInstance &one = instance(labelsHashOf(labels), labels);
        one.annotations["summary"] = one.annotations["Error"] = error.text.toStdString();
        enter(one, AlertState::Error, m_rule.settings.recording ? notRecordedReason : "Error");
        for (auto &[hash, other] : m_update.instances) { // the same alert from before an edit
            if (&other != &one && other.state == AlertState::Error && isOfSource(other) && !other.labels.contains("ref_id"))
                enter(other, AlertState::Normal, "Updated");
        }
    }

    void applyToInstances(const EvaluationError &error, FailurePolicy policy)
    {
        const std::string reason = error.isError ? "Error" : "NoData";
        const bool expires =
            error.isError && m_rule.isHeartbeat() && (policy == FailurePolicy::OwnState || policy == FailurePolicy::KeepLast);
        bool hasInstance = false;
        for (auto &[hash, one] : m_update.instances) {
            const bool isExpiring = expires && one.isFiring();
            if (isOfSource(one) || (policy == FailurePolicy::OwnState && !isExpiring))
                continue;
            one.lastTick = m_tick;
            enter(one, isExpiring ? expiring(one, m_rule, m_tick) : applyFailurePolicy(one, policy), reason);
            hasInstance = true;
        }
        if (hasInstance || policy == FailurePolicy::OwnState)
            return;
        const Labels labels = m_rule.errorLabels(error.datasourceUid, error.refId, {});
        AlertInstance &one = instance(labelsHashOf(labels), labels);
        enter(one, applyFailurePolicy(one, policy), reason);
        if (error.isError)
            one.annotations["Error"] = error.text.toStdString();
    }

    /// Continues the pending period of the other alerts that concern the whole rule, so that alternating failures cannot restart it.
    void reportSeparately(const EvaluationError &error, Millis pendingFor)
    {
        const Labels ofWholeRule = m_rule.labelsFor({}, {});
        TimePoint since = m_tick;
        for (const auto &[hash, other] : m_update.instances) {
            const bool isOwnPending = other.state == AlertState::Pending && other.labels == ofWholeRule && m_rule.kind == RuleKind::Grafana;
            if (isOwnPending || (isOfSource(other) && other.labels.contains("ref_id")))
                since = std::min(since, activeSince(other));
        }
        Labels labels = m_rule.errorLabels(error.datasourceUid, error.refId, error.isError ? errorAlertName : noDataAlertName);
        if (error.isUnreachable)
            labels[unreachableSourceLabel] = "true";
        AlertInstance &one = instance(labelsHashOf(labels), labels);
        enterAfter(one, error.isError ? AlertState::Error : AlertState::NoData, {since, pendingFor}, error.isError ? "Error" : "NoData");
        if (error.isError)
            one.annotations["Error"] = error.text.toStdString();
    }

    /// Resolves the alerts of missing series, and data source alerts once the data source responds.
    void resolveMissing()
    {
        const qint64 timeout = m_rule.settings.missingEvaluations;
        for (auto it = m_update.instances.begin(); it != m_update.instances.end();) {
            AlertInstance &one = it->second;
            const bool isMoved = followSuccessor(one);
            const bool isMissing = !isMoved && one.lastTick < m_tick &&
                                   (isOfSource(one) || timeout == 1 || m_tick - one.lastTick >= timeout * m_rule.schedule.interval);
            if (isMissing && one.state == AlertState::Normal) {
                it = m_update.instances.erase(it);
                m_update.hasOtherNormal = true;
                continue;
            }
            if (isMissing) // a filtering query omits a healthy series, so "keep firing for" applies here too
                enter(one, next(one, false, m_rule.rule, m_tick), isOfSource(one) ? "" : "MissingSeries");
            ++it;
        }
    }

    /// An instance keeps its texts if there are no new values. Returns true if they changed.
    bool updateTexts(AlertInstance &one, Texts *texts)
    {
        const bool hasValues = texts && !texts->values.empty();
        const bool hasTexts = one.annotations.size() > one.annotations.count(stateReasonAnnotation) || hasPrometheusIdentity(one);
        if (!hasValues && (hasTexts || (one.state != AlertState::Normal && !one.value.empty())))
            return false;
        Labels annotations = texts ? std::move(texts->annotations) : expanded(one.labels, {}, {}).value_or(Labels());
        if (const auto reason = one.annotations.find(stateReasonAnnotation); reason != one.annotations.end())
            annotations.insert(*reason);
        const std::string value = std::exchange(one.value, hasValues ? writeAlertValues(texts->values) : std::string());
        annotations.swap(one.annotations);
        return value != one.value || annotations != one.annotations;
    }

    /// The text of the annotation grafana_state_reason.
    [[nodiscard]] std::string shownReason(AlertState state, const std::string &reason) const
    {
        const bool isError = reason == "Error";
        if (state == AlertState::NoData || state == AlertState::Error)
            return {};
        if (m_rule.kind == RuleKind::Prometheus && !isError && reason != "Updated")
            return {}; // a series that the query omits has simply recovered
        return (isError || reason == "NoData") && failurePolicyOf(m_rule.rule, isError) == FailurePolicy::KeepLast ? reason + ", KeepLast"
                                                                                                                   : reason;
    }

    void enter(AlertInstance &one, AlertState state, const std::string &reason, Texts *texts = nullptr)
    {
        const bool wasFiring = one.isFiring(), wasNormal = one.state == AlertState::Normal;
        const bool recovers = !wasNormal && (state == AlertState::Normal || state == AlertState::Recovering) && state != one.state;
        if (recovers && ((m_keepsAlerts && !isOfSource(one)) || m_unknown.contains(one.labelsHash)))
            return;
        if (state == AlertState::Normal)
            one.witnesses.clear();
        const AlertState from = std::exchange(one.state, state);
        one.reason = reason;
        if (state == AlertState::Normal && wasNormal)
            return;
        if (wasNormal && !texts) // the values are those of an earlier firing
            one.value.clear();
        const bool hasOtherTexts = updateTexts(one, texts);
        if (setStateReason(one, shownReason(state, reason)) || hasOtherTexts)
            m_update.changed.insert(one.labelsHash);
        if (from == state)
            return;
        m_update.changed.insert(one.labelsHash);
        m_update.hasOtherNormal = m_update.hasOtherNormal || wasNormal || state == AlertState::Normal;
        one.since = m_tick;
        if (one.isFiring() && !wasFiring) {
            one.startsAt = m_tick;
            one.resolvedAt.reset();
        } else if (wasFiring && !one.isFiring()) {
            one.resolvedAt = m_tick;
        }
        m_update.transitions.push_back({one.labelsHash, from, state, reason, one.value});
    }

    const PreparedRule &m_rule;
    const TimePoint m_tick;
    bool m_keepsAlerts = false;
    std::set<std::string> m_unknown; // the alerts whose replicas do not know that they have ended
    std::optional<Successors> m_successors;
    MemoryCharge m_memory; // of annotations
    AlertStateUpdate m_update;
};

/// Gives the reason "Updated" to the firing alerts that a changed rule continues under other labels. @p created is what it makes of
/// @p outcome alone.
void markSucceeded(const PreparedRule &rule, AlertInstances &before, const AlertInstances &created, const AlertOutcome &outcome)
{
    const Successors successors(rule, created, outcome.tick);
    for (auto &[hash, one] : before) {
        const AlertInstance *successor = one.isFiring() && !created.contains(hash) && !isOfSource(one) ? successors.of(one) : nullptr;
        const auto known = successor ? before.find(successor->labelsHash) : before.end(); // from an earlier edit
        if (successor && (known == before.end() || hasOutdatedLabels(rule, one) || known->second.since > one.startsAt))
            one.reason = "Updated";
    }
}

/// Removes the instances that the changed @p rule no longer creates from @p before, and returns them. A series that is only missing from
/// @p outcome stays, unless the outcome has others and none of them is known. So does an alert whose successor is pending or unknown.
AlertInstances takeReplaced(const PreparedRule &rule, AlertInstances &before, const AlertInstances &created, const AlertOutcome &outcome)
{
    std::set<std::string_view> returned;
    for (const AlertOutcome::Series &series : outcome.series)
        returned.insert(series.labelsHash);
    const bool hasOtherSeries =
        !returned.empty() && std::ranges::none_of(before, [&](const auto &each) { return returned.contains(each.first); });
    const bool isUnknown = (outcome.error && (outcome.error->isError || rule.rule.noDataState == NoDataState::KeepLast)) ||
                           !std::ranges::all_of(outcome.servers, &AlertOutcome::Server::isKnown);
    AlertInstances replaced;
    for (auto it = before.begin(); it != before.end();) {
        const auto &[hash, one] = *it++;
        if (created.contains(hash) || returned.contains(hash))
            continue;
        const bool isOutdated = hasOutdatedLabels(rule, one);
        const bool awaitsSuccessor = one.isFiring() && (one.reason == "Updated" || ((isOutdated || hasOtherSeries) && isUnknown));
        if (rule.settings.recording || isOfSource(one) || (!awaitsSuccessor && (hasOtherSeries || isOutdated)))
            replaced.insert(before.extract(hash));
    }
    return replaced;
}

} // namespace

bool isOfSource(const AlertInstance &one)
{
    const auto name = one.labels.find("alertname");
    return one.labels.contains("rulename") && name != one.labels.end() &&
           (name->second == noDataAlertName || name->second == errorAlertName);
}

AlertStateUpdate advance(const PreparedRule &rule, AlertInstances before, const AlertOutcome &outcome)
{
    return Step(rule, std::move(before), outcome.tick).run(outcome);
}

AlertStateUpdate resolveAll(AlertInstances before, TimePoint tick, const std::string &reason)
{
    AlertStateUpdate update;
    for (auto &[hash, one] : before) {
        if (one.state == AlertState::Normal)
            continue;
        update.transitions.push_back({hash, one.state, AlertState::Normal, reason, one.value});
        update.changed.insert(hash);
        if (one.isFiring())
            one.resolvedAt = tick;
        one.state = AlertState::Normal;
        one.reason = reason;
        setStateReason(one, reason);
        one.since = one.lastTick = tick;
        update.instances.insert({hash, std::move(one)});
    }
    return update;
}

AlertStateUpdate advanceChanged(const PreparedRule &rule, AlertInstances before, const AlertOutcome &outcome)
{
    const AlertInstances created = before.empty() ? AlertInstances() : advance(rule, {}, outcome).instances;
    markSucceeded(rule, before, created, outcome);
    if (rule.kind == RuleKind::Prometheus && !rule.settings.recording)
        return advance(rule, std::move(before), outcome);
    AlertStateUpdate over = resolveAll(takeReplaced(rule, before, created, outcome), outcome.tick, "Updated");
    AlertStateUpdate update = advance(rule, std::move(before), outcome);
    update.hasOtherNormal = true;
    for (AlertTransition &transition : update.transitions) {
        if (transition.to != AlertState::Normal)
            continue;
        AlertInstance &ended = update.instances.at(transition.labelsHash);
        transition.reason = ended.reason = "Updated";
        setStateReason(ended, ended.reason);
    }
    for (AlertTransition &transition : over.transitions) {
        update.changed.insert(transition.labelsHash);
        update.instances.insert_or_assign(transition.labelsHash, over.instances.at(transition.labelsHash));
        update.transitions.push_back(std::move(transition));
    }
    return update;
}

} // namespace mdash
