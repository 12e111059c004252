#include "widgets/filterbar.h"

#include "widgets/actionbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>

namespace mdash::console {

FilterBar::FilterBar(RowsView &view, const QString &hint, QWidget *parent)
    : QWidget(parent), m_view(view), m_field(new QLineEdit(this)), m_count(new QLabel(this)), m_actions(new ActionBar(this))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    m_field->setPlaceholderText(hint);
    m_field->setAccessibleName(tr("Filter"));
    m_field->setClearButtonEnabled(true);
    m_field->addAction(icon(QStringLiteral("search")), QLineEdit::LeadingPosition);
    m_field->installEventFilter(this);
    view.enterFrom(*m_field);
    layout->addWidget(m_field, 1);
    layout->addWidget(m_count);
    layout->addWidget(m_actions, 0, Qt::AlignRight);
    layout->setSpacing(10);
    m_field->setMinimumWidth(180);
    m_count->setForegroundRole(QPalette::PlaceholderText);
    auto *focus = new QAction(tr("Filter the list"), this);
    focus->setShortcut(QKeySequence::Find);
    focus->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    connect(focus, &QAction::triggered, m_field, [this] { m_field->setFocus(Qt::ShortcutFocusReason); });
    (parent ? parent : this)->addAction(focus);
    connect(m_field, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_view.rows().setFilter(text);
        count();
    });
    for (const auto changed : {&QAbstractItemModel::rowsInserted, &QAbstractItemModel::rowsRemoved}) {
        connect(&view.rows(), changed, this, &FilterBar::count);
        // the source removes a row after the proxy, and also has filtered-out rows
        connect(view.rows().sourceModel(), changed, this, &FilterBar::count);
    }
}

void FilterBar::add(QAction *action)
{
    m_actions->add(action);
    m_view.addRowAction(action);
}

void FilterBar::hideFieldUpTo(int rows)
{
    m_rowsWithoutField = rows;
    count();
}

QString FilterBar::text() const
{
    return m_field->text();
}

void FilterBar::setText(const QString &text)
{
    if (text != m_field->text())
        m_field->setText(text);
}

void FilterBar::count()
{
    const int all = m_view.rows().sourceModel()->rowCount(), shown = m_view.rows().matching();
    m_field->setVisible(all > m_rowsWithoutField || !text().isEmpty());
    m_count->setVisible(!m_field->isHidden() && !m_view.rootIsDecorated()); // for a tree, only top-level rows would be counted
    m_count->setText(shown == all ? QString::number(all) : tr("%1 of %2").arg(shown).arg(all));
    if (all == 0) // the table says whether it is empty, loading or forbidden
        m_count->clear();
}

bool FilterBar::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == parent() && event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent *>(event)->matches(QKeySequence::Find)) {
        m_field->setFocus(Qt::ShortcutFocusReason);
        event->accept();
        return true;
    }
    if (watched == m_field && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent *>(event)->key();
        if (key == Qt::Key_Escape && !m_field->text().isEmpty()) {
            m_field->clear();
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

} // namespace mdash::console

#include "moc_filterbar.cpp"
