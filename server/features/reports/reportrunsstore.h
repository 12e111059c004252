#pragma once

#include "features/reports/reportsstore.h"

namespace mdash {

struct NewReportRun
{
    qint64 scheduledAt = 0, queuedAt = 0; // by the database's clock
    QString recipients;
    QString requestedBy{}; // a login; empty for a scheduled run
};

/// Accesses the table report_outbox, except for the delivery steps, which OutboxStore handles.
class ReportRunsStore
{
public:
    static constexpr int keptRuns = 200; // finished runs per report

    explicit ReportRunsStore(Database &database) : m_database(database) {}

    /// Returns the run's id. All nodes derive the same id for a scheduled time, so the run is queued only once. Deletes old runs.
    Result<QString> queue(const StoredReport &report, const NewReportRun &run);
    /// Counts the manually requested runs that have not finished.
    [[nodiscard]] Result<qint64> countRequested(qint64 reportId);
    [[nodiscard]] Result<bool> isScheduled(const std::string &runId);
    /// Newest first.
    [[nodiscard]] Result<std::vector<ReportRun>> list(qint64 reportId, int limit);

    /// The addresses that received the e-mail in an earlier attempt.
    [[nodiscard]] Result<QStringList> reached(const std::string &runId);
    Result<void> setReached(const std::string &runId, const QStringList &addresses);
    /// Call before the attempt @p fence sends its e-mail. The mark stays if an earlier attempt may have reached a recipient.
    Result<void> setIncomplete(const std::string &runId, int fence, bool isIncomplete);

private:
    Result<void> removeOld(qint64 reportId);

    Database &m_database;
};

} // namespace mdash
