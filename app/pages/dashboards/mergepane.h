#pragma once

#include "client/requestscope.h"
#include "pages/dashboards/dashboarddraft.h"
#include "pages/dashboards/dashboardmerge.h"

#include <QWidget>

class QPushButton;

namespace mdash::console {

class DiffView;

/// Merges a draft with a newer stored version. The pane is shown only when the user has to resolve conflicts.
class MergePane final : public QWidget
{
    Q_OBJECT

public:
    explicit MergePane(QWidget *parent);

    void begin(DashboardDraft &draft);
    void end();
    [[nodiscard]] bool hasConflicts() const { return !m_conflicts.empty(); }

Q_SIGNALS:
    void conflictsChanged();
    void failed(const QString &message);

private:
    void merge(bool isSettled);
    void choose(bool isTheirs);
    void showConflicts();

    DiffView *m_diff;
    QPushButton *m_finish;
    QPointer<DashboardDraft> m_draft;
    QString m_mine;
    StoredDashboard m_theirs;
    std::vector<MergeConflict> m_conflicts;
    QSet<QString> m_settled, m_yielded; // keys
    RequestScope m_requests;
};

} // namespace mdash::console
