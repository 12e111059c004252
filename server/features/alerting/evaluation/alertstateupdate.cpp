#include "features/alerting/evaluation/alertprogress.h"

#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/states/storabletext.h"
#include "features/queries/resultmemory.h"

namespace mdash {
namespace {

using Verdict = AlertOutcome::Verdict;
using Trouble = AlertOutcome::Trouble;

AlertState next(const AlertInstance &instance, bool fires, const AlertRule &rule, qint64 tick)
{
    const Millis lasted(tick - instance.since);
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

/// KeepLast: only a timer that runs goes on.
AlertState kept(const AlertInstance &instance, const AlertRule &rule, qint64 tick)
{
    return instance.state == AlertState::Pending ? next(instance, true, rule, tick) : instance.state;
}

/// What the rule wants to happen without data or with an error.
enum class Wish { OwnState, Alerting, Ok, KeepLast };

Wish wishOf(const AlertRule &rule, bool isError)
{
    if (isError) {
        switch (rule.execErrState) {
        case ExecErrState::Error: return Wish::OwnState;
        case ExecErrState::Alerting: return Wish::Alerting;
        case ExecErrState::Ok: return Wish::Ok;
        case ExecErrState::KeepLast: return Wish::KeepLast;
        }
    }
    switch (rule.noDataState) {
    case NoDataState::NoData: return Wish::OwnState;
    case NoDataState::Alerting: return Wish::Alerting;
    case NoDataState::Ok: return Wish::Ok;
    case NoDataState::KeepLast: return Wish::KeepLast;
    }
    return Wish::OwnState;
}

/// True if that changes the annotations.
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
    Step(const PreparedRule &rule, AlertInstances before, qint64 tick)
        : m_rule(rule), m_tick(tick), m_memory(MemoryBudget(rule.memoryOwner))
    {
        m_progress.instances = std::move(before);
    }

    AlertProgress run(const AlertOutcome &outcome)
    {
        auto annotations = annotationsOf(outcome.series);
        if (!annotations) {
            m_memory = MemoryCharge(MemoryBudget(m_rule.memoryOwner));
            return run(
                {m_tick, {}, Trouble{true, m_rule.condition(), "__expr__", "annotations: " + annotations.error().detail.toStdString()}});
        }
        for (std::size_t i = 0; i < outcome.series.size(); ++i)
            follow(outcome.series[i], {outcome.series[i].values, std::move((*annotations)[i])});
        if (outcome.trouble)
            follow(*outcome.trouble);
        else if (m_progress.error.empty())
            m_progress.error = m_rule.note;
        // An error says nothing of the series.
        if (!outcome.trouble || !outcome.trouble->isError)
            endMissing();
        return std::move(m_progress);
    }

private:
    /// What an instance shows after this evaluation.
    struct Texts
    {
        const AlertValues &values;
        Labels annotations;
    };

    /// Charged six times, for the copies that states, rows and notifications hold.
    Result<Labels> expanded(const Labels &labels, const AlertValues &values, const Labels &replaced)
    {
        if (const auto room = m_memory.add(0); !room && room.error().code == ErrorCode::TooLarge)
            return tl::unexpected(room.error());
        Labels annotations = m_rule.annotationsFor(labels, values, replaced);
        return m_memory.add(sizeOf(annotations) + 5 * textBytesOf(annotations)).map([&] { return std::move(annotations); });
    }

    /// For each of @p all, before any state changes. Series that are and stay Normal need none.
    Result<std::vector<Labels>> annotationsOf(const std::vector<AlertOutcome::Series> &all)
    {
        std::vector<Labels> annotations(all.size());
        for (std::size_t i = 0; i < all.size(); ++i) {
            const auto known = m_progress.instances.find(all[i].labelsHash);
            if (all[i].verdict == Verdict::Normal && (known == m_progress.instances.end() || known->second.state == AlertState::Normal))
                continue;
            auto texts = expanded(all[i].labels, all[i].values, all[i].replaced);
            if (!texts)
                return tl::unexpected(texts.error());
            annotations[i] = *std::move(texts);
        }
        return annotations;
    }

    AlertInstance &instance(const std::string &hash, const Labels &labels)
    {
        const auto [place, isNew] = m_progress.instances.try_emplace(hash);
        if (isNew) {
            m_progress.hasOtherNormal = true;
            place->second.orgId = m_rule.rule.orgId;
            place->second.ruleUid = m_rule.rule.uid;
            place->second.labelsHash = hash;
            place->second.labels = labels;
            place->second.since = m_tick;
        }
        place->second.lastTick = m_tick;
        return place->second;
    }

    void follow(const AlertOutcome::Series &series, Texts texts)
    {
        const Wish wish = wishOf(m_rule.rule, false);
        if (series.verdict == Verdict::NoData && wish == Wish::OwnState && m_rule.rule.behaviour != Behaviour::Legacy)
            return reportWithoutData(series, std::move(texts));
        AlertInstance &one = instance(series.labelsHash, series.labels);
        if (series.verdict == Verdict::NoData) {
            enter(one, wish == Wish::OwnState ? AlertState::NoData : wished(one, wish), "NoData", &texts);
        } else {
            const bool isAbove = one.state == AlertState::Pending || one.state == AlertState::Alerting;
            const bool fires = series.verdict == Verdict::Alerting || (isAbove && !series.isRecovered.value_or(true));
            enter(one, next(one, fires, m_rule.rule, m_tick), {}, &texts);
        }
    }

    /// The rule's own alert for the series ends, and an alert DatasourceNoData takes its place.
    void reportWithoutData(const AlertOutcome::Series &series, Texts texts)
    {
        if (const auto own = m_progress.instances.find(series.labelsHash); own != m_progress.instances.end()) {
            if (own->second.state != AlertState::Normal)
                own->second.lastTick = m_tick;
            enter(own->second, AlertState::Normal, "NoData");
        }
        Labels labels = series.labels;
        labels["rulename"] = std::exchange(labels["alertname"], noDataAlertName);
        enter(instance(labelsHashOf(labels), labels), AlertState::NoData, "NoData", &texts);
    }

    [[nodiscard]] AlertState wished(const AlertInstance &one, Wish wish) const
    {
        return wish == Wish::KeepLast ? kept(one, m_rule.rule, m_tick) : next(one, wish == Wish::Alerting, m_rule.rule, m_tick);
    }

    /// An alert of its own tells it, or all that is known of the rule does.
    void follow(const Trouble &trouble)
    {
        m_progress.health = trouble.isError ? "error" : "nodata";
        m_progress.error = trouble.text;
        m_progress.errorReason = trouble.reason;
        if (m_rule.settings.recording)
            return;
        if (trouble.isBlind) { // a source that returns has its usual patience to bring each series again
            for (auto &[hash, one] : m_progress.instances)
                one.lastTick = m_tick;
        }
        const std::string reason = trouble.isError ? "Error" : "NoData";
        const Wish wish = wishOf(m_rule.rule, trouble.isError);
        if (wish != Wish::OwnState) {
            for (auto &[hash, one] : m_progress.instances) {
                if (isOfSource(one))
                    continue;
                one.lastTick = m_tick;
                enter(one, wished(one, wish), reason);
                m_isTold = true;
            }
            if (m_isTold)
                return;
        }
        const std::string_view name = wish != Wish::OwnState ? std::string_view() : trouble.isError ? errorAlertName : noDataAlertName;
        Labels labels = m_rule.troubleLabels(trouble.datasourceUid, trouble.refId, name);
        if (trouble.isBlind && wish == Wish::OwnState)
            labels[blindLabel] = "true";
        AlertInstance &one = instance(labelsHashOf(labels), labels);
        enter(one, wish != Wish::OwnState ? wished(one, wish) : trouble.isError ? AlertState::Error : AlertState::NoData, reason);
        if (trouble.isError)
            one.annotations["Error"] = trouble.text;
    }

    /// Alerts that tell of a data source.
    [[nodiscard]] static bool isOfSource(const AlertInstance &one)
    {
        const auto name = one.labels.find("alertname");
        return one.labels.contains("rulename") && name != one.labels.end() &&
               (name->second == noDataAlertName || name->second == errorAlertName);
    }

    /// Series that do not come any more are over; alerts that tell of a data source are when it answers.
    void endMissing()
    {
        const qint64 patience = m_rule.settings.missingEvaluations;
        for (auto place = m_progress.instances.begin(); place != m_progress.instances.end();) {
            AlertInstance &one = place->second;
            const bool isMissing = one.lastTick < m_tick && (isOfSource(one) || m_tick - one.lastTick >= patience * m_rule.grid.interval);
            if (isMissing && one.state == AlertState::Normal) {
                place = m_progress.instances.erase(place);
                m_progress.hasOtherNormal = true;
                continue;
            }
            if (isMissing) // a query that filters says by leaving a series out that it is well: "keep firing for" holds for that too
                enter(one, next(one, false, m_rule.rule, m_tick), isOfSource(one) ? "" : "MissingSeries");
            ++place;
        }
    }

    /// Without new values an instance keeps the texts that it has. True if they change.
    bool updateTexts(AlertInstance &one, Texts *texts)
    {
        const bool hasValues = texts && !texts->values.empty();
        if (!hasValues && one.annotations.size() > one.annotations.count(stateReasonAnnotation))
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
        if (m_rule.isOfPrometheus && !isError)
            return {}; // a series that the query leaves out has simply recovered
        return (isError || reason == "NoData") && wishOf(m_rule.rule, isError) == Wish::KeepLast ? reason + ", KeepLast" : reason;
    }

    void enter(AlertInstance &one, AlertState state, const std::string &reason, Texts *texts = nullptr)
    {
        const bool wasFiring = one.isFiring(), wasNormal = one.state == AlertState::Normal;
        const AlertState from = std::exchange(one.state, state);
        one.reason = reason;
        if (state == AlertState::Normal && wasNormal)
            return;
        const bool hasOtherTexts = updateTexts(one, texts);
        if (setStateReason(one, shownReason(state, reason)) || hasOtherTexts)
            m_progress.changed.insert(one.labelsHash);
        if (from == state)
            return;
        m_progress.changed.insert(one.labelsHash);
        m_progress.hasOtherNormal = m_progress.hasOtherNormal || wasNormal || state == AlertState::Normal;
        one.since = m_tick;
        if (one.isFiring() && !wasFiring) {
            one.startsAt = m_tick;
            one.resolvedAt.reset();
        } else if (wasFiring && !one.isFiring()) {
            one.resolvedAt = m_tick;
        }
        m_progress.transitions.push_back({one.labelsHash, from, state, reason, one.value});
    }

    const PreparedRule &m_rule;
    const qint64 m_tick;
    MemoryCharge m_memory; // of annotations
    AlertProgress m_progress;
    bool m_isTold = false;
};

} // namespace

AlertProgress advance(const PreparedRule &rule, AlertInstances before, const AlertOutcome &outcome)
{
    return Step(rule, std::move(before), outcome.tick).run(outcome);
}

AlertProgress endAll(AlertInstances before, qint64 tick, const std::string &reason)
{
    AlertProgress progress;
    for (auto &[hash, one] : before) {
        if (one.state == AlertState::Normal)
            continue;
        progress.transitions.push_back({hash, one.state, AlertState::Normal, reason, one.value});
        progress.changed.insert(hash);
        if (one.isFiring())
            one.resolvedAt = tick;
        one.state = AlertState::Normal;
        one.reason = reason;
        setStateReason(one, reason);
        one.since = one.lastTick = tick;
        progress.instances.insert({hash, std::move(one)});
    }
    return progress;
}

AlertProgress advanceChanged(const PreparedRule &rule, AlertInstances before, const AlertOutcome &outcome)
{
    AlertProgress progress = advance(rule, {}, outcome);
    AlertInstances ended;
    std::erase_if(progress.transitions, [&](AlertTransition &transition) {
        const auto old = before.find(transition.labelsHash);
        if (old == before.end() || old->second.state == AlertState::Normal)
            return false;
        AlertInstance &now = progress.instances.at(transition.labelsHash);
        if (now.isFiring() && old->second.isFiring())
            now.startsAt = old->second.startsAt;
        else if (old->second.isFiring())
            now.resolvedAt = outcome.tick;
        transition.from = old->second.state;
        if (transition.from == transition.to)
            now.since = now.state == AlertState::Pending ? now.since : old->second.since;
        else
            transition.reason = now.reason = now.isFiring() ? now.reason : "Updated";
        if (now.reason == "Updated")
            setStateReason(now, now.reason);
        before.erase(old);
        return transition.from == transition.to;
    });
    AlertProgress over = endAll(std::move(before), outcome.tick, "Updated");
    for (AlertTransition &transition : over.transitions) {
        progress.changed.insert(transition.labelsHash);
        progress.instances.insert_or_assign(transition.labelsHash, over.instances.at(transition.labelsHash));
        progress.transitions.push_back(std::move(transition));
    }
    return progress;
}

} // namespace mdash
