#include "features/alerting/outbox/missedalerts.h"

#include "features/alerting/outbox/flush.h"

namespace mdash {

bool PastSuppression::wouldHaveNotified(const NotificationRoute &route, const AlertInstance &instance, const MissedAlert &missed) const
{
    using namespace std::chrono;
    std::vector<FiringPeriod> suppressed;
    for (const Silence &silence : m_silences) {
        if (silence.covers(instance))
            suppressed.push_back({silence.startsAt, silence.endsAt});
    }
    for (const std::size_t source : m_inhibitors.allOf(instance))
        suppressed.insert(suppressed.end(), m_sources.periods[source].begin(), m_sources.periods[source].end());

    const auto isFlushedIn = [&](const FiringPeriod &period, TimePoint groupStart) {
        const TimePoint origin = std::max(groupStart + route.groupWait, missed.from);
        for (TimePoint time = period.start; time < period.end;) {
            time = nextFlushTime(route, origin, time - Millis(1));
            const auto cause = std::ranges::find_if(suppressed, [&](const auto &each) { return each.start <= time && time < each.end; });
            if (cause != suppressed.end())
                time = cause->end;
            else if (mutingInterval(m_config, route, time))
                time = floor<minutes>(time) + minutes(1);
            else
                return time < period.end;
        }
        return false;
    };
    // A later period either starts the group again or falls into its schedule.
    return std::ranges::any_of(missed.periods, [&](const FiringPeriod &period) {
        return isFlushedIn(period, period.start) || isFlushedIn(period, missed.periods.front().start);
    });
}

} // namespace mdash
