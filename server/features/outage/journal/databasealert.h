#pragma once

#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/states/alertinstance.h"

namespace mdash {

/// The built-in alert DatabaseUnavailable. It belongs to the first organisation, and follows its policies.
class DatabaseAlert
{
public:
    DatabaseAlert(Database &database, NotificationConfigStore &configs) : m_database(database), m_configs(configs) {}

    [[nodiscard]] static Labels labels() { return {{"alertname", "DatabaseUnavailable"}, {"severity", "critical"}}; }

    /// On the working copy. Does nothing if it is firing.
    Result<void> fire(TimePoint unavailableSince, TimePoint now);
    /// On the working copy. Whether its receivers may not know yet that an earlier outage has ended.
    [[nodiscard]] Result<bool> isStillOpen();
    /// On the working copy, before the node leaves its cluster. Resolves it without waiting for the group's interval.
    Result<void> end(TimePoint now);
    /// In the database, which has never seen @p firing. Does nothing if another node was faster.
    Result<void> resolve(const AlertInstance &firing, TimePoint now);

private:
    Result<void> write(const AlertInstance &alert);

    Database &m_database;
    NotificationConfigStore &m_configs;
};

} // namespace mdash
