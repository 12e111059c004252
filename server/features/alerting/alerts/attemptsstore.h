#pragma once

#include "base/epochtime.h"
#include "features/alerting/routing/notificationdocument.h"
#include "platform/storage/database.h"

#include <map>

namespace mdash {

/// The latest delivery attempt of an integration.
struct NewestAttempt
{
    TimePoint armedAt{}; // database time; the end of the attempt if the connection failed
    std::optional<TimePoint> endedAt;
    bool isDelivered = false;
    QString detail;
    QString reason; // for server administrators only
};

/// Reads delivery attempts for the status of contact points.
class AttemptsStore
{
public:
    explicit AttemptsStore(Database &database) : m_database(database) {}
    /// By uid, for the integrations of @p document that had an attempt.
    [[nodiscard]] Result<std::map<QString, NewestAttempt>> newest(OrgId orgId, const NotificationDocument &document);

private:
    Database &m_database;
};

} // namespace mdash
