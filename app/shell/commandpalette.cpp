#include "shell/commandpalette.h"

#include <QAction>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString nameOf(const QAction &action)
{
    return action.text().remove(u'&').remove(u'…');
}

/// How well @p typed fits @p name: 0 not at all; letters in order count, a whole word most.
int fit(const QString &name, const QString &typed)
{
    if (typed.isEmpty())
        return 1;
    if (name.startsWith(typed, Qt::CaseInsensitive))
        return 4;
    if (name.contains(u' ' + typed, Qt::CaseInsensitive))
        return 3;
    if (name.contains(typed, Qt::CaseInsensitive))
        return 2;
    qsizetype place = -1;
    const bool isInOrder = std::all_of(typed.begin(), typed.end(), [&](QChar letter) {
        place = name.indexOf(letter, place + 1, Qt::CaseInsensitive);
        return place >= 0;
    });
    return isInOrder ? 1 : 0;
}

} // namespace

CommandPalette::CommandPalette(const QList<QAction *> &actions, QWidget *parent)
    : QDialog(parent, Qt::Popup), m_actions(actions), m_field(new QLineEdit(this)), m_found(new QListWidget(this))
{
    m_field->setPlaceholderText(tr("Search or run…"));
    m_field->setAccessibleName(tr("Search or run"));
    m_field->installEventFilter(this);
    m_found->setFocusPolicy(Qt::NoFocus);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(8, 8, 8, 8);
    layout->addWidget(m_field);
    layout->addWidget(m_found);
    connect(m_field, &QLineEdit::textChanged, this, &CommandPalette::list);
    connect(m_field, &QLineEdit::returnPressed, this, &CommandPalette::run);
    connect(m_found, &QListWidget::itemClicked, this, &CommandPalette::run);
    resize(520, 360);
    list({});
}

void CommandPalette::list(const QString &typed)
{
    const bool onlyActs = typed.startsWith(u'>');
    const QString wanted = (onlyActs ? typed.mid(1) : typed).trimmed();
    QList<std::pair<int, QAction *>> fitting;
    for (QAction *action : m_actions) {
        const bool isPage = action->property("page").isValid();
        if (const int quality = fit(nameOf(*action), wanted); quality > 0 && action->isEnabled() && !(onlyActs && isPage))
            fitting.append({quality, action});
    }
    std::stable_sort(fitting.begin(), fitting.end(), [](const auto &a, const auto &b) { return a.first > b.first; });
    m_found->clear();
    for (const auto &[quality, action] : fitting) {
        const QString keys = action->shortcut().toString(QKeySequence::NativeText);
        auto *item =
            new QListWidgetItem(action->icon(), keys.isEmpty() ? nameOf(*action) : u"%1    %2"_s.arg(nameOf(*action), keys), m_found);
        item->setData(Qt::UserRole, QVariant::fromValue(action));
    }
    m_found->setCurrentRow(0);
}

void CommandPalette::run()
{
    const QListWidgetItem *item = m_found->currentItem();
    close();
    if (item)
        item->data(Qt::UserRole).value<QAction *>()->trigger();
}

/// Up and Down move in the list while the field keeps the keyboard.
bool CommandPalette::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent *>(event)->key();
        if (key == Qt::Key_Up || key == Qt::Key_Down) {
            const int step = key == Qt::Key_Up ? -1 : 1;
            m_found->setCurrentRow(std::clamp(m_found->currentRow() + step, 0, m_found->count() - 1));
            return true;
        }
    }
    return QDialog::eventFilter(watched, event);
}

} // namespace mdash::console

#include "moc_commandpalette.cpp"
