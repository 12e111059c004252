#pragma once

#include "features/alerting/outbox/claimednotification.h"
#include "features/alerting/outbox/notifiedset.h"
#include "platform/storage/database.h"

#include <span>

namespace mdash {

/// Everything needed to write a notification again after the database has lost it, read before the notification is sent.
struct JournalRecord
{
    struct Member
    {
        AlertInstance instance;
        QString previousState; // from the transition into its state; empty if there is none
        std::string routes; // from the same transition
    };

    QString timelineId;
    ClaimedNotification message;
    // From alert_outbox:
    QString kind, owner, decidedBy, receiver, title, fallbackFor, integrationName;
    qint64 firing = 0, resolved = 0;
    NotifiedSet notifiedSet;
    QStringList ruleUids;
    // From alert_told:
    NotifiedSet previousSet;
    TimePoint previousAt{};
    // From alert_group:
    std::string routeUid, groupLabels, ownRoute;
    TimePoint scheduleOrigin{};
    std::vector<Member> members;

    [[nodiscard]] QByteArray bytes() const;
    /// Nullopt if @p bytes are damaged or have another format.
    [[nodiscard]] static std::optional<JournalRecord> fromBytes(const QByteArray &bytes);
};

/// Sets `journalRecord` of claimed notifications. After lost commits, also marks the first notification of each group and integration as a
/// possible duplicate, because the node that delivered its lost predecessor may be gone, together with its journal.
Result<void> prepareForJournal(Database &database, std::span<ClaimedNotification> messages);

} // namespace mdash
