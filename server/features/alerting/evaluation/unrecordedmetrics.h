#pragma once

#include "features/alerting/evaluation/alertoutcome.h"
#include "features/alerting/evaluation/preparedrule.h"

#include <functional>
#include <map>
#include <mutex>

namespace mdash {

class Database;

/// The reason of the alert by which a recording rule says that it is not evaluated.
inline constexpr char notRecordedReason[] = "NotRecorded";

/// The metrics whose recording rules are not evaluated or get incomplete results, on whichever node, and the metrics that are recorded
/// from them. A rule that reads one sees its series end, which must neither resolve nor begin an alert.
class UnrecordedMetrics
{
public:
    using BeforePage = std::function<Result<void>()>;

    /// Call regularly, from one thread. Asks the database every few seconds, and reads rules only while one of them is not evaluated.
    /// The first call also finds the recent gaps in the state history. @p hasIncompleteRules is what the heartbeats say.
    Result<void> update(Database &database, TimePoint now, qint64 rulesChange, const BeforePage &beforePage,
                        bool hasIncompleteRules = false);
    /// Has @p outcome keep the alerts of @p rule, if that may have read such a metric. Callable from any thread.
    void protect(const PreparedRule &rule, AlertOutcome &outcome);

private:
    struct Recorder
    {
        std::string metric;
        PreparedRulePtr rule;
    };
    using Recorders = std::vector<Recorder>;
    /// A time in which a recording rule was not evaluated.
    struct Failure
    {
        QString ruleUid;
        TimePoint since, recoveredAt = TimePoint::max();
        friend bool operator==(const Failure &, const Failure &) = default;
    };
    using Failures = std::map<OrgId, std::vector<Failure>>;
    struct Gap
    {
        Millis timeToFill; // after the recovery
        TimePoint since, recoveredAt;
    };
    using Gaps = std::map<std::string, std::vector<Gap>>; // by metric

    [[nodiscard]] static Result<Recorders> readRecorders(Database &database, OrgId orgId, const BeforePage &beforePage);
    [[nodiscard]] static Result<Failures> readEndedFailures(Database &database, TimePoint endedAfter);
    /// By each metric that has a gap while the rule is not evaluated.
    [[nodiscard]] static std::map<std::string, Millis> timesToFill(const Recorders &recorders, const QString &ruleUid);
    Result<void> addIncomplete(Database &database, TimePoint now, Failures &failures) const;
    static void addGap(std::vector<Gap> &gaps, const Gap &gap);

    TimePoint m_updatedAt{};
    qint64 m_rulesChange = 0;
    int m_historyAttemptsLeft = 3; // a history that cannot be read must not keep the rules from being loaded
    Failures m_failures;
    bool m_hasIncompleteRecorders = false;
    mutable std::mutex m_mutex; // guards m_gaps
    std::map<OrgId, Gaps> m_gaps;
};

} // namespace mdash
