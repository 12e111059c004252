#pragma once

#include "client/clusterclient.h"
#include "widgets/page.h"

namespace mdash::console {

/// What Ctrl+K finds in the cluster, and the page that shows it.
struct ThingKind
{
    struct Thing
    {
        QString object, title, detail;
    };
    using Found = std::function<void(const Result<std::vector<Thing>> &)>;
    QChar prefix; // that searches only this kind; may be null
    QString page, icon;
    std::function<void(const QString &typed, QObject *context, const Found &)> find;
    QString title = {}; // of one thing: "User"
};

/// All that a window is told of its pages.
struct PageSource
{
    QStringList ids; // in the order of the navigation
    std::function<Page *(const QString &id)> make;
    std::vector<ThingKind> things;
    QStringList urgent = {}; // pages whose badges are requested at every refresh, not in turn
    QHash<QString, QString> permissions = {}; // by page: what a user needs to open it
    QString fallback = {}; // where a user lands who may not open the first page
};

/// The pages of one window. Each is made when it is first asked for, or in its turn after makeByAndBy().
class PageShelf final : public QObject
{
    Q_OBJECT

public:
    explicit PageShelf(PageSource source);

    [[nodiscard]] const PageSource &source() const { return m_source; }
    /// The one that the navigation shows; the first page if @p id is none.
    [[nodiscard]] Page &page(const QString &id);
    /// A further one, for a tab.
    [[nodiscard]] Page &another(const QString &id);
    /// Of the navigation, as far as they are there.
    [[nodiscard]] QList<Page *> pages() const;
    /// One in each turn of the event loop.
    void makeByAndBy();
    void makeAll();
    /// Drops all pages; they are made again when they are asked for.
    void discard();

Q_SIGNALS:
    /// Somebody has to give it a parent. @p rank is its place in the navigation; -1 for a tab's.
    void made(mdash::console::Page *page, int rank);
    /// Whoever gave the pages a parent has to delete them.
    void discarded();

private:
    PageSource m_source;
    QList<Page *> m_pages; // by rank; null: not made yet
    QTimer m_next;
};

} // namespace mdash::console
