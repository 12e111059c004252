#pragma once

#include "features/alerting/shadow/shadowcomparison.h"
#include "platform/storage/database.h"

#include <QSet>

namespace mdash {

/// The notifications of both systems in a shadow run: rows of alert_trial_told, and the shadowed rows of alert_outbox.
class AlertShadowStore
{
public:
    explicit AlertShadowStore(Database &database) : m_database(database) {}

    /// An entry that already exists keeps its time.
    Result<void> addExternal(OrgId orgId, const ShadowNotifications &messages);
    Result<void> removeExternal(OrgId orgId, TimePoint before);
    /// The newest 100,000.
    [[nodiscard]] Result<ShadowNotifications> theirs(OrgId orgId);
    /// Calls @p read with the time, receiver and payload of the newest 20,000 notifications since @p from.
    Result<void> forEachShadowed(OrgId orgId, TimePoint from,
                                 const std::function<void(TimePoint, const QString &, const std::string &)> &read);
    /// The uids of the integrations that have delivered a test.
    [[nodiscard]] Result<QSet<QString>> testedIntegrations(OrgId orgId, TimePoint since);

private:
    Database &m_database;
};

} // namespace mdash
