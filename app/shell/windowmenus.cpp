#include "shell/windowmenus.h"

#include "shell/commands.h"
#include "widgets/icons.h"

#include <QActionGroup>
#include <QMainWindow>
#include <QMenuBar>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

WindowMenus::WindowMenus(QMainWindow &window, Preferences &preferences, const QStringList &pages)
    : m_window(window), m_preferences(preferences)
{
    using Menu = WindowCommand::Menu;
    QMenuBar &bar = *window.menuBar();
    const std::map<Menu, QMenu *> menus{{Menu::File, bar.addMenu(tr("&File"))}, {Menu::Edit, bar.addMenu(tr("&Edit"))},
                                        {Menu::View, bar.addMenu(tr("&View"))}, {Menu::Layouts, new QMenu(tr("&Layouts"), &window)},
                                        {Menu::Go, bar.addMenu(tr("&Go"))},     {Menu::Help, bar.addMenu(tr("&Help"))}};
    for (const WindowCommand &command : windowCommands()) {
        QAction *created = menus.at(command.menu)->addAction(command.icon.isEmpty() ? QIcon() : icon(command.icon), command.title);
        created->setObjectName(command.id);
        window.addAction(created);
        m_commands.insert(command.id, created);
        if (command.endsGroup)
            menus.at(command.menu)->addSeparator();
    }
    menus.at(Menu::View)->addMenu(menus.at(Menu::Layouts));
    for (const Preference &preference : preferences.all())
        addChoices(*menus.at(Menu::View), preference);
    for (const QString &id : pages) {
        QAction *page = m_pages.emplace_back(menus.at(Menu::Go)->addAction({}, this, [this, id] { Q_EMIT pageChosen(id); }));
        page->setProperty("page", id);
        if (m_pages.size() <= 9)
            page->setShortcut(QKeySequence(u"Ctrl+%1"_s.arg(m_pages.size())));
        window.addAction(page);
    }
    connect(&preferences, &Preferences::keysChanged, this, &WindowMenus::followKeys);
    followKeys();
}

QAction &WindowMenus::action(const QString &id) const
{
    QAction *found = m_commands.value(id);
    if (!found)
        qFatal("no command is called %s", qPrintable(id));
    return *found;
}

void WindowMenus::on(const QString &id, std::function<void()> run)
{
    connect(&action(id), &QAction::triggered, this, std::move(run));
}

void WindowMenus::addChoices(QMenu &view, const Preference &preference)
{
    QMenu *menu = view.addMenu(preference.title);
    m_choices.insert(preference.id, menu);
    m_window.addAction(menu->menuAction());
    auto *group = new QActionGroup(menu);
    for (const Preference::Choice &choice : preference.choices) {
        QAction *entry =
            menu->addAction(choice.title, this, [this, &preference, &choice] { m_preferences.choose(preference.id, choice.value); });
        entry->setCheckable(true);
        group->addAction(entry);
        const auto mark = [this, entry, &preference, &choice] { entry->setChecked(m_preferences.value(preference.id) == choice.value); };
        connect(&m_preferences, &Preferences::changed, this, mark);
        mark();
    }
}

void WindowMenus::addPage(const PagePlacement &place, int rank)
{
    m_pages[rank]->setText(place.title);
    m_pages[rank]->setIcon(icon(place.icon));
}

void WindowMenus::followKeys()
{
    for (auto command = m_commands.cbegin(); command != m_commands.cend(); ++command) {
        QList<QKeySequence> keys{m_preferences.keys(command.key())};
        if (keys.first() == QKeySequence(u"Ctrl++"_s)) // on many keyboards, + is Shift and =
            keys.append(QKeySequence(u"Ctrl+="_s));
        command.value()->setShortcuts(keys);
    }
}

} // namespace mdash::console

#include "moc_windowmenus.cpp"
