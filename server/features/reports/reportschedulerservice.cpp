#include "features/reports/reportschedulerservice.h"

#include "base/try.h"
#include "features/reports/reportcalendar.h"

namespace mdash {

Result<void> ReportSchedulerService::queueDue(const LicenceStatus &licence)
{
    constexpr qint64 renewalLeeway = 5 * 60'000; // keeps a run that became due just as the licence was renewed
    const qint64 since = std::max(licence.installedAt, licence.licence.value_or(Licence{}).validFrom * 1'000) - renewalLeeway;
    const auto due = TRY(m_reports.findDue());
    Result<void> all;
    for (const StoredReport &report : due) {
        if (auto queued = queue(report, since); !queued)
            all = std::move(queued);
        if (!all && all.error().code == ErrorCode::Unavailable)
            break;
    }
    return all;
}

Result<void> ReportSchedulerService::queue(const StoredReport &report, qint64 licensedSince)
{
    const auto hasOrganisation = TRY(m_reports.hasOrganisation(report.orgId));
    if (!hasOrganisation)
        return m_reports.remove(report.id);
    const auto calendar = TRY(ReportCalendar::of(report.definition.schedule));
    const auto now = TRY(m_reports.now());
    const qint64 due = calendar.latest(report.nextRunAt.value_or(now), now);
    return m_database.transact([&](Transaction &) {
        return m_reports.advance(report, calendar.firstAfter(due)).and_then([&](bool isOwned) -> Result<void> {
            if (!isOwned || due < licensedSince)
                return {};
            return m_runs.queue(report, {due, now, report.definition.recipients}).map([](const QString &) {});
        });
    });
}

} // namespace mdash
