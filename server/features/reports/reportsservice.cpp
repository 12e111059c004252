#include "features/reports/reportsservice.h"

#include "base/timestamp.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/tokenforwarding.h"
#include "features/reports/reportcalendar.h"
#include "features/reports/reportdefinition.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> reportCannotRun(const UserText &reason)
{
    return fail(ErrorCode::PreconditionFailed, reason, u"report.cannotRun"_s);
}

/// Sets the next run of @p report after its definition has changed. Keeps a run that has just become due and is not queued yet.
Result<StoredReport> rescheduled(StoredReport report, qint64 now)
{
    constexpr qint64 justNow = 60'000;
    const qint64 due = report.nextRunAt.value_or(0), after = due > now - justNow ? std::min(now, due - 1) : now;
    return ReportCalendar::of(report.definition.schedule).map([&](const ReportCalendar &calendar) {
        report.nextRunAt = report.definition.state == "scheduled"_L1 ? calendar.firstAfter(after) : std::nullopt;
        return report;
    });
}

/// A report that has had its only run can still be edited, as long as its time stays.
Result<void> requireFutureRun(const ReportSchedule &schedule, const ReportSchedule &previous, qint64 now)
{
    if (schedule.frequency != "once"_L1 || (previous.frequency == schedule.frequency && previous.startDate == schedule.startDate))
        return {};
    const ReportCalendar calendar = TRY(ReportCalendar::of(schedule));
    if (calendar.firstAfter(now))
        return {};
    return invalidReportField(u"schedule.startDate"_s, schedule.startDate,
                              userText("expected.futureTime", u"a time in the future, because the report is sent only once"_s));
}

} // namespace

Result<void> ReportsService::requireLicence()
{
    const LicenceStatus status = TRY(m_licences.current());
    if (status.isValid())
        return {};
    return fail(ErrorCode::Forbidden, userText("reports.licenceRequired", u"Scheduled reports need a valid licence. %1"_s, status.message),
                u"licence.needed"_s);
}

Result<void> ReportsService::checkDashboard(const Principal &viewer, const ReportDashboard &shown)
{
    const QString &uid = shown.dashboard.uid;
    const auto found = TRY(m_permissions.dashboard(viewer, uid));
    if (found.id == 0)
        return reportCannotRun(userText("reports.dashboardNotFound",
                                        u"The dashboard %1 does not exist. Restore it, or choose another dashboard."_s, uid.left(100)));
    if (found.permission < Right::View)
        return reportCannotRun(
            userText("reports.ownerHasNoAccess",
                     u"The owner, %1, has no access to the dashboard. Grant it, or save the report to become its owner."_s, viewer.login));
    if (shown.reportVariables.empty())
        return {};
    const PanelsService::Loaded loaded = TRY(m_panels.load(viewer, uid));
    for (const auto &given : shown.reportVariables) {
        if (std::ranges::none_of(loaded.dashboard->model->variables, [&](const auto &each) { return each.name == given.first; }))
            return reportCannotRun(userText("reports.variableNotFound",
                                            u"The dashboard has no variable \"%1\". Remove it from the report."_s,
                                            fromUtf8(given.first).left(100)));
    }
    return {};
}

Result<Principal> ReportsService::viewerOf(const StoredReport &report)
{
    const auto owner = TRY(m_reports.ownerOf(report));
    if (!owner)
        return reportCannotRun(userText("reports.ownerDeleted", u"The owner was deleted. Save the report to become its owner."_s));
    Principal viewer = owner->principal;
    viewer.sessionId = scheduledSession;
    if (owner->isDisabled)
        return reportCannotRun(
            userText("reports.ownerDisabled", u"The owner, %1, is disabled. Save the report to become its owner."_s, viewer.login));
    if (!owner->isMember)
        return reportCannotRun(userText("reports.ownerLeftOrg",
                                        u"The owner, %1, has left the organisation. Save the report to become its owner."_s, viewer.login));
    return checkDashboard(viewer, report.shown()).map([&] { return viewer; });
}

Result<std::vector<ReportRun>> ReportsService::runsOf(const Principal &caller, qint64 id, int limit)
{
    return m_runs.list(id, limit).map([&](std::vector<ReportRun> runs) {
        for (ReportRun &run : runs) {
            if (!caller.isServerAdmin)
                run.reason.clear();
        }
        return runs;
    });
}

Result<Report> ReportsService::describe(const Principal &caller, const StoredReport &stored, bool isLicensed)
{
    const auto viewer = viewerOf(stored);
    if (!viewer && viewer.error().code == ErrorCode::Unavailable)
        return tl::unexpected(viewer.error());
    const auto owner = TRY(m_reports.ownerOf(stored));
    const auto dashboard = TRY(m_permissions.dashboard(caller, stored.shown().dashboard.uid));
    const auto runs = TRY(runsOf(caller, stored.id, 1));
    Report report{stored.definition, stored.id, stored.orgId.value, stored.ownerId.value};
    report.ownerLogin = owner ? owner->principal.login : QString();
    report.created = formatTimestamp(stored.createdAt);
    report.updated = formatTimestamp(stored.updatedAt);
    report.nextRunAt = isLicensed ? stored.nextRunAt.value_or(0) : 0;
    report.isUnlicensed = !isLicensed;
    report.problem = viewer ? UserText() : viewer.error().detail;
    report.dashboards.front().dashboard = {stored.shown().dashboard.uid, dashboard.id, dashboard.title};
    if (report.state == "scheduled"_L1 && !stored.nextRunAt)
        report.state = u"expired"_s;
    if (!runs.empty())
        report.lastRun = runs.front();
    return report;
}

