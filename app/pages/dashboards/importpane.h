#pragma once

#include "client/requestscope.h"
#include "models/dashboardimport.h"

#include <QWidget>

class QComboBox;
class QFormLayout;
class QPushButton;

namespace mdash::console {

class Banner;
class RowsView;

/// Previews the import of dashboard files and runs it on confirmation.
class ImportPane final : public QWidget
{
    Q_OBJECT

public:
    ImportPane(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Starts a preview of importing the files and directories in @p paths into @p folderUid, or else into the last chosen folder.
    void open(const QStringList &paths, const std::optional<QString> &folderUid);
    /// @p hits is all current folders and dashboards.
    void follow(const std::vector<ContentHit> &hits);

Q_SIGNALS:
    void imported();
    void closed();

private:
    void apply(ImportFiles found, const std::vector<DataSourceReport> &sources);
    void addInput(const DashboardInput &input, const std::vector<DataSourceReport> &sources);
    void addExportChoices(const std::vector<DataSourceReport> &sources);
    void addField(const QString &name, QWidget *field);
    void plan();
    void previewExport();
    void showPlan();
    void run();
    void report(const BatchResults &results);
    void showSteps();
    void setChoosing(bool isChoosing);
    void forget();

    ClusterClient &m_client;
    Jobs &m_jobs;
    Banner *m_summary;
    QWidget *m_choices;
    QFormLayout *m_form;
    QComboBox *m_folder, *m_onConflict;
    KeyedModel m_rows;
    RowsView *m_view;
    QPushButton *m_close, *m_run;
    std::vector<ContentHit> m_hits;
    ImportFiles m_found;
    ImportChoices m_chosen;
    std::vector<ImportStep> m_steps; // one per file, followed by the folders and library panels of an export
    std::map<std::size_t, Result<void>> m_outcomes; // by step
    QString m_sourcesProblem; // error from listing the data sources
    bool m_isChoosing = false, m_isRunning = false;
    RequestScope m_requests;
};

} // namespace mdash::console
