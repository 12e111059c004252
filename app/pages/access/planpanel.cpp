#include "pages/access/planpanel.h"

#include "pages/access/rowacts.h"
#include "widgets/banner.h"
#include "widgets/icons.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QLabel>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

PlanPanel::PlanPanel(ChangePlan &plan, QWidget &page)
    : QWidget(&page), m_plan(plan), m_view(new RowsView(plan.rows(), this)), m_acts(new RowActs(*m_view, page)),
      m_summary(new QLabel(this)), m_question(new Banner(this)),
      m_apply(changesCluster(page.addAction(icon(u"check"_s), tr("Apply the plan"), this, &PlanPanel::applyOrAsk))),
      m_retry(changesCluster(page.addAction(icon(u"refresh-cw"_s), tr("Retry what failed"), &plan, &ChangePlan::retry))),
      m_undo(changesCluster(page.addAction(icon(u"undo-2"_s), tr("Undo"), &plan, &ChangePlan::undo))),
      m_stop(page.addAction(icon(u"pause"_s), tr("Stop the plan"), &plan, &ChangePlan::stop)),
      m_drop(page.addAction(icon(u"circle-x"_s), tr("Leave out"), this, [this] { m_plan.discard(m_view->selectedKeys()); })),
      m_discard(page.addAction(icon(u"x"_s), tr("Discard the plan"), this, [this] { m_plan.discard(); }))
{
    m_apply->setShortcut(Qt::CTRL | Qt::Key_Return);
    m_undo->setShortcut(QKeySequence::Undo);
    m_view->setAccessibleName(tr("Plan"));
    m_view->setWideColumn(2);
    m_view->setWordWrap(true);
    for (QAction *action : {m_apply, m_retry, m_undo, m_stop, m_drop, m_discard})
        m_acts->place(action);
    QFont strong = m_summary->font();
    strong.setWeight(QFont::DemiBold);
    m_summary->setFont(strong);
    m_summary->setMargin(4);
    m_summary->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(2);
    layout->addWidget(m_summary);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_question);
    layout->addWidget(m_acts);
    m_question->addAction(tr("Cancel"), QKeySequence::Cancel, this, &PlanPanel::dropQuestion)
        ->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    connect(m_question, &Banner::acted, this, [this] {
        dropQuestion();
        m_plan.apply();
    });
    connect(&plan, &ChangePlan::changed, this, &PlanPanel::follow);
    connect(m_view, &RowsView::selectionMoved, this, &PlanPanel::follow);
    follow();
}

void PlanPanel::applyOrAsk()
{
    const ChangePlan::Losses losses = m_plan.losses();
    m_asked = losses.numbers;
    if (m_asked.isEmpty())
        return m_plan.apply();
    m_question->askToDestroy(tr("Delete for good?"), losses.impact, tr("Delete and apply"), losses.name);
    if (auto *button = m_question->findChild<QPushButton *>(); button && button->isEnabled())
        button->setFocus();
}

void PlanPanel::dropQuestion()
{
    if (m_question->isAncestorOf(window()->focusWidget()))
        m_view->setFocus();
    m_asked.clear();
    m_question->clear();
}

void PlanPanel::follow()
{
    if (!m_asked.isEmpty() && m_asked != m_plan.losses().numbers)
        dropQuestion();
    const ChangePlan::Counts counts = m_plan.counts();
    const int open = counts.planned + counts.underWay;
    const bool isIdle = counts.underWay == 0, hasRows = open + counts.done + counts.failed > 0;
    m_summary->setText(tr("Plan: %1 to do, %2 done, %3 failed").arg(open).arg(counts.done).arg(counts.failed));
    m_apply->setVisible(isIdle && counts.planned > 0);
    m_apply->setEnabled(counts.unexamined == 0);
    m_retry->setVisible(isIdle && counts.failed > 0);
    m_undo->setVisible(isIdle && counts.undoable > 0);
    m_stop->setVisible(!isIdle);
    m_drop->setVisible(counts.planned + counts.failed > 0);
    m_drop->setEnabled(m_view->selectionModel()->hasSelection());
    m_discard->setVisible(isIdle && hasRows);
    m_discard->setText(open + counts.failed > 0 ? tr("Discard the plan") : tr("Close the plan"));
    setVisible(hasRows);
    if (QLayout *buttons = m_acts->layout())
        buttons->activate(); // else they follow the summary a moment later
}

} // namespace mdash::console

#include "moc_planpanel.cpp"
