#pragma once

#include "features/operations/licence/licenceservice.h"
#include "features/reports/reportrunsstore.h"

namespace mdash {

/// Queues the runs that are due. Any number of nodes may do so concurrently. One per worker.
class ReportSchedulerService
{
public:
    explicit ReportSchedulerService(Database &database) : m_database(database), m_reports(database), m_runs(database) {}

    /// If several times were missed, queues only the latest. Skips times before @p licence took effect. The licence must be valid.
    Result<void> queueDue(const LicenceStatus &licence);

private:
    Result<void> queue(const StoredReport &report, qint64 licensedSince);

    Database &m_database;
    ReportsStore m_reports;
    ReportRunsStore m_runs;
};

} // namespace mdash
