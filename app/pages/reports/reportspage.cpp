#include "pages/reports/reportspage.h"

#include "languages/servertexts.h"
#include "pages/reports/reportform.h"
#include "pages/reports/reportrows.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/detailpane.h"
#include "widgets/discardprompt.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

const QString reportsPath = u"/api/reports"_s;

QString reportPath(const Report &report)
{
    return reportsPath + u'/' + QString::number(report.id);
}

} // namespace

ReportsPage::ReportsPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"reports"_s, tr("Reports"), tr("Content"), u"calendar-clock"_s}, parent), m_client(client), m_jobs(jobs),
      m_rows(reportColumns()), m_runRows(reportRunColumns()), m_status(new Banner(this)), m_prompt(new Banner(this))
{
    m_list = createList();
    body().addWidget(m_status);
    body().addWidget(m_prompt);
    body().addWidget(m_list, 1);
    connect(m_status, &Banner::actionTriggered, this, [this] { Q_EMIT pageRequested(u"licence"_s, {}); });
    connect(m_prompt, &Banner::actionTriggered, this, [this] { m_confirmed(); });
    connect(m_runsView, &RowsView::selectionMoved, this, &ReportsPage::showRun);
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        const auto reports = selected();
        const bool isOne = reports.size() == 1;
        Q_EMIT objectChanged(isOne ? QString::number(reports.front().id) : QString(), isOne ? reports.front().name : QString());
        m_runs.clear();
        m_runRows.setRows({});
        setFreshness(*m_runsView, Freshness::Loading);
        showRun();
        showSelected();
    });
    enableActions();
}

QWidget *ReportsPage::createList()
{
    auto *list = new QWidget(this);
    m_view = new RowsView(m_rows, list);
    m_view->setAccessibleName(tr("Reports"));
    m_view->setWideColumn(0);
    m_view->sortByColumn(0, Qt::AscendingOrder);
    m_view->setEmptyText(tr("No reports yet. A report sends a dashboard as a PDF by e-mail on a schedule."), u"mail"_s);
    m_detail = new DetailPane(tr("Select a report to see its history."), list);
    m_runsView = new RowsView(m_runRows, m_detail);
    m_runsView->setAccessibleName(tr("History"));
    m_runsView->setWideColumn(0);
    m_runsView->sortByColumn(0, Qt::DescendingOrder);
    m_runsView->setEmptyText(tr("This report has not run yet."), u"history"_s);
    m_runsView->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_runsView->setMinimumHeight(7 * fontMetrics().lineSpacing());
    m_runFacts = new FactList(m_detail);
    m_detail->addSection(tr("History"), m_runsView, 1);
    m_detail->addSection(m_runFacts);
    auto *bar = new FilterBar(*m_view, tr("Filter, such as last:failed"), list);
    createActions(*bar);
    auto *layout = new QVBoxLayout(list);
    layout->setContentsMargins({});
    layout->addWidget(bar);
    layout->addWidget(listAndDetail(m_view, m_detail), 1);
    return list;
}

void ReportsPage::createActions(FilterBar &bar)
{
    const auto create = [this](const QString &iconName, const QString &text, const QString &permission, auto slot) {
        return needsPermission(changesCluster(addAction(icon(iconName), text, this, slot)), permission);
    };
    m_new = create(u"plus"_s, tr("New report…"), u"reports:create"_s, [this] { showForm().openNew(); });
    m_edit = create(u"pencil"_s, tr("Edit…"), u"reports:write"_s, [this] { showForm().open(selected().at(0)); });
    m_send = create(u"send"_s, tr("Send now…"), u"reports:send"_s, [this] { confirmSend(); });
    m_pause = create(u"pause"_s, tr("Pause"), u"reports:write"_s, [this] { setState(u"paused"_s, tr("Pause reports")); });
    m_resume = create(u"play"_s, tr("Resume"), u"reports:write"_s, [this] { setState(u"scheduled"_s, tr("Resume reports")); });
    m_delete = create(u"trash-2"_s, tr("Delete…"), u"reports:delete"_s, [this] { confirmDelete(); });
    addPageAction(primary(m_new));
    for (QAction *action : {m_edit, m_send, m_pause, m_resume, destructive(m_delete)})
        bar.add(action);
    m_view->setDefaultAction(m_edit);
}

void ReportsPage::refresh()
{
    m_client.fetch<ReportingStatus>({.path = reportsPath + u"/status"_s}, this, [this](const Result<ReportingStatus> &status) {
        if (!status)
            return setFailed(status.error());
        showStatus(*status);
        m_client.fetch<std::vector<Report>>({.path = reportsPath}, this, [this](const Result<std::vector<Report>> &reports) {
            if (!reports)
                return setFailed(reports.error());
            showReports(*reports);
            setReady();
        });
    });
}

void ReportsPage::refreshBadge()
{
    m_client.fetch<std::vector<Report>>({.path = reportsPath}, this, [this](const Result<std::vector<Report>> &reports) {
        if (reports)
            showBadge(*reports);
    });
}

void ReportsPage::showObject(const QString &id)
{
    m_pendingSelection = m_view->selectKey(id) ? QString() : id;
}

QStringList ReportsPage::unsavedChanges() const
{
    return isEditing() && m_form->isEdited() ? QStringList{tr("Changes to a report")} : QStringList();
}

void ReportsPage::showStatus(const ReportingStatus &status)
{
    m_isLicensed = status.isLicensed;
    if (!status.isLicensed)
        m_status->showMessage(State::Warning, tr("Reports need a valid licence."),
                              serverText(status.licenceMessage) + u' ' + tr("Schedules are kept and paused until a licence is installed."),
                              tr("Show licence"));
    else if (!status.problem.isEmpty())
        m_status->showMessage(State::Warning, tr("This node cannot send reports."), serverText(status.problem));
    else
        m_status->clear();
}

