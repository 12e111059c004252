#pragma once

#include "features/alerting/outbox/claimednotification.h"
#include "platform/storage/database.h"

namespace mdash {

/// alert_outbox.receipt: state that a delivery attempt leaves for the next attempt, or for the next notification of its group.
class ReceiptsStore
{
public:
    explicit ReceiptsStore(Database &database) : m_database(database) {}

    /// Returns the notification's own receipt. If it has none, is not a reminder and @p mayEdit is true, returns that of the last delivered
    /// notification. Empty if there is none.
    [[nodiscard]] Result<std::string> find(const ClaimedNotification &message, bool mayEdit);

private:
    Database &m_database;
};

} // namespace mdash
