#pragma once

#include "features/alerting/routing/notificationdocument.h"
#include "platform/storage/database.h"

namespace mdash {

/// Reads the versions that alert_config keeps; their secrets stay sealed.
class ConfigHistoryStore
{
public:
    explicit ConfigHistoryStore(Database &database) : m_database(database) {}

    struct Entry
    {
        NotificationDocument document;
        qint64 updatedAt = 0;
        QString updatedBy;
    };
    /// Newest first: at most @p most, of the versions up to @p last.
    [[nodiscard]] Result<std::vector<Entry>> list(OrgId orgId, qint64 most, qint64 last = std::numeric_limits<qint64>::max());

private:
    Database &m_database;
};

} // namespace mdash
