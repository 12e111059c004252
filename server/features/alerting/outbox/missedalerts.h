#pragma once

#include "features/alerting/routing/suppression.h"

// Alerts that fired and ended while their group could not be flushed, as in a database outage. They are notified afterwards.

namespace mdash {

struct FiringPeriod
{
    TimePoint start{}, end = TimePoint::max();
    friend bool operator==(const FiringPeriod &, const FiringPeriod &) = default;
};

struct MissedAlert
{
    /// A missed alert that could not be notified for this long is given up.
    static constexpr Millis retention = std::chrono::days(4);

    TimePoint from{}; // flushes were missed from this time on
    TimePoint storedAt{}; // no flush before this time has seen the alert
    std::vector<FiringPeriod> periods; // in order; never empty
    TimePoint journalledTo{}; // the group's last flush that is known only from a journal; it has seen the earlier periods
};

/// The silences of an organisation and the alerts that may have inhibited others, over a past time.
class PastSuppression
{
public:
    struct Sources
    {
        std::vector<Labels> labels; // from withRuleUid()
        std::vector<std::vector<FiringPeriod>> periods; // of each of them, in order
    };

    /// @p config must outlive this object.
    PastSuppression(const NotificationConfig &config, std::vector<Silence> silences, Sources sources)
        : m_config(config), m_silences(std::move(silences)), m_sources(std::move(sources))
    {}
    ~PastSuppression() = default;
    Q_DISABLE_COPY_MOVE(PastSuppression)

    /// Whether one of the flushes that @p missed would have caused on @p route would have notified it.
    [[nodiscard]] bool wouldHaveNotified(const NotificationRoute &route, const AlertInstance &instance, const MissedAlert &missed) const;

private:
    const NotificationConfig &m_config;
    const std::vector<Silence> m_silences;
    const Sources m_sources;
    const Inhibitors m_inhibitors{m_config.inhibitRules, m_sources.labels};
};

} // namespace mdash
