#pragma once

#include "pages/access/changeplan.h"

#include <QWidget>

class QLabel;

namespace mdash::console {

class Banner;
class RowActs;
class RowsView;

/// Shows a plan while it has rows, with the acts that are possible on it. Asks before a plan destroys something.
class PlanPanel final : public QWidget
{
    Q_OBJECT

public:
    /// @p page gets the actions.
    PlanPanel(ChangePlan &plan, QWidget &page);

private:
    void follow();
    void applyOrAsk();
    void dropQuestion();

    ChangePlan &m_plan;
    RowsView *m_view;
    RowActs *m_acts;
    QLabel *m_summary;
    Banner *m_question;
    QList<int> m_asked; // the rows that it is about
    QAction *m_apply, *m_retry, *m_undo, *m_stop, *m_drop, *m_discard;
};

} // namespace mdash::console
