#pragma once

#include "pages/dashboards/dashboarddraft.h"
#include "pages/dashboards/dashboardmerge.h"

#include <QWidget>

class QPushButton;

namespace mdash::console {

class DifferenceView;

/// Merges a draft with the version that overtook it. It is shown only to ask who wins where both changed the same.
class MergePane final : public QWidget
{
    Q_OBJECT

public:
    explicit MergePane(QWidget *parent);

    void begin(DashboardDraft &draft);
    void end();
    [[nodiscard]] bool isAsking() const { return !m_conflicts.empty(); }

Q_SIGNALS:
    void askingChanged();
    void failed(const QString &sentence);

private:
    void merge(bool isSettled);
    void choose(bool isTheirs);
    void showConflicts();

    DifferenceView *m_difference;
    QPushButton *m_finish;
    QPointer<DashboardDraft> m_draft;
    QString m_mine;
    StoredDashboard m_theirs;
    std::vector<MergeConflict> m_conflicts;
    QSet<QString> m_settled, m_yielded; // keys
    int m_question = 0; // the newest; results of older ones are dropped
};

} // namespace mdash::console
