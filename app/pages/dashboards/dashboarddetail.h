#pragma once

#include "models/dashboardsave.h"
#include "models/jobs.h"

#include <QWidget>

class QLabel;
class QTabWidget;

namespace mdash::console {

class DashboardPreview;
class EditorPane;
class RowsView;
class VersionsPane;

/// One dashboard: preview, JSON, versions and permissions. Only the tab that is seen asks.
class DashboardDetail final : public QWidget
{
    Q_OBJECT

public:
    DashboardDetail(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// One without a uid: none.
    void open(const ContentHit &dashboard);
    void refresh();
    [[nodiscard]] const QString &uid() const { return m_uid; }
    /// The dashboards that have a draft.
    [[nodiscard]] std::vector<ContentHit> drafted() const;

Q_SIGNALS:
    /// It shows the dashboard, or why not.
    void ready();
    void draftsChanged();
    void saved();

private:
    void take(const Result<StoredDashboard> &stored);
    void feedTab();
    void askForGrants();

    ClusterClient &m_client;
    QLabel *m_title, *m_facts;
    QTabWidget *m_tabs;
    DashboardPreview *m_preview;
    EditorPane *m_editor;
    VersionsPane *m_versions;
    KeyedModel m_grants;
    RowsView *m_grantsView;
    QString m_uid;
    std::optional<StoredDashboard> m_stored;
};

} // namespace mdash::console
