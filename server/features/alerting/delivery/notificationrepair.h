#pragma once

#include "features/alerting/delivery/alertstaterepair.h"
#include "features/alerting/delivery/deliveryjournal.h"
#include "features/alerting/delivery/journalrecord.h"
#include "features/alerting/outbox/flush.h"

// Corrects what the database believes that a receiver holds. Each function is one transaction under the group's lock, and safe to repeat.

namespace mdash {

/// The steps of those functions, within their transaction.
class NotificationRepair
{
public:
    NotificationRepair(Database &database, const JournalRecord &record) : m_database(database), m_record(record) {}

    Result<bool> restore(const DeliveryJournal::Entry &attempt);
    Result<void> mergeIfOvertaken();

protected:
    struct Placement
    {
        JournalPosition position = JournalPosition::Latest;
        qint64 seq = 0;
    };

    struct Outcome
    {
        NotificationState state = NotificationState::Sent;
        bool isAmbiguous = false;
        TimePoint endedAt{}, retryAt{};
        std::string receipt{};
        QString error{};
    };

    Result<qint64> number(const QString &sql, const SqlValues &values);
    Result<void> lockGroup();
    Result<void> scheduleFlush(Millis delay);
    Result<Placement> findPlacement();
    Result<void> writeNotification(const Outcome &outcome, qint64 seq, const NotifiedSet &notifiedSet);
    Result<void> writeAttempt(const DeliveryJournal::Entry &attempt);
    Result<void> writeRules();
    Result<void> updateLog(JournalPosition position);

    Database &m_database;
    const JournalRecord &m_record;
    const ClaimedNotification &m_message = m_record.message;
    const SqlValue m_key = SqlValue::text(m_message.idempotencyKey), m_groupId = SqlValue::text(m_message.groupId);
    AlertStateRepair m_states{m_database, m_record};
};

/// Writes a notification that the database has lost. Returns false if it is there, or if its organisation is not.
Result<bool> repairNotification(Database &database, const JournalRecord &record, const DeliveryJournal::Entry &attempt);

/// For a notification that was delivered after its claim was lost. If it may have overtaken a newer one, the group is notified again.
Result<void> reconcileLateDelivery(Database &database, const ClaimedNotification &message);

} // namespace mdash
