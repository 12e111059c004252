#pragma once

#include "features/alerting/outbox/claimedmessage.h"
#include "platform/storage/database.h"

namespace mdash {

/// alert_outbox.receipt: what a try to send has left for the next try, or for the next message of its group.
class ReceiptsStore
{
public:
    explicit ReceiptsStore(Database &database) : m_database(database) {}

    /// The message's own. If it has none, @p mayEdit and is no reminder, that of the last message that arrived. Empty if there is none.
    [[nodiscard]] Result<std::string> find(const ClaimedMessage &message, bool mayEdit);
    /// Changes nothing if the claim is over.
    Result<void> write(const ClaimedMessage &message, const std::string &receipt);

private:
    Database &m_database;
};

} // namespace mdash
