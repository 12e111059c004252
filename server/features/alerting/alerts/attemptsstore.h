#pragma once

#include "platform/storage/database.h"

#include <map>

namespace mdash {

/// The newest attempt to tell an integration something.
struct NewestAttempt
{
    qint64 armedAt = 0; // ms, database time
    std::optional<qint64> endedAt;
    bool isDelivered = false;
    QString detail;
    QString reason; // for server administrators only
};

/// Reads the ledger of messages, for the state of contact points.
class AttemptsStore
{
public:
    explicit AttemptsStore(Database &database) : m_database(database) {}
    /// By the integration's uid, as far as the organisation's newest 1,000 attempts tell.
    [[nodiscard]] Result<std::map<QString, NewestAttempt>> newest(OrgId orgId);

private:
    Database &m_database;
};

} // namespace mdash
