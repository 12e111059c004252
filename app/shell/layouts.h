#pragma once

#include "shell/commandpalette.h"
#include "shell/pagetabs.h"
#include "shell/tablememory.h"
#include "shell/windowmenus.h"

class QSplitter;

namespace mdash::console {

/// How a window is arranged: docks, the width of the navigation, and its tables. Keeps that in `layouts.json`, under names that serve all
/// clusters, and for each profile as its window was closed, then with size and tabs. A layout of another version is not used.
class Layouts final : public QObject
{
    Q_OBJECT

public:
    /// The window is as it should be after a reset.
    Layouts(QMainWindow &window, QSplitter &splitter, PageShelf &shelf, PageTabs &tabs, const QString &folder);

    void connectTo(WindowMenus &menus);
    void restoreWindow(const QString &profileId);
    /// Does nothing unless the window was restored.
    void keepWindow();

Q_SIGNALS:
    void failed(const QString &sentence);

private:
    [[nodiscard]] QJsonObject arrangement() const;
    void arrange(const QJsonObject &layout);
    [[nodiscard]] QJsonObject read(const QString &part) const;
    /// An empty @p layout is removed.
    void write(const QString &part, const QString &name, const QJsonObject &layout);
    void askForAName();
    void askWhich(const QString &question, const std::function<void(const QString &)> &run);

    QMainWindow &m_window;
    QSplitter &m_splitter;
    PageShelf &m_shelf;
    PageTabs &m_tabs;
    TableMemory m_tables;
    QString m_file, m_profileId;
    QJsonObject m_usual;
};

} // namespace mdash::console
