#include "pages/access/taskview.h"

#include "widgets/actionbar.h"
#include "widgets/card.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QKeyEvent>

namespace mdash::console {

TaskView::TaskView(QWidget *parent)
    : QWidget(parent), m_body(new QVBoxLayout(this)), m_title(new Heading({}, this, Heading::Level::Detail)), m_buttons(new ActionBar(this))
{
    m_title->setTextFormat(Qt::PlainText);
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto *top = new QHBoxLayout;
    top->addWidget(m_title, 1);
    top->addWidget(m_buttons);
    m_body->setContentsMargins({});
    m_body->addLayout(top);
    hide();
}

void TaskView::present(const QString &title)
{
    m_title->setText(title);
    setAccessibleName(title);
    findChild<FilterBar *>()->setText({});
    Q_EMIT opened();
    findChild<RowsView *>()->setFocus(); // a focus proxy would make Tab skip the controls before the table
}

QAction *TaskView::addButton(const QString &iconName, const QString &text, const std::function<void()> &run)
{
    QAction *action = addAction(icon(iconName), text, this, run);
    m_buttons->add(action);
    return action;
}

void TaskView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Cancel))
        Q_EMIT closed();
    else
        QWidget::keyPressEvent(event);
}

} // namespace mdash::console

#include "moc_taskview.cpp"
