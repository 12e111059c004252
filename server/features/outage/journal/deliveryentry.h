#pragma once

#include "features/alerting/delivery/notificationrepair.h"
#include "features/outage/journal/outagejournal.h"

namespace mdash {

[[nodiscard]] Result<JournalledAttempt> attemptOfEntry(const OutageEntry &entry);
[[nodiscard]] OutageEntries entriesOfAttempts(const std::vector<FinishedAttempt> &attempts);
/// What the node's DeliveryJournal has from @p since on. The copies may be too old to have these deliveries.
[[nodiscard]] OutageEntries entriesBeforeOutage(const QString &dataDirectory, const Clock &clock, TimePoint since);

} // namespace mdash
