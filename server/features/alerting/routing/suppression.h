#pragma once

#include "features/alerting/routing/notificationconfig.h"
#include "features/alerting/states/alertinstance.h"

// What keeps an alert that fires from being told: silences, other alerts, timings. Times are ms of the database's clock.

namespace mdash {

/// What makes a silence end by itself. It is about one instance.
struct Acknowledgement
{
    static constexpr qint64 longest = 365 * 86'400'000LL;

    QString ruleUid;
    std::string labelsHash;
    std::string refId; // whose value is worse beyond these:
    std::optional<double> lowest, highest;
    qint64 idleMs = 0; // that it outlasts an instance which is gone without having resolved
    bool hasWorsened = false; // which ended it
};

/// While it holds, alerts that all of its matchers match are told to nobody.
struct Silence
{
    QString id;
    std::vector<LabelMatcher> matchers;
    qint64 startsAt = 0, endsAt = 0, updatedAt = 0;
    QString createdBy, comment;
    std::optional<Acknowledgement> acknowledgement;

    /// Why its stored matchers cannot be applied; empty if they can.
    [[nodiscard]] QString problem() const;
    [[nodiscard]] bool isExpiredAt(qint64 now) const { return endsAt <= now; }
    [[nodiscard]] bool isActiveAt(qint64 now) const { return startsAt <= now && now < endsAt; }
    /// Beside its labels an instance has `__alert_rule_uid__`. Without matchers, it is damaged and covers nothing.
    [[nodiscard]] bool covers(const AlertInstance &instance) const;
    /// Whether it acknowledges, or did, the time that @p instance fires now or fired last.
    [[nodiscard]] bool acknowledges(const AlertInstance &instance) const;
};

/// Finds what inhibits an alert without comparing it with all that fire.
class Inhibitors
{
public:
    /// Both outlive it. @p firing are labels withRuleUid().
    Inhibitors(const std::vector<InhibitRule> &rules, const std::vector<Labels> &firing);

    /// Places among those that fire; one for each rule that holds.
    [[nodiscard]] std::vector<std::size_t> of(const AlertInstance &instance) const;

private:
    struct Sources
    {
        std::size_t any = 0;
        std::optional<std::size_t> noTarget; // two that match both sides do not hush each other
    };

    const std::vector<InhibitRule> &m_rules;
    std::vector<std::map<std::vector<std::string_view>, Sources>> m_sources; // by rule and by the values that have to be equal
};

/// Whether an alert with @p labels, withRuleUid(), is the source of any inhibit rule.
[[nodiscard]] bool mayInhibit(const NotificationConfig &config, const Labels &labels);

struct QuietTiming
{
    bool isMute = true; // else it is an active timing that does not hold
    QString name;
};
/// The timing that forbids messages of @p route at @p instant. An interval that cannot be read forbids none, and is reported.
[[nodiscard]] std::optional<QuietTiming> quietTiming(const NotificationConfig &config, const NotificationRoute &route, qint64 instant);

} // namespace mdash
