#pragma once

#include "features/alerting/outbox/flush.h"
#include "features/alerting/outbox/missedalerts.h"
#include "platform/storage/database.h"

namespace mdash {

/// Marks group members as missed, and reads their firing periods from the state history. Use for one transaction, with the groups locked.
class MissedAlertsStore
{
public:
    explicit MissedAlertsStore(Database &database) : m_database(database) {}

    /// The instances were stored as firing and have ended by @p tick. Marks them in the groups whose flush is overdue.
    Result<void> markIfOverdue(OrgId orgId, const QString &ruleUid, const SqlValues &labelsHashes, TimePoint tick);
    /// The instances have fired and ended within @p span, and were never stored as firing.
    Result<void> markUnstored(OrgId orgId, const QString &ruleUid, const SqlValues &labelsHashes, FiringPeriod span);

    /// Reads the missed alerts of some groups. One statement if there are none.
    Result<void> read(const SqlValues &groupIds);
    /// Sets FlushInput::missed for one of those groups. An alert that flapped gets the start of its first firing period.
    Result<void> addTo(FlushInput &input, const std::string &groupId);

private:
    Result<const PastSuppression *> suppressionOf(const NotificationConfig &config);
    Result<PastSuppression::Sources> readSources(const NotificationConfig &config);

    Database &m_database;
    std::map<std::string, std::map<quint64, MissedAlert>> m_missed; // by group id and instanceHashOf()
    TimePoint m_earliest = TimePoint::max();
    std::map<const NotificationConfig *, PastSuppression> m_suppression;
};

} // namespace mdash
