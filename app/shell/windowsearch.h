#pragma once

#include "client/pageaddress.h"
#include "shell/commandpalette.h"
#include "shell/pagetabs.h"

namespace mdash::console {

/// What Ctrl+K finds in one window: pages, actions and other clusters; after a prefix only actions, or things of the cluster; an address.
class WindowSearch final : public QObject
{
    Q_OBJECT

public:
    WindowSearch(PageShelf &shelf, PageTabs &tabs);

    /// @p names gives those of the other profiles.
    void setClusters(std::function<QStringList()> names) { m_clusters = std::move(names); }
    void open(const QString &typed = {});

Q_SIGNALS:
    void placeChosen(const mdash::console::PageAddress &address, bool inTab);
    void clusterChosen(const QString &name);

private:
    void find(const QString &typed, QObject *context, const CommandPalette::Found &found);
    void findThings(const ThingKind &kind, const QString &typed, QObject *context, const CommandPalette::Found &found);
    [[nodiscard]] PaletteEntry leadingTo(const PageAddress &address, PaletteEntry entry);
    [[nodiscard]] std::vector<PaletteEntry> actions() const;
    [[nodiscard]] std::vector<PaletteEntry> everything();

    PageShelf &m_shelf;
    PageTabs &m_tabs;
    std::function<QStringList()> m_clusters;
};

} // namespace mdash::console
