#pragma once

#include "base/epochtime.h"
#include "features/alerting/routing/notificationdocument.h"
#include "platform/storage/database.h"

namespace mdash {

/// Reads the versions stored in alert_config. Their secrets and private settings stay encrypted.
class ConfigHistoryStore
{
public:
    explicit ConfigHistoryStore(Database &database) : m_database(database) {}

    struct Entry
    {
        NotificationDocument document;
        TimePoint updatedAt{};
        QString updatedBy;
    };
    /// The versions up to @p last, newest first, limited to the given number.
    [[nodiscard]] Result<std::vector<Entry>> list(OrgId orgId, qint64 limit, qint64 last = std::numeric_limits<qint64>::max());

private:
    Database &m_database;
};

} // namespace mdash