Result<std::vector<Report>> ReportsService::list(const Principal &caller)
{
    const auto licence = TRY(m_licences.current());
    const auto stored = TRY(m_reports.list(caller.orgId));
    std::vector<Report> reports;
    for (const StoredReport &each : stored) {
        auto report = TRY(describe(caller, each, licence.isValid()));
        reports.push_back(std::move(report));
    }
    return reports;
}

Result<Report> ReportsService::get(const Principal &caller, qint64 id)
{
    const StoredReport stored = TRY(m_reports.get(caller.orgId, id));
    return m_licences.current().and_then([&](const LicenceStatus &licence) { return describe(caller, stored, licence.isValid()); });
}

Result<ReportRunList> ReportsService::history(const Principal &caller, qint64 id)
{
    TRY(m_reports.get(caller.orgId, id));
    return runsOf(caller, id, ReportRunsStore::keptRuns).map([](std::vector<ReportRun> runs) { return ReportRunList{std::move(runs)}; });
}

Result<StoredReport> ReportsService::edited(const Principal &caller, StoredReport report, ReportDefinition given)
{
    if (!caller.userId.isSet())
        return fail(ErrorCode::Forbidden,
                    userText("reports.ownerRequired", u"A report needs an owner: save it as a user or with a service account token."_s));
    TRY(requireLicence());
    const auto now = TRY(m_reports.now());
    if (given.state.isEmpty())
        given.state = report.definition.state;
    if (given.schedule.startDate.isEmpty())
        given.schedule.startDate = report.definition.schedule.startDate;
    if (given.version == 0)
        given.version = report.definition.version;
    const ReportSchedule previous = report.definition.schedule;
    report.definition = TRY(checkedReport(std::move(given), TimePoint(Millis(now))));
    TRY(requireFutureRun(report.definition.schedule, previous, now));
    report.ownerId = caller.userId;
    if (const auto shown = checkDashboard(caller, report.shown()); !shown) {
        const bool isOfInput = shown.error().code == ErrorCode::PreconditionFailed;
        return isOfInput ? fail(ErrorCode::InvalidInput, shown.error().detail) : tl::unexpected(shown.error());
    }
    return rescheduled(std::move(report), now);
}

Result<qint64> ReportsService::create(const Principal &caller, ReportDefinition given)
{
    const auto count = TRY(m_reports.count(caller.orgId));
    if (count >= maxReports)
        return fail(ErrorCode::InvalidInput,
                    userText("reports.limitReached", u"An organisation can have at most %1 reports. Delete one first."_s, maxReports));
    const StoredReport report = TRY(edited(caller, {.orgId = caller.orgId}, std::move(given)));
    return m_reports.insert(report);
}

Result<void> ReportsService::store(const StoredReport &report)
{
    const bool isStored = TRY(m_reports.update(report));
    if (!isStored)
        return fail(ErrorCode::Conflict,
                    userText("reports.versionConflict", u"Someone else has changed the report. Reload it and try again."_s),
                    u"report.changed"_s);
    return {};
}

Result<void> ReportsService::update(const Principal &caller, qint64 id, ReportDefinition given)
{
    StoredReport stored = TRY(m_reports.get(caller.orgId, id));
    const StoredReport report = TRY(edited(caller, std::move(stored), std::move(given)));
    return store(report);
}

Result<void> ReportsService::setState(const Principal &caller, qint64 id, const QString &state)
{
    StoredReport stored = TRY(m_reports.get(caller.orgId, id));
    stored.definition.state = state;
    const qint64 now = TRY(m_reports.now());
    const StoredReport report = TRY(rescheduled(std::move(stored), now));
    return store(report);
}

Result<void> ReportsService::remove(const Principal &caller, qint64 id)
{
    TRY(m_reports.get(caller.orgId, id));
    return m_reports.remove(id);
}

Result<void> ReportsService::requireMayAddRecipients(const Principal &caller, const StoredReport &report)
{
    const auto owner = TRY(m_reports.ownerOf(report));
    if (caller.isServerAdmin || !owner || !owner->principal.isServerAdmin)
        return {};
    return fail(
        ErrorCode::Forbidden,
        userText("reports.ownedByServerAdmin", u"A server administrator owns this report. To send it to other addresses, save it first."_s),
        u"report.otherOwner"_s);
}

Result<QString> ReportsService::sendNow(const Principal &caller, qint64 id, const QString &emails)
{
    constexpr qint64 maxRequested = 20;
    TRY(requireLicence());
    const auto report = TRY(m_reports.get(caller.orgId, id));
    if (!emails.isEmpty())
        TRY(requireMayAddRecipients(caller, report));
    const auto recipients = TRY(emails.isEmpty() ? report.definition.recipients : checkedRecipients(u"emails"_s, emails));
    const auto waiting = TRY(m_runs.countRequested(id));
    const auto now = TRY(m_reports.now());
    if (waiting >= maxRequested)
        return fail(ErrorCode::TooManyRequests,
                    userText("reports.tooManyQueued", u"%1 runs of this report are already queued. See its history."_s, waiting));
    return m_runs.queue(report, {now, now, recipients, caller.login.isEmpty() ? u"API key"_s : caller.login});
}

} // namespace mdash