void ReportsPage::showReports(const std::vector<Report> &reports)
{
    m_reports = reports;
    std::vector<Row> rows;
    std::ranges::transform(reports, std::back_inserter(rows), reportRow);
    m_rows.setRows(rows);
    if (!m_pendingSelection.isEmpty())
        showObject(m_pendingSelection);
    showSelected();
    showBadge(reports);
}

void ReportsPage::showBadge(const std::vector<Report> &reports)
{
    const auto count = std::ranges::count_if(reports, needsAttention);
    Q_EMIT badgeChanged(count > 0 ? Badge{QString::number(count), State::Warning} : Badge());
}

std::vector<Report> ReportsPage::selected() const
{
    const QStringList keys = m_view->selectedKeys();
    std::vector<Report> reports;
    std::ranges::copy_if(m_reports, std::back_inserter(reports),
                         [&](const Report &each) { return keys.contains(QString::number(each.id)); });
    return reports;
}

void ReportsPage::showSelected()
{
    enableActions();
    const auto reports = selected();
    if (reports.size() != 1)
        return m_detail->clear();
    m_detail->setDetail(reports.front().name, reportFacts(reports.front()));
    loadHistory();
}

void ReportsPage::enableActions()
{
    const auto reports = isEditing() ? std::vector<Report>() : selected();
    m_new->setEnabled(m_isLicensed && !isEditing());
    m_edit->setEnabled(m_isLicensed && reports.size() == 1);
    m_send->setEnabled(m_isLicensed && reports.size() == 1);
    m_pause->setEnabled(!std::ranges::all_of(reports, isPaused));
    m_resume->setEnabled(std::ranges::any_of(reports, isPaused));
    m_delete->setEnabled(!reports.empty());
}

void ReportsPage::loadHistory()
{
    const QStringList keys = m_view->selectedKeys();
    m_client.fetch<ReportRunList>({.path = reportPath(selected().at(0)) + u"/history"_s}, this, [this, keys](const auto &history) {
        if (keys != m_view->selectedKeys())
            return;
        showOutcome(*m_runsView, history);
        if (!history)
            return;
        m_runs = history->runs;
        std::vector<Row> rows;
        std::ranges::transform(m_runs, std::back_inserter(rows), reportRunRow);
        m_runRows.setRows(rows);
        showRun();
    });
}

/// Shows the selected run, or the newest if none is selected.
void ReportsPage::showRun()
{
    const QStringList keys = m_runsView->selectedKeys();
    const auto run = std::ranges::find_if(m_runs, [&](const ReportRun &each) { return keys.isEmpty() || keys.contains(each.id); });
    m_runFacts->setFacts(run == m_runs.end() ? std::vector<Fact>() : reportRunFacts(*run));
}

bool ReportsPage::isEditing() const
{
    return m_form && !m_form->isHidden();
}

ReportForm &ReportsPage::showForm()
{
    if (!m_form) {
        m_form = new ReportForm(m_client, m_jobs, this);
        body().addWidget(m_form, 1);
        connect(m_form, &ReportForm::cancelled, this, [this] {
            if (confirmDiscard(*this, unsavedChanges()))
                closeForm();
        });
        connect(m_form, &ReportForm::saved, this, [this](qint64 id) {
            closeForm();
            showObject(QString::number(id));
            refresh();
        });
    }
    m_prompt->clear();
    m_list->hide();
    m_form->show();
    enableActions();
    return *m_form;
}

void ReportsPage::closeForm()
{
    m_form->hide();
    m_list->show();
    m_view->setFocus();
    enableActions();
}

void ReportsPage::confirmSend()
{
    const Report report = selected().at(0);
    const ApiCall call = ApiCall::submit("POST", reportsPath + u"/email"_s, jsonOf(ReportSending{report.id, {}, true}));
    m_confirmed = [this, request = WriteRequest{report.name, call}] { run(tr("Queue a report"), {request}); };
    m_prompt->confirm(tr("Send %1 now?").arg(report.name), tr("The report goes to %1.").arg(report.recipients), tr("Send now"));
}

void ReportsPage::confirmDelete()
{
    std::vector<WriteRequest> requests;
    QStringList names;
    for (const Report &report : selected()) {
        names.append(report.name);
        requests.push_back({.subject = report.name,
                            .call = ApiCall::submit("DELETE", reportPath(report)),
                            .idempotency = WriteRequest::Idempotency::NotFoundOnRepeat});
    }
    m_confirmed = [this, requests] { run(tr("Delete reports"), requests); };
    m_prompt->confirmDestructive(tr("Delete %1?").arg(names.join(u", "_s)), tr("The schedule and its history are deleted permanently."),
                                 tr("Delete"), names.size() == 1 ? names.front() : QString::number(names.size()));
}

void ReportsPage::setState(const QString &state, const QString &title)
{
    std::vector<WriteRequest> requests;
    for (const Report &report : selected()) {
        requests.push_back({.subject = report.name,
                            .call = ApiCall::submit("PATCH", reportPath(report), jsonOf(ReportStateChange{state})),
                            .idempotency = WriteRequest::Idempotency::Idempotent});
    }
    run(title, requests);
}

void ReportsPage::run(const QString &title, std::vector<WriteRequest> requests)
{
    m_prompt->clear();
    runBatch(m_client, m_jobs, this, title, std::move(requests), [this](const BatchResults &results) {
        const auto failed = std::ranges::find_if(results, [](const Result<void> &result) { return !result; });
        if (failed != results.end())
            m_prompt->showMessage(State::Warning, {}, failed->error().detail);
        refresh();
    });
}

} // namespace mdash::console

#include "moc_reportspage.cpp"
