#include "shell/tableinuse.h"

#include "widgets/rowsview.h"

#include <QApplication>

namespace mdash::console {

TableInUse::TableInUse(PageTabs &tabs)
{
    connect(qApp, &QApplication::focusChanged, this, [this, &tabs](QWidget *, QWidget *now) {
        if (auto *view = qobject_cast<RowsView *>(now); view && view->window() == tabs.window())
            take(view);
    });
    connect(&tabs, &PageTabs::currentChanged, this, [this, &tabs] {
        const Page *page = tabs.current();
        if (!page)
            return;
        const QList<RowsView *> views = page->findChildren<RowsView *>();
        const auto first = std::ranges::find_if(views, [page](const RowsView *each) { return each->isVisibleTo(page); });
        auto *used = qobject_cast<RowsView *>(page->focusWidget());
        take(used ? used : views.value(first - views.begin()));
    });
}

RowsView *TableInUse::view() const
{
    return m_view;
}

void TableInUse::take(RowsView *view)
{
    m_view = view;
    m_connections = std::make_unique<QObject>();
    if (view) {
        const auto tell = [this] { Q_EMIT changed(); };
        const QObject *context = m_connections.get();
        connect(view, &RowsView::selectionMoved, context, tell);
        connect(view->selectionModel(), &QItemSelectionModel::currentRowChanged, context, tell);
        connect(view->model(), &QAbstractItemModel::dataChanged, context, [this, view](const QModelIndex &first, const QModelIndex &last) {
            if (const int row = view->currentIndex().row(); first.row() <= row && row <= last.row())
                Q_EMIT changed();
        });
        connect(view, &RowsView::inspectionWanted, context, [this] { Q_EMIT inspectionWanted(); });
        connect(&view->rows().source(), &QObject::destroyed, context, [this] { m_view.clear(); }); // it may go before its view
    }
    Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_tableinuse.cpp"
