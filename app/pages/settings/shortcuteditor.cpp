#include "pages/settings/shortcuteditor.h"

#include "shell/commands.h"
#include "widgets/banner.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

ShortcutEditor::ShortcutEditor(Preferences &preferences, QWidget *parent)
    : QWidget(parent), m_preferences(preferences),
      m_rows({{u"command"_s, tr("Command")}, {u"keys"_s, tr("Shortcut")}, {u"usual"_s, tr("Default")}}), m_view(new RowsView(m_rows, this)),
      m_banner(new Banner(this))
{
    m_view->setAccessibleName(tr("Shortcuts"));
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->setWideColumn(2);
    m_view->installEventFilter(this);
    auto *change = new QPushButton(icon(u"pencil"_s), tr("Change shortcut…"), this);
    auto *remove = new QPushButton(icon(u"x"_s), tr("Clear shortcut"), this);
    auto *reset = new QPushButton(icon(u"rotate-ccw"_s), tr("Reset all shortcuts"), this);
    auto *row = new QHBoxLayout;
    for (QPushButton *button : {change, remove, reset})
        row->addWidget(button);
    row->addStretch();
    auto *column = new QVBoxLayout(this);
    column->addLayout(row);
    column->addWidget(m_banner);
    column->addWidget(m_view, 1);
    connect(change, &QPushButton::clicked, this, &ShortcutEditor::record);
    connect(m_view, &RowsView::activated, this, &ShortcutEditor::record);
    connect(remove, &QPushButton::clicked, this, [this] { assign({}); });
    connect(reset, &QPushButton::clicked, &preferences, &Preferences::resetKeys);
    connect(&preferences, &Preferences::keysChanged, this, &ShortcutEditor::list);
    list();
    m_view->setCurrentIndex(m_view->rows().index(0, 0));
}

void ShortcutEditor::list()
{
    std::vector<Row> rows;
    for (const WindowCommand &command : windowCommands()) {
        rows.push_back({command.id,
                        {{bareTitle(command.title), static_cast<int>(rows.size())},
                         {m_preferences.keys(command.id).toString(QKeySequence::NativeText), {}},
                         {QKeySequence(command.keys).toString(QKeySequence::NativeText), {}}}});
    }
    m_rows.setRows(rows);
}

void ShortcutEditor::record()
{
    m_view->setFocus();
    m_isRecording = true;
    m_banner->showMessage(
        State::Info, {},
        tr("Press the new shortcut for \"%1\", or Esc to cancel.").arg(m_view->currentIndex().siblingAtColumn(0).data().toString()));
}

void ShortcutEditor::assign(const QKeySequence &keys)
{
    if (const auto set = m_preferences.setKeys(m_view->currentIndex().data(KeyedModel::KeyRole).toString(), keys); !set)
        m_banner->showMessage(State::Warning, {}, set.error().detail);
    else
        m_banner->clear();
}

bool ShortcutEditor::eventFilter(QObject *watched, QEvent *event)
{
    if (!m_isRecording)
        return QWidget::eventFilter(watched, event);
    if (event->type() == QEvent::ShortcutOverride) { // also captures keys that are already bound to a shortcut
        event->accept();
        return true;
    }
    const auto *press = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event) : nullptr;
    if (press &&
        QList<int>{Qt::Key_Control, Qt::Key_Shift, Qt::Key_Alt, Qt::Key_AltGr, Qt::Key_Meta, Qt::Key_unknown}.contains(press->key()))
        return true;
    if (!press && event->type() != QEvent::FocusOut)
        return false;
    m_isRecording = false;
    m_banner->clear();
    if (press && press->key() != Qt::Key_Escape) {
        const auto key = press->key() == Qt::Key_Backtab ? Qt::Key_Tab : static_cast<Qt::Key>(press->key());
        assign(QKeyCombination(press->modifiers() & ~Qt::KeypadModifier, key));
    }
    return press != nullptr;
}

} // namespace mdash::console

#include "moc_shortcuteditor.cpp"
