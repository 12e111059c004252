#pragma once

#include "base/epochtime.h"
#include "platform/storage/database.h"

namespace mdash {

/// How long after alert_group.next_flush_at nodes flush a group. Flush times often coincide with evaluation times. This delay gets the
/// results of that evaluation into the notification, whichever node is faster.
constexpr Millis recordingTime{400};
constexpr qsizetype maxReceiverLength = 190; // of alert_group.receiver and alert_outbox.receiver

struct DueGroups
{
    static constexpr int limit = 1'024;

    TimePoint now{}; // by the database's clock
    std::vector<std::string> ids; // organisations and contact points take turns
    Millis longestDelay{0};
    std::optional<Millis> nextPostedIn; // until the first flush of a group of posted alerts, if that may come before the next poll
};

[[nodiscard]] Result<DueGroups> findDueGroups(Database &database, bool isOnlyForPanels);

/// An SQL condition on alert_group under the name @p group: it is notified while only legacy alerts run. That leaves out posted alerts and
/// those of other rules, but not the built-in alerts about data sources and the database.
[[nodiscard]] QString isGroupOfPanelsSql(const QString &group);

/// An SQL condition on alert_group: its last flush had to wait for notifications in flight, which have now finished.
[[nodiscard]] QString hasFinishedWaitingSql();

} // namespace mdash
