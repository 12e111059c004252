#pragma once

#include "features/alerting/delivery/journalrecord.h"
#include "features/alerting/outbox/outboxstore.h"
#include "features/outage/journal/outagejournal.h"

namespace mdash {

/// A delivery attempt, as the outage journal has it.
struct DeliveryEntry
{
    JournalRecord record;
    DeliveryReport report;
    std::string receipt;
    bool isInOutage = true; // otherwise it was claimed in the database

    [[nodiscard]] static Result<DeliveryEntry> read(const OutageEntry &entry);
    [[nodiscard]] FinishedAttempt attempt() const { return {record.message, report, receipt}; }
    [[nodiscard]] bool mayHaveArrived() const
    {
        return report.result == DeliveryResult::Delivered || report.result == DeliveryResult::Ambiguous;
    }
};

[[nodiscard]] OutageEntries entriesOfAttempts(const std::vector<FinishedAttempt> &attempts);
/// What the node's DeliveryJournal has from @p since on. The copies may be too old to have these deliveries.
[[nodiscard]] OutageEntries entriesBeforeOutage(const QString &dataDirectory, const Clock &clock, TimePoint since);

} // namespace mdash
