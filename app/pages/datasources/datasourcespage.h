#pragma once

#include "models/jobs.h"
#include "models/sourcekinds.h"
#include "pages/datasources/sourcerows.h"
#include "widgets/page.h"

class QTabWidget;

namespace mdash::console {

class DetailPane;
class FilterBar;
class QueryBox;
class RowsView;
class SourceForm;

/// Lists data sources with their connectivity per node, their usage and a test query. Adds, edits and deletes them.
class DataSourcesPage final : public Page
{
    Q_OBJECT

public:
    DataSourcesPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void refreshBadge() override;
    [[nodiscard]] QStringList unsavedChanges() const override;
    /// @p object is the uid of a data source.
    void showObject(const QString &object) override;

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void createActions(FilterBar &bar);
    void createTabs();
    void apply(const std::vector<ListedSource> &sources);
    void showSources();
    void showSelected();
    void edit(const QString &uid);
    void test(const QString &uid);
    void confirmDelete();
    void showImpact(const ListedSource &source, const Result<SourceUsage> &usage);
    void deleteSelected();
    /// The result has an empty uid if nothing is selected.
    [[nodiscard]] ListedSource selected() const;

    ClusterClient &m_client;
    Jobs &m_jobs;
    SourceKinds m_kinds;
    SourceReportCache<SourceHealthReport> m_health;
    SourceReportCache<SourceUsage> m_usage;
    KeyedModel m_rows, m_usageRows;
    Banner *m_prompt;
    RowsView *m_view;
    QTabWidget *m_tabs;
    DetailPane *m_detail;
    FactList *m_connectivity;
    RowsView *m_usageView;
    QueryBox *m_query;
    SourceForm *m_form;
    QAction *m_edit = nullptr, *m_test = nullptr, *m_delete = nullptr;
    std::vector<ListedSource> m_sources;
    QString m_pendingSelection; // requested by showObject(); kept until it is listed
    ListedSource m_toDelete;
    bool m_isImpactShown = false;
};

} // namespace mdash::console
