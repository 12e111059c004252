#include "widgets/actionbar.h"

#include "widgets/rowsview.h"

#include <QAction>
#include <QEvent>
#include <QMenu>
#include <QToolButton>

namespace mdash::console {
namespace {

constexpr int buttonGap = 6;

int widthOfButtons(const QList<QToolButton *> &buttons)
{
    int width = 0;
    for (const QToolButton *button : buttons)
        width += button->sizeHint().width() + buttonGap;
    return std::max(0, width - buttonGap);
}

} // namespace

ActionBar::ActionBar(QWidget *parent) : QWidget(parent), m_more(new QToolButton(this)), m_overflow(new QMenu(this))
{
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    m_overflow->setToolTipsVisible(true);
    m_more->setText(tr("More"));
    m_more->setMenu(m_overflow);
    m_more->setPopupMode(QToolButton::InstantPopup);
    m_more->hide();
}

void ActionBar::add(QAction *action)
{
    auto *button = new QToolButton(this);
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    if (action->menu())
        button->setPopupMode(QToolButton::InstantPopup);
    setTabOrder(m_buttons.isEmpty() ? m_more : m_buttons.last(), button);
    setTabOrder(button, m_more);
    m_buttons.append(button);
    const auto rearrange = [this] {
        updateGeometry();
        arrange();
    };
    connect(action, &QAction::visibleChanged, this, rearrange);
    rearrange();
}

void ActionBar::showOnlyWithSelection(const RowsView &view)
{
    QSizePolicy policy = sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    setSizePolicy(policy);
    connect(&view, &RowsView::selectionMoved, this, [this, &view] { setVisible(view.selectionModel()->hasSelection()); });
    hide();
}

QList<QAction *> ActionBar::offered() const
{
    QList<QAction *> actions;
    for (const QToolButton *button : wantedButtons())
        actions.append(button->defaultAction());
    return actions;
}

QList<QToolButton *> ActionBar::wantedButtons() const
{
    QList<QToolButton *> wanted = m_buttons;
    wanted.removeIf([](const QToolButton *button) { return !button->defaultAction() || !button->defaultAction()->isVisible(); });
    return wanted;
}

QSize ActionBar::sizeHint() const
{
    return {widthOfButtons(wantedButtons()), m_buttons.isEmpty() ? 0 : m_more->sizeHint().height()};
}

QSize ActionBar::minimumSizeHint() const
{
    return sizeHint().boundedTo(m_more->sizeHint());
}

void ActionBar::arrange()
{
    QList<QToolButton *> shown = wantedButtons();
    QList<QAction *> moved;
    if (widthOfButtons(shown) > width()) {
        while (!shown.isEmpty() && widthOfButtons(shown) + buttonGap + m_more->sizeHint().width() > width())
            moved.prepend(shown.takeLast()->defaultAction());
        shown.append(m_more);
    }
    if (moved != m_overflow->actions()) {
        m_overflow->clear();
        m_overflow->addActions(moved);
    }
    int left = width() - widthOfButtons(shown);
    for (QToolButton *button : std::as_const(shown)) {
        button->setGeometry(left, 0, button->sizeHint().width(), height());
        left += button->width() + buttonGap;
    }
    for (QToolButton *button : m_buttons + QList{m_more})
        button->setVisible(shown.contains(button));
}

bool ActionBar::event(QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest) // a button's text has changed
        updateGeometry();
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize || event->type() == QEvent::Show)
        arrange();
    return QWidget::event(event);
}

} // namespace mdash::console

#include "moc_actionbar.cpp"
