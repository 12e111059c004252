#pragma once

#include "models/dashboardsave.h"
#include "models/jobs.h"

#include <QWidget>

class QLabel;
class QTabWidget;

namespace mdash::console {

class DashboardPreview;
class EditorPane;
class GrantsPane;
class ProblemsPane;
class UsagePane;
class VersionsPane;

/// Tabs for one dashboard: preview, JSON, versions, permissions, usage and problems. Only the visible tab sends requests.
class DashboardDetail final : public QWidget
{
    Q_OBJECT

public:
    DashboardDetail(ClusterClient &client, Jobs &jobs, const QString &draftsFolder, QWidget *parent);

    /// An empty uid clears the view.
    void open(const ContentHit &dashboard);
    void refresh();
    [[nodiscard]] const QString &uid() const { return m_uid; }
    [[nodiscard]] EditorPane &editor() { return *m_editor; }
    void showJson();

Q_SIGNALS:
    /// Emitted when the dashboard or an error is shown.
    void ready();
    void saved();
    void pageRequested(const QString &id, const QString &object);

private:
    void apply(const Result<StoredDashboard> &stored);
    void feedTab();
    void createTabs();

    ClusterClient &m_client;
    QLabel *m_title, *m_facts;
    QTabWidget *m_tabs;
    DashboardPreview *m_preview;
    EditorPane *m_editor;
    VersionsPane *m_versions;
    GrantsPane *m_grants;
    UsagePane *m_usage;
    ProblemsPane *m_problems;
    QString m_uid;
    std::optional<StoredDashboard> m_stored;
};

} // namespace mdash::console
