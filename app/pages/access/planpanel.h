#pragma once

#include "pages/access/changeplan.h"

#include <QWidget>

class QLabel;

namespace mdash::console {

class RowActs;
class RowsView;

/// Shows a plan while it has rows, with the acts that are possible on it.
class PlanPanel final : public QWidget
{
    Q_OBJECT

public:
    /// @p page gets the actions.
    PlanPanel(ChangePlan &plan, QWidget &page);

private:
    void follow();

    ChangePlan &m_plan;
    RowsView *m_view;
    RowActs *m_acts;
    QLabel *m_summary;
    QAction *m_apply, *m_retry, *m_undo, *m_stop, *m_drop, *m_discard;
};

} // namespace mdash::console
