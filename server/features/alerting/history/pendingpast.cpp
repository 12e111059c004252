#include "features/alerting/history/pendingpast.h"

#include "base/try.h"
#include "features/alerting/evaluation/alertstateupdate.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/ruleversionsstore.h"

namespace mdash {

namespace {

class PendingPastReader
{
public:
    using enum PendingPeriodPart::Cause;

    /// @p versions are those before the firing, newest first, and at least one.
    PendingPastReader(Database &database, const AlertInstance &alert, std::vector<PastRule> versions)
        : m_history(database), m_alert(alert), m_versions(std::move(versions))
    {}

    Result<std::vector<PendingPeriodPart>> read(TimePoint pendingSince)
    {
        constexpr int maxRestarts = 20;
        TRY(addLastPeriod(pendingSince));
        std::optional<AlertInstance> pending = m_alert;
        pending->since = pendingSince;
        for (int i = 0; pending && i < maxRestarts; ++i)
            pending = TRY(addPeriodBefore(*pending));
        return m_parts;
    }

private:
    static constexpr qint64 maxTransitions = 50'000;

    /// A period that an edit has shortened lasts until the nodes have read that edit, which can be one evaluation later.
    [[nodiscard]] TimePoint endOfPeriod(TimePoint since) const
    {
        TimePoint end = since + m_rule.pendingFor;
        for (std::size_t older = 1; older < m_versions.size(); ++older)
            end =
                std::max(end, std::min(since + m_versions[older].rule.pendingFor, m_versions[older - 1].rule.updatedAt + m_rule.interval));
        return end;
    }

    /// A failing query lets the period run, but delays the firing.
    Result<void> addLastPeriod(TimePoint since)
    {
        const TimePoint firedAt = m_alert.since;
        const bool isLate = firedAt >= endOfPeriod(since) + m_rule.interval;
        const std::vector<PendingPeriodPart> failures = TRY(isLate ? readFailures(since, firedAt) : std::vector<PendingPeriodPart>());
        const TimePoint dueAt = endOfPeriod(since);
        m_parts.push_back({since, dueAt, Pending});
        std::ranges::copy(failures, std::back_inserter(m_parts));
        m_parts.push_back({dueAt, dueAt + m_rule.interval, Pending}); // until the next evaluation
        return {};
    }

    Result<std::vector<PendingPeriodPart>> readFailures(TimePoint since, TimePoint until)
    {
        std::vector<PendingPeriodPart> failures;
        const auto changes = TRY(m_history.transitions(m_alert.orgId, {m_alert.ruleUid}, since - Millis(1), until, maxTransitions));
        std::map<std::string, TimePoint> nextChange;
        for (const PastInstance &change : changes) {
            const AlertInstance &each = change.instance;
            const TimePoint end = std::exchange(nextChange.try_emplace(each.labelsHash, until).first->second, each.since);
            const std::string name = alertNameOf(each.labels).toStdString();
            if (each.state != AlertState::Normal && each.labels.contains("ref_id") && (name == errorAlertName || name == noDataAlertName))
                failures.push_back({each.since, end, name == errorAlertName ? SourceFailed : NoData});
        }
        return failures;
    }

    /// The end of a pending period of the same series, if an edit has changed the rule's labels or title at @p pending's start.
    Result<std::optional<AlertInstance>> findRelabelled(const AlertInstance &pending)
    {
        const auto seriesOf = [this](Labels labels) {
            std::erase_if(labels, [this](const auto &label) {
                return label.first == "alertname" || label.first == "grafana_folder" ||
                       std::ranges::any_of(m_versions, [&](const PastRule &each) { return each.rule.labels.contains(label.first); });
            });
            return withoutInternal(labels);
        };
        const auto changes =
            TRY(m_history.transitions(m_alert.orgId, {m_alert.ruleUid}, pending.since - Millis(1), pending.since, maxTransitions));
        const auto found = std::ranges::find_if(changes, [&](const PastInstance &each) {
            return each.from == AlertState::Pending && each.instance.reason == "Updated" &&
                   seriesOf(each.instance.labels) == seriesOf(pending.labels);
        });
        return found == changes.end() ? std::nullopt : std::optional(found->instance);
    }

    /// The end of an earlier pending period, if only a pause or failing queries lie between that and @p pending. Adds those failures.
    Result<std::optional<AlertInstance>> findInterrupted(const AlertInstance &pending)
    {
        const auto changes = TRY(m_history.lastTransitions(m_alert.orgId, m_alert.ruleUid, pending.labelsHash, pending.since - Millis(1)));
        if (changes.empty() || changes.front().from != AlertState::Pending || changes.front().instance.reason.empty())
            return std::nullopt;
        const AlertInstance &ended = changes.front().instance;
        auto failures = TRY(readFailures(ended.since - 3 * m_rule.interval, pending.since)); // a missing series ends that much later
        // A failure that the rule treats as normal leaves no other trace, so only that evaluation is known to have failed.
        if ((ended.reason == "Error" || ended.reason == "NoData") && pending.since <= ended.since + m_rule.interval)
            failures.push_back({ended.since, pending.since, ended.reason == "Error" ? SourceFailed : NoData});
        TimePoint failingSince = pending.since;
        for (const PendingPeriodPart &failure : failures)
            failingSince = failure.to >= failingSince ? std::min(failingSince, failure.from) : failingSince;
        const auto resumption = std::ranges::adjacent_find(m_versions, [&](const PastRule &newer, const PastRule &older) {
            return older.rule.isPaused && std::chrono::abs(failingSince - newer.rule.updatedAt) <= 2 * m_rule.interval;
        });
        if (ended.reason == "Paused" ? resumption == m_versions.end() : failingSince > ended.since)
            return std::nullopt;
        for (const PendingPeriodPart &failure : failures) {
            if (failure.from >= failingSince)
                m_parts.push_back(failure);
        }
        return ended;
    }

    /// Returns the start of the pending period that @p pending continues, if there is one.
    Result<std::optional<AlertInstance>> addPeriodBefore(const AlertInstance &pending)
    {
        const auto interrupted = TRY(findInterrupted(pending));
        const auto ended = TRY(interrupted || m_versions.size() == 1 ? interrupted : findRelabelled(pending));
        if (!ended)
            return std::nullopt;
        const auto before = TRY(m_history.lastTransitions(m_alert.orgId, m_alert.ruleUid, ended->labelsHash, ended->since - Millis(1)));
        if (before.empty())
            return std::nullopt;
        const auto cause = ended->reason == "Updated" ? Edited : Pending;
        m_parts.push_back({before.front().instance.since, pending.since, ended->reason == "Paused" ? Paused : cause});
        return before.front().instance;
    }

    AlertHistoryStore m_history;
    const AlertInstance &m_alert;
    const std::vector<PastRule> m_versions;
    const AlertRule &m_rule = m_versions.front().rule;
    std::vector<PendingPeriodPart> m_parts;
};

} // namespace

Result<std::vector<PendingPeriodPart>> readPendingPast(Database &database, const AlertInstance &alert, TimePoint pendingSince)
{
    const auto rule = TRY(AlertRulesStore(database).find(alert.orgId, alert.ruleUid));
    std::vector<PastRule> versions = TRY(rule ? RuleVersionsStore(database).of(rule->id) : std::vector<PastRule>());
    std::erase_if(versions, [&](const PastRule &each) { return each.rule.updatedAt > alert.since; });
    if (versions.empty())
        return std::vector<PendingPeriodPart>{{pendingSince, alert.since}};
    return PendingPastReader(database, alert, std::move(versions)).read(pendingSince);
}

} // namespace mdash
