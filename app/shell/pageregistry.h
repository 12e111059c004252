#pragma once

#include "client/clusterclient.h"
#include "widgets/page.h"

namespace mdash::console {

/// Finds one kind of cluster object for the Ctrl+K search, and names the page that shows it.
struct SearchProvider
{
    struct SearchResult
    {
        QString object, title, detail;
    };
    using Found = std::function<void(const Result<std::vector<SearchResult>> &)>;
    QChar prefix; // restricts the search to this kind; may be null
    QString page, icon;
    std::function<void(const QString &typed, QObject *context, const Found &)> find;
    QString title = {}; // singular name of the kind, such as "User"
};

/// Everything that a window needs to create and list its pages.
struct PageSource
{
    QStringList ids; // in navigation order
    std::function<Page *(const QString &id)> create;
    std::vector<SearchProvider> objects;
    QStringList urgent = {}; // pages whose badges are requested at every refresh instead of round-robin
    QHash<QString, QStringList> routes = {}; // by page id; a user who may call none of them cannot open the page
    QString fallback = {}; // the page for users who may not open the first one
};

/// The pages of one window. Each page is created on first use, or incrementally after createInBackground().
class PageRegistry final : public QObject
{
    Q_OBJECT

public:
    explicit PageRegistry(PageSource source);

    [[nodiscard]] const PageSource &source() const { return m_source; }
    /// The navigation's instance of the page @p id, or the first page if the id is unknown.
    [[nodiscard]] Page &page(const QString &id);
    /// Creates an additional instance for a tab.
    [[nodiscard]] Page &another(const QString &id);
    /// The navigation's pages that have been created so far.
    [[nodiscard]] QList<Page *> pages() const;
    /// Creates the remaining pages, one per event loop iteration.
    void createInBackground();
    void createAll();
    /// Discards all pages. They are recreated on demand.
    void discard();

Q_SIGNALS:
    /// The receiver must give the page a parent. @p rank is its position in the navigation, or -1 for a tab's page.
    void created(mdash::console::Page *page, int rank);
    /// The receiver that gave the pages a parent must delete them.
    void discarded();

private:
    PageSource m_source;
    QList<Page *> m_pages; // by rank; null if not created yet
    QTimer m_next;
};

} // namespace mdash::console
