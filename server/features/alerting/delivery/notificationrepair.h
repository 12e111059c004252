#pragma once

#include "features/alerting/delivery/journalrecord.h"
#include "features/alerting/outbox/outboxstore.h"

// Corrects what the database believes that a receiver holds. Each function is one transaction under the group's lock, and safe to repeat.

namespace mdash {

/// A delivery attempt, as the delivery journal or the outage journal has it.
struct JournalledAttempt
{
    JournalRecord record;
    DeliveryReport report;
    std::string receipt{};
    bool isInOutage = false; // otherwise it was claimed in the shared database
};

/// Why a database lacks an attempt.
enum class RepairCause {
    LostCommits, // it may also have lost the states of the alerts
    Outage, // evaluation went on meanwhile
    OutageOnCopy, // the same for a working copy, whose log lacks older notifications
};

/// Adds the attempt to the notification log. Attempts may come in any order, although that can cause a duplicate. Returns whether the
/// notification was missing or had an older result.
Result<bool> repairNotification(Database &database, const JournalledAttempt &attempt, RepairCause cause);

/// For a notification that was delivered, but whose claim is lost. If a newer one was created before @p endedAt, it may have overtaken
/// that, so the group is notified again.
Result<void> reconcileLateDelivery(Database &database, const ClaimedNotification &message, TimePoint endedAt);

} // namespace mdash
