#pragma once

#include "client/pageurl.h"
#include "shell/pageregistry.h"

class QTabBar;

namespace mdash::console {

/// Shows one page at a time. The first tab shows the page selected in the navigation. Each extra tab has its own page instance, opened at
/// an object. URLs in this class have no profile.
class PageTabs final : public QWidget
{
    Q_OBJECT

public:
    PageTabs(PageRegistry &pageRegistry, QWidget *parent);
    ~PageTabs() override;

    /// Null before the first go().
    [[nodiscard]] Page *current() const { return m_shown; }
    [[nodiscard]] PageUrl url() const;
    /// The URLs of all tabs except the first.
    [[nodiscard]] QList<PageUrl> further() const;
    [[nodiscard]] bool canClose() const;
    [[nodiscard]] bool canReopen() const { return m_closed != nullptr; }

    /// Opens @p url in the first tab. Without an object or filter, the page keeps its previous state.
    void go(const PageUrl &url);
    /// Adds a tab at the end without activating it.
    void add(const PageUrl &url);
    void open(const PageUrl &url);
    void step(int steps);
    void closeCurrent();
    /// Reopens the last closed tab, unless its changes were discarded.
    void reopen();
    /// Moves the focus into the current page: to where it last was, or else to its first list.
    void focusPage();
    /// Moves the focus to the current page's filter bar, or else to its first text field.
    void focusFilter();

Q_SIGNALS:
    void currentChanged();
    void tabsChanged();

private:
    struct TabState
    {
        QString object, title;
    };

    void adopt(Page *page);
    void deletePages();
    void place(Page &page, const PageUrl &url);
    void append(Page &page);
    void closeTab(int tab);
    void showCurrent();
    void name(Page *page);
    [[nodiscard]] PageUrl urlOf(const Page *page) const;

    PageRegistry &m_pageRegistry;
    QTabBar *m_bar;
    QList<Page *> m_tabs{nullptr};
    QHash<const Page *, TabState> m_active;
    Page *m_shown = nullptr, *m_closed = nullptr;
};

} // namespace mdash::console
