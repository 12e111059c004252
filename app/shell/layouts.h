#pragma once

#include "shell/commandpalette.h"
#include "shell/pagetabs.h"
#include "shell/tablestatestore.h"
#include "shell/windowmenus.h"

class QDockWidget;

namespace mdash::console {

/// Saves and restores a window's layout in `layouts.json`: docks, navigation width and tables. Named layouts are shared by all clusters.
/// Each profile also stores the layout that its window was closed with, including geometry and tabs. Layouts with another format version
/// are ignored.
class Layouts final : public QObject
{
    Q_OBJECT

public:
    /// The window's current layout becomes the default for a reset.
    Layouts(QMainWindow &window, QDockWidget &navigation, PageRegistry &pageRegistry, PageTabs &tabs, const QString &folder);

    void connectTo(WindowMenus &menus);
    void restoreWindow(const QString &profileId);
    /// Saves the window's layout. Does nothing unless restoreWindow() was called.
    void saveWindow();

Q_SIGNALS:
    void failed(const QString &message);

private:
    [[nodiscard]] QJsonObject arrangement() const;
    void arrange(const QJsonObject &layout);
    [[nodiscard]] QJsonObject read(const QString &part) const;
    /// An empty @p layout removes the entry.
    void write(const QString &part, const QString &name, const QJsonObject &layout);
    void promptForName();
    void promptForLayout(const QString &prompt, const std::function<void(const QString &)> &run);

    QMainWindow &m_window;
    QDockWidget &m_navigation;
    PageRegistry &m_pageRegistry;
    PageTabs &m_tabs;
    TableStateStore m_tables;
    QString m_file, m_profileId;
    QJsonObject m_defaults;
};

} // namespace mdash::console
