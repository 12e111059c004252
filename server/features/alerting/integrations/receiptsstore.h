#pragma once

#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/alerting/outbox/claimednotification.h"
#include "platform/storage/database.h"

namespace mdash {

/// alert_outbox.receipt: state that a delivery attempt leaves for the next attempt, or for the next notification of its group.
class ReceiptsStore
{
public:
    explicit ReceiptsStore(Database &database) : m_database(database) {}

    struct Found
    {
        std::string receipt; // empty if there is none
        bool followsAmbiguousAttempt = false;
    };
    /// Returns the notification's own receipt. If it has none and @p earlier applies, returns that of the last delivered notification.
    [[nodiscard]] Result<Found> find(const ClaimedNotification &message, EarlierReceipt earlier);

private:
    Database &m_database;
};

} // namespace mdash
