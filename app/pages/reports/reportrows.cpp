#include "pages/reports/reportrows.h"

#include "languages/servertexts.h"
#include "models/texts.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct ReportRows
{
    Q_DECLARE_TR_FUNCTIONS(ReportRows)
};

Cell reportCell(const QString &text, State state = State::None)
{
    return {text, {}, state};
}

Cell reportTimeCell(qint64 at)
{
    return {at > 0 ? timeText(at) : u"–"_s, at};
}

Cell reportStateCell(const Report &report)
{
    if (isPaused(report))
        return reportCell(ReportRows::tr("Paused"), State::Disabled);
    if (report.isUnlicensed)
        return reportCell(ReportRows::tr("Paused: no licence"), State::Warning);
    if (!report.problem.isEmpty())
        return {ReportRows::tr("Cannot run"), {}, State::Down, serverText(report.problem)};
    if (report.state == "expired"_L1)
        return reportCell(ReportRows::tr("No runs scheduled"), State::Disabled);
    return reportCell(ReportRows::tr("Scheduled"), State::Ok);
}

Cell runStateCell(const ReportRun &run)
{
    const std::map<QString, Cell> cells{{u"pending"_s, reportCell(ReportRows::tr("Pending"), State::Planned)},
                                        {u"sending"_s, reportCell(ReportRows::tr("Sending"), State::Info)},
                                        {u"retrying"_s, reportCell(ReportRows::tr("Retrying"), State::Warning)},
                                        {u"sent"_s, reportCell(ReportRows::tr("Sent"), State::Ok)},
                                        {u"incomplete"_s, reportCell(ReportRows::tr("Incomplete"), State::Warning)},
                                        {u"partial"_s, reportCell(ReportRows::tr("Partly sent"), State::Warning)},
                                        {u"failed"_s, reportCell(ReportRows::tr("Failed"), State::Down)}};
    Cell cell = cells.contains(run.state) ? cells.at(run.state) : reportCell(run.state, State::Unknown);
    cell.tip = run.error;
    return cell;
}

QString frequencyText(const ReportSchedule &schedule)
{
    QString text = schedule.frequency;
    for (const auto &[name, title] : reportFrequencies()) {
        if (name == schedule.effectiveFrequency())
            text = title;
    }
    return schedule.workdaysOnly ? ReportRows::tr("%1, Monday to Friday").arg(text) : text;
}

QString dashboardText(const Report &report)
{
    const ReportDashboardName dashboard = report.dashboards.empty() ? ReportDashboardName() : report.dashboards.front().dashboard;
    return dashboard.name.isEmpty() ? dashboard.uid : dashboard.name;
}

} // namespace

std::vector<std::pair<QString, QString>> reportFrequencies()
{
    return {{u"hourly"_s, ReportRows::tr("Hourly")},
            {u"daily"_s, ReportRows::tr("Daily")},
            {u"weekly"_s, ReportRows::tr("Weekly")},
            {u"monthly"_s, ReportRows::tr("Monthly")},
            {u"last"_s, ReportRows::tr("Last day of the month")},
            {u"custom"_s, ReportRows::tr("Custom interval")},
            {u"once"_s, ReportRows::tr("Once")},
            {u"never"_s, ReportRows::tr("On demand only")}};
}

bool isPaused(const Report &report)
{
    return report.state == "paused"_L1 || report.state == "draft"_L1;
}

bool needsAttention(const Report &report)
{
    return !isPaused(report) && (!report.problem.isEmpty() ||
                                 (report.lastRun && (!report.lastRun->error.isEmpty() || report.lastRun->state == "incomplete"_L1)));
}

std::vector<Column> reportColumns()
{
    return {{u"name"_s, ReportRows::tr("Name")},
            {u"status"_s, ReportRows::tr("Status")},
            {u"last"_s, ReportRows::tr("Last run")},
            {u"next"_s, ReportRows::tr("Next run"), false, true},
            {u"schedule"_s, ReportRows::tr("Schedule"), false, true},
            {u"dashboard"_s, ReportRows::tr("Dashboard"), false, true},
            {u"owner"_s, ReportRows::tr("Owner"), false, true}};
}

Row reportRow(const Report &report)
{
    Cell lastRun = report.lastRun ? runStateCell(*report.lastRun) : reportCell(u"–"_s);
    if (report.lastRun)
        lastRun.text += u" · "_s + reportTimeCell(report.lastRun->scheduledAt).text;
    return {QString::number(report.id),
            {reportCell(report.name), reportStateCell(report), lastRun, reportTimeCell(report.nextRunAt),
             reportCell(frequencyText(report.schedule)), reportCell(dashboardText(report)), reportCell(report.ownerLogin)}};
}

QStringList reportVariableLines(const ReportDashboard &shown)
{
    QStringList lines;
    for (const auto &[name, variable] : shown.reportVariables) {
        for (const std::string &value : reportVariableValues(variable))
            lines.append(QString::fromStdString(name) + u'=' + QString::fromStdString(value));
    }
    return lines;
}

std::vector<Fact> reportFacts(const Report &report)
{
    const ReportDashboard shown = report.dashboards.empty() ? ReportDashboard() : report.dashboards.front();
    const auto &[from, to] = shown.timeRange;
    return {{ReportRows::tr("Status"), reportStateCell(report)},
            {ReportRows::tr("Problem"), reportCell(serverText(report.problem))},
            {ReportRows::tr("Dashboard"), reportCell(dashboardText(report))},
            {ReportRows::tr("Time range"), reportCell(from.isEmpty() ? ReportRows::tr("Dashboard default") : from + u" – "_s + to)},
            {ReportRows::tr("Variables"), chipCell(reportVariableLines(shown))},
            {ReportRows::tr("Recipients"), chipCell(report.recipients.split(u", "_s))},
            {ReportRows::tr("Schedule"), reportCell(u"%1 (%2)"_s.arg(frequencyText(report.schedule), report.schedule.timeZone))},
            {ReportRows::tr("Next run"), reportTimeCell(report.nextRunAt)},
            {ReportRows::tr("Owner"), reportCell(report.ownerLogin)}};
}

std::vector<Column> reportRunColumns()
{
    return {
        {u"time"_s, ReportRows::tr("Time")}, {u"result"_s, ReportRows::tr("Result")}, {u"by"_s, ReportRows::tr("Started by"), false, true}};
}

Row reportRunRow(const ReportRun &run)
{
    return {run.id,
            {reportTimeCell(run.scheduledAt), runStateCell(run),
             reportCell(run.requestedBy.isEmpty() ? ReportRows::tr("Schedule") : run.requestedBy)}};
}

std::vector<Fact> reportRunFacts(const ReportRun &run)
{
    return {{ReportRows::tr("Error"), reportCell(run.error)},
            {ReportRows::tr("Cause"), reportCell(run.reason)},
            {ReportRows::tr("Next attempt"), reportCell(run.retryAt > 0 ? timeText(run.retryAt) : QString())},
            {ReportRows::tr("Attempts"),
             reportCell(run.mayBeDuplicate ? ReportRows::tr("%1, possible duplicate").arg(run.attempts) : QString::number(run.attempts))},
            {ReportRows::tr("Node"), reportCell(run.node)}};
}

} // namespace mdash::console
