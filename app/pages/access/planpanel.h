#pragma once

#include "pages/access/changeplan.h"

#include <QWidget>

class QProgressBar;

namespace mdash::console {

class Banner;
class RowsView;

/// Panel below a page's list. Shows the result of the last action, the pending changes, and a table of pending and failed changes. Hidden
/// while there is nothing to show.
class PlanPanel final : public QWidget
{
    Q_OBJECT

public:
    /// The actions are added to @p page. Confirmations are shown in @p prompt.
    PlanPanel(ChangePlan &plan, QWidget &page, Banner &prompt);

private:
    QWidget *addLine(Banner *banner, std::initializer_list<QAction *> actions);
    void follow();
    void showResult(const ChangePlan::Counts &counts);
    void showConfirmation();

    ChangePlan &m_plan;
    Banner &m_prompt;
    RowsView *m_view;
    Banner *m_result, *m_pending;
    QProgressBar *m_progress;
    QWidget *m_resultLine = nullptr, *m_pendingLine = nullptr;
    std::optional<ChangePlan::Confirmation> m_requested;
    QAction *m_apply, *m_retry, *m_undo, *m_stop, *m_drop, *m_discard, *m_close;
};

} // namespace mdash::console
