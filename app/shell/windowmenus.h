#pragma once

#include "shell/preferences.h"
#include "widgets/page.h"

class QMainWindow;
class QMenu;

namespace mdash::console {

/// The menus of one window: an action for each WindowCommand with its configured shortcut, the preferences, and the pages.
class WindowMenus final : public QObject
{
    Q_OBJECT

public:
    WindowMenus(QMainWindow &window, Preferences &preferences, const QStringList &pages);

    /// The action of the WindowCommand @p id.
    [[nodiscard]] QAction &action(const QString &id) const;
    void on(const QString &id, std::function<void()> run);
    /// The menu with the choices of the Preference @p id.
    [[nodiscard]] QMenu *choices(const QString &id) const { return m_choices.value(id); }
    void addPage(const PagePlacement &place, int rank);
    /// The page's entry in the Go menu.
    [[nodiscard]] QAction &pageAction(int rank) const { return *m_pages.at(rank); }

Q_SIGNALS:
    void pageChosen(const QString &id);

private:
    void addChoices(QMenu &view, const Preference &preference);
    void followKeys();

    QMainWindow &m_window;
    Preferences &m_preferences;
    QHash<QString, QAction *> m_commands;
    QHash<QString, QMenu *> m_choices;
    QList<QAction *> m_pages;
};

} // namespace mdash::console
