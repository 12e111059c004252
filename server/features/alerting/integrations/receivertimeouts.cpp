#include "features/alerting/integrations/receivertimeouts.h"

#include "base/duration.h"
#include "platform/config/settings.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

ReceiverTimeouts ReceiverTimeouts::of(const Settings &settings)
{
    return {.connect = settings.duration(u"unified_alerting"_s, u"notification_connect_timeout"_s),
            .total = settings.duration(u"unified_alerting"_s, u"notification_timeout"_s)};
}

void ReceiverTimeouts::applyTo(EgressRequest &request, const IntegrationSettings &settings) const
{
    constexpr Millis notificationLifetime = 24h;
    // An Alertmanager drops duplicates, and the next attempt goes to another member of its cluster.
    const Millis standard = settings.type().isAlertmanager ? std::min<Millis>(total, 30s) : total;
    const Millis own = settings.isSet("timeout") ? parseDuration(settings.text("timeout")).value_or(0ms) : 0ms;
    request.timeout = std::min(own > 0ms ? own : standard, request.timeout.value_or(notificationLifetime));
    request.connectTimeout = connect;
}

} // namespace mdash
