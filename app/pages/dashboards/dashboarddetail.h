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

/// One dashboard: preview, JSON, versions, permissions, usage and problems. Only the tab that is seen asks.
class DashboardDetail final : public QWidget
{
    Q_OBJECT

public:
    DashboardDetail(ClusterClient &client, Jobs &jobs, const QString &draftsFolder, QWidget *parent);

    /// One without a uid: none.
    void open(const ContentHit &dashboard);
    void refresh();
    [[nodiscard]] const QString &uid() const { return m_uid; }
    [[nodiscard]] EditorPane &editor() { return *m_editor; }
    void showJson();

Q_SIGNALS:
    /// It shows the dashboard, or why not.
    void ready();
    void saved();
    void pageWanted(const QString &id, const QString &object);

private:
    void take(const Result<StoredDashboard> &stored);
    void feedTab();
    void makeTabs();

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
