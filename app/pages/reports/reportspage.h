#pragma once

#include "api/reports.h"
#include "models/writerequests.h"
#include "widgets/page.h"

namespace mdash::console {

class DetailPane;
class FactList;
class FilterBar;
class ReportForm;
class RowsView;

/// The scheduled reports of the organisation, with the history of the selected one.
class ReportsPage final : public Page
{
    Q_OBJECT

public:
    ReportsPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void refreshBadge() override;
    void showObject(const QString &id) override;
    [[nodiscard]] QStringList unsavedChanges() const override;

private:
    [[nodiscard]] QWidget *createList();
    void createActions(FilterBar &bar);
    void showStatus(const ReportingStatus &status);
    void showReports(const std::vector<Report> &reports);
    void showBadge(const std::vector<Report> &reports);
    void showSelected();
    void enableActions();
    void loadHistory();
    void showRun();
    [[nodiscard]] std::vector<Report> selected() const;

    [[nodiscard]] bool isEditing() const;
    [[nodiscard]] ReportForm &showForm();
    void closeForm();
    void confirmSend();
    void confirmDelete();
    void setState(const QString &state, const QString &title);
    void run(const QString &title, std::vector<WriteRequest> requests);

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_rows, m_runRows;
    std::vector<Report> m_reports;
    std::vector<ReportRun> m_runs;
    bool m_isLicensed = false;
    QString m_pendingSelection; // id of a report to select once it is listed
    std::function<void()> m_confirmed; // runs when the user confirms m_prompt
    Banner *m_status, *m_prompt;
    QWidget *m_list = nullptr;
    RowsView *m_view = nullptr, *m_runsView = nullptr;
    DetailPane *m_detail = nullptr;
    FactList *m_runFacts = nullptr;
    ReportForm *m_form = nullptr; // created on first use
    QAction *m_new = nullptr, *m_edit = nullptr, *m_send = nullptr, *m_pause = nullptr, *m_resume = nullptr, *m_delete = nullptr;
};

} // namespace mdash::console
