#include "shell/shortcutsheet.h"

#include "shell/commands.h"
#include "widgets/rowsview.h"

#include <QAction>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

ShortcutSheet::ShortcutSheet(const Preferences &preferences, const PageTabs &tabs, QWidget *parent)
    : QDockWidget(tr("Shortcuts"), parent), m_preferences(preferences), m_tabs(tabs),
      m_rows({{u"command"_s, tr("Command")}, {u"keys"_s, tr("Shortcuts")}})
{
    setObjectName(u"keys"_s);
    auto *view = new RowsView(m_rows, this);
    view->setWideColumn(0);
    view->setAccessibleName(tr("Keyboard shortcuts"));
    setWidget(view);
    connect(&preferences, &Preferences::keysChanged, this, &ShortcutSheet::list);
    connect(&tabs, &PageTabs::currentChanged, this, &ShortcutSheet::list);
}

void ShortcutSheet::list()
{
    if (!isVisible())
        return;
    std::vector<FixedKeys> all;
    if (const Page *page = m_tabs.current()) {
        for (const QAction *action : page->findChildren<QAction *>())
            all.push_back({bareTitle(action->text()), {action->shortcut()}});
    }
    std::ranges::move(fixedKeys(), std::back_inserter(all));
    for (const WindowCommand &command : windowCommands())
        all.push_back({bareTitle(command.title), {m_preferences.keys(command.id)}});
    std::vector<Row> rows;
    for (const FixedKeys &each : all) {
        QString keys = each.keys.first().toString(QKeySequence::NativeText);
        if (each.keys.size() > 1)
            keys += u" … "_s + each.keys.last().toString().back();
        if (const QString key = each.title + keys; !keys.isEmpty() && std::ranges::count(rows, key, &Row::key) == 0)
            rows.push_back({key, {{each.title, static_cast<int>(rows.size()), State::None, each.title}, {keys, {}}}});
    }
    m_rows.setRows(rows);
}

void ShortcutSheet::showEvent(QShowEvent *event)
{
    QDockWidget::showEvent(event);
    list();
}

} // namespace mdash::console

#include "moc_shortcutsheet.cpp"
