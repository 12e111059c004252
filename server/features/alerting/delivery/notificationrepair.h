#pragma once

#include "features/alerting/delivery/deliveryjournal.h"
#include "features/alerting/delivery/journalrecord.h"

// Corrects what the database believes that a receiver holds. Each function is one transaction under the group's lock, and safe to repeat.

namespace mdash {

/// Writes a notification that the database has lost. Returns false if it is there, or if its organisation is not.
Result<bool> repairNotification(Database &database, const JournalRecord &record, const DeliveryJournal::Entry &attempt);

/// For a notification that was delivered after its claim was lost. If it may have overtaken a newer one, the group is notified again.
Result<void> reconcileLateDelivery(Database &database, const ClaimedNotification &message);

} // namespace mdash
