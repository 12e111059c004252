#pragma once

#include "features/alerting/trial/trialcomparison.h"
#include "platform/storage/database.h"

namespace mdash {

/// What both sides of a trial told: rows of alert_trial_told, and the withheld ones of alert_outbox.
class AlertTrialStore
{
public:
    explicit AlertTrialStore(Database &database) : m_database(database) {}

    /// What is known keeps its time.
    Result<void> addTheirs(OrgId orgId, const TrialMessages &messages);
    Result<void> removeTheirs(OrgId orgId, qint64 before);
    /// The newest 100,000.
    [[nodiscard]] Result<TrialMessages> theirs(OrgId orgId);
    /// Calls @p read with time, receiver and payload of the newest 20,000 since @p from.
    Result<void> forEachOfOurs(OrgId orgId, qint64 from, const std::function<void(qint64, const QString &, const std::string &)> &read);

private:
    Database &m_database;
};

} // namespace mdash
