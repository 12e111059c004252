#pragma once

#include "base/epochtime.h"
#include "features/alerting/routing/notificationconfig.h"
#include "features/alerting/states/alertinstance.h"

// What suppresses the notifications of a firing alert: silences, inhibition and time intervals. Times are ms by the database's clock.

namespace mdash {

/// Makes a silence end automatically. Applies to one instance.
struct Acknowledgement
{
    static constexpr Millis maxDuration = std::chrono::days(365);

    QString ruleUid;
    std::string labelsHash;
    std::string refId; // the step whose value is worse beyond these bounds:
    std::optional<double> lowest, highest;
    qint64 idleMs = 0; // how long it outlasts an instance that disappeared without resolving
    bool hasWorsened = false; // it ended because the value got worse
};

/// While a silence is active, alerts that match all its matchers are not notified.
struct Silence
{
    QString id;
    std::vector<LabelMatcher> matchers;
    TimePoint startsAt{}, endsAt{}, updatedAt{};
    QString createdBy, comment;
    std::optional<Acknowledgement> acknowledgement;

    /// Why its stored matchers cannot be applied; empty if they can.
    [[nodiscard]] UserText problem() const;
    [[nodiscard]] bool namesClusterAlerts() const;
    [[nodiscard]] bool isExpiredAt(TimePoint now) const { return endsAt <= now; }
    [[nodiscard]] bool isActiveAt(TimePoint now) const { return startsAt <= now && now < endsAt; }
    /// An instance is matched with its labels plus `__alert_rule_uid__`. A silence without matchers is corrupt and covers nothing.
    [[nodiscard]] bool covers(const AlertInstance &instance) const;
    /// Whether this acknowledges, or did acknowledge, the current or last firing period of @p instance.
    [[nodiscard]] bool acknowledges(const AlertInstance &instance) const;
};

/// Finds the alerts that inhibit an alert without comparing it with every firing alert.
class Inhibitors
{
public:
    /// Both arguments must outlive this object. @p firing are labels from withRuleUid().
    Inhibitors(const std::vector<InhibitRule> &rules, const std::vector<Labels> &firing);

    /// Indexes into the firing alerts, one for each inhibit rule that applies.
    [[nodiscard]] std::vector<std::size_t> of(const AlertInstance &instance) const;
    /// Indexes of all firing alerts that inhibit @p instance.
    [[nodiscard]] std::vector<std::size_t> allOf(const AlertInstance &instance) const;

private:
    /// At most @p limit for each inhibit rule.
    [[nodiscard]] std::vector<std::size_t> find(const AlertInstance &instance, std::size_t limit) const;

    struct Sources
    {
        std::vector<std::size_t> all;
        std::vector<std::size_t> noTargets; // two alerts that match both sides do not inhibit each other
    };

    const std::vector<InhibitRule> &m_rules;
    std::vector<std::map<std::vector<std::string_view>, Sources>> m_sources; // by rule and by the values that have to be equal
};

/// Whether an alert with @p labels, from withRuleUid(), matches the source of any inhibit rule.
[[nodiscard]] bool mayInhibit(const NotificationConfig &config, const Labels &labels);
/// Whether @p instance matches the target of any inhibit rule.
[[nodiscard]] bool mayBeInhibited(const NotificationConfig &config, const AlertInstance &instance);

struct MutingInterval
{
    bool isMute = true; // false: an active time interval that does not match
    QString name;
};
/// The time interval that mutes @p route at the given time. An unreadable interval mutes nothing and is reported.
[[nodiscard]] std::optional<MutingInterval> mutingInterval(const NotificationConfig &config, const NotificationRoute &route,
                                                           TimePoint timestamp);

} // namespace mdash
