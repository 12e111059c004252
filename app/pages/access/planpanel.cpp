#include "pages/access/planpanel.h"

#include "widgets/actionbar.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/icons.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QProgressBar>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

PlanPanel::PlanPanel(ChangePlan &plan, QWidget &page, Banner &prompt)
    : QWidget(&page), m_plan(plan), m_prompt(prompt), m_view(new RowsView(plan.rows(), this)), m_result(new Banner(this)),
      m_pending(new Banner(this)), m_progress(new QProgressBar(this)),
      m_apply(primary(changesCluster(page.addAction(icon(u"check"_s), tr("Apply changes"), &plan, &ChangePlan::apply)))),
      m_retry(changesCluster(page.addAction(icon(u"refresh-cw"_s), tr("Retry"), &plan, &ChangePlan::retry))),
      m_undo(changesCluster(page.addAction(icon(u"undo-2"_s), tr("Undo"), &plan, &ChangePlan::undo))),
      m_stop(page.addAction(icon(u"circle-x"_s), tr("Stop"), &plan, &ChangePlan::cancel)),
      m_drop(page.addAction(icon(u"x"_s), tr("Remove selected"), this, [this] { m_plan.remove(m_view->selectedKeys()); })),
      m_discard(page.addAction(icon(u"trash-2"_s), tr("Discard changes"), &plan, &ChangePlan::discard)),
      m_close(page.addAction(icon(u"x"_s), tr("Dismiss"), &plan, &ChangePlan::dismiss))
{
    m_apply->setShortcut(Qt::CTRL | Qt::Key_Return);
    m_undo->setShortcut(QKeySequence::Undo);
    m_view->setAccessibleName(tr("Changes that are not applied"));
    m_view->setWideColumn(2);
    m_view->setFixedHeight(fontMetrics().height() * 9);
    m_view->addRowAction(m_drop);
    detachFreshness(*this);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    m_resultLine = addLine(m_result, {m_undo, m_retry, m_stop, m_close});
    m_progress->setAccessibleName(tr("Progress"));
    m_result->layout()->addWidget(m_progress);
    m_pendingLine = addLine(m_pending, {m_drop, m_discard, m_apply});
    layout->addWidget(m_view);
    connect(&prompt, &Banner::actionTriggered, &plan, &ChangePlan::confirm);
    connect(&prompt, &Banner::cancelled, &plan, &ChangePlan::decline);
    connect(&plan, &ChangePlan::changed, this, &PlanPanel::follow);
    connect(m_view, &RowsView::selectionMoved, this, &PlanPanel::follow);
    follow();
}

QWidget *PlanPanel::addLine(Banner *banner, std::initializer_list<QAction *> actions)
{
    auto *line = new QWidget(this);
    auto *buttons = new ActionBar(line);
    for (QAction *action : actions)
        buttons->add(action);
    auto *row = new QHBoxLayout(line);
    row->setContentsMargins({});
    row->addWidget(banner, 1);
    row->addWidget(buttons);
    layout()->addWidget(line);
    return line;
}

void PlanPanel::showConfirmation()
{
    const std::optional<ChangePlan::Confirmation> prompt = m_plan.prompt();
    if (std::exchange(m_requested, prompt) == prompt)
        return;
    if (!prompt)
        return m_prompt.clear();
    if (prompt->name.isEmpty())
        m_prompt.confirm(prompt->title, prompt->impact, prompt->actionText);
    else
        m_prompt.confirmDestructive(prompt->title, prompt->impact, prompt->actionText, prompt->name);
}

void PlanPanel::showResult(const ChangePlan::Counts &counts)
{
    constexpr qsizetype maxWarnings = 3;
    const int all = counts.underWay + counts.done + counts.failed + counts.cancelled;
    const AccessChange only = m_plan.lastChange();
    const QString applied = counts.done > 1    ? tr("%L1 changes were applied.").arg(counts.done)
                            : counts.done == 1 ? tr("One change was applied.")
                                               : tr("Nothing was changed.");
    m_progress->setRange(0, all);
    m_progress->setValue(all - counts.underWay);
    m_progress->setVisible(counts.underWay > 0 && all > 1);
    if (counts.underWay > 0)
        m_result->showMessage(State::Info, tr("Applying…"),
                              all == 1 ? only.title() : tr("%L1 of %L2 changes are done.").arg(all - counts.underWay).arg(all));
    else if (counts.failed > 0)
        m_result->showMessage(State::Down, counts.failed > 1 ? tr("%L1 changes failed.").arg(counts.failed) : tr("One change failed."),
                              counts.done > 0 ? applied : QString());
    else if (counts.cancelled > 0)
        m_result->showMessage(State::Skipped, tr("Cancelled."), applied);
    else if (const QStringList warnings = m_plan.warnings(); !warnings.isEmpty())
        m_result->showMessage(State::Warning, applied,
                              warnings.mid(0, maxWarnings).join(u'\n') + (warnings.size() > maxWarnings ? u"\n…"_s : QString()));
    else
        m_result->showMessage(State::Ok, {}, all > 1 ? applied : tr("Your change to %1 was applied.").arg(only.about));
}

void PlanPanel::follow()
{
    const ChangePlan::Counts counts = m_plan.counts();
    const bool isIdle = counts.underWay == 0, hasResult = counts.underWay + counts.done + counts.failed + counts.cancelled > 0;
    showConfirmation();
    if (hasResult)
        showResult(counts);
    if (counts.planned > 0)
        m_pending->showMessage(State::Warning, tr("Pending changes: %1.").arg(counts.planned),
                               tr("They take effect only when you apply them."));
    for (QAction *action : {m_apply, m_discard, m_drop})
        action->setVisible(counts.planned > 0);
    m_drop->setEnabled(m_view->selectionModel()->hasSelection());
    m_retry->setVisible(isIdle && counts.failed > 0);
    m_undo->setVisible(isIdle && counts.undoable > 0);
    m_stop->setVisible(!isIdle);
    m_close->setVisible(isIdle && hasResult);
    const bool hasTable = counts.planned + counts.failed > 0;
    m_resultLine->setVisible(hasResult);
    m_pendingLine->setVisible(counts.planned > 0);
    m_view->setVisible(hasTable);
    setVisible(hasResult || hasTable);
}

} // namespace mdash::console

#include "moc_planpanel.cpp"
