#pragma once

#include "client/pageurl.h"
#include "shell/commandpalette.h"
#include "shell/pagetabs.h"

namespace mdash::console {

/// The Ctrl+K search of one window. It finds pages, actions, other clusters and cluster objects, and accepts links. A prefix restricts the
/// search to one kind.
class WindowSearch final : public QObject
{
    Q_OBJECT

public:
    WindowSearch(PageRegistry &pageRegistry, PageTabs &tabs);

    /// @p names returns the names of the other profiles.
    void setClusters(std::function<QStringList()> names) { m_clusters = std::move(names); }
    void open(const QString &typed = {});

Q_SIGNALS:
    void placeChosen(const mdash::console::PageUrl &url, bool inTab);
    void clusterChosen(const QString &name);

private:
    void find(const QString &typed, QObject *context, const CommandPalette::Found &found);
    /// Lists @p local immediately, then inserts the cluster's results for @p kinds between the close and the fuzzy local matches.
    void searchCluster(const QList<const SearchProvider *> &kinds, const QString &typed, const std::vector<PaletteEntry> &local,
                       QObject *context, const CommandPalette::Found &found);
    [[nodiscard]] std::vector<PaletteEntry> entriesOf(const SearchProvider &kind, const std::vector<SearchProvider::SearchResult> &objects,
                                                      std::size_t limit);
    [[nodiscard]] PaletteEntry entryFor(const PageUrl &url, PaletteEntry entry);
    [[nodiscard]] std::vector<PaletteEntry> actions() const;
    [[nodiscard]] std::vector<PaletteEntry> otherPagesActions();
    [[nodiscard]] std::vector<PaletteEntry> everything(const QString &typed);

    PageRegistry &m_pageRegistry;
    PageTabs &m_tabs;
    std::function<QStringList()> m_clusters;
};

} // namespace mdash::console
