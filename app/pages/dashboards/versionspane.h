#pragma once

#include "api/contentdetails.h"
#include "models/dashboardsave.h"
#include "models/jobs.h"

#include <QWidget>

class QLabel;
class QAction;

namespace mdash::console {

class Banner;
class DiffView;
class RowsView;

/// The version history of a dashboard, with diffs and restore.
class VersionsPane final : public QWidget
{
    Q_OBJECT

public:
    VersionsPane(ClusterClient &client, Jobs &jobs, QWidget *parent);

    void open(const QString &uid);
    /// Reloads the list unless @p stored is already its newest version.
    void follow(const StoredDashboard &stored);

Q_SIGNALS:
    void restored();

private:
    void showVersions(const std::vector<DashboardRevision> &versions);
    /// Ascending.
    [[nodiscard]] QList<int> selectedVersions() const;
    void onSelection();
    void compare(int before, int after);
    void restore();

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_versions;
    RowsView *m_view;
    QLabel *m_compared;
    QAction *m_restore;
    Banner *m_prompt;
    DiffView *m_diff;
    QString m_uid, m_title;
    int m_newest = 0;
    int m_comparison = 0; // id of the latest comparison; older responses are ignored
};

} // namespace mdash::console
