#include "shell/activetable.h"

#include "widgets/rowsview.h"

#include <QApplication>

namespace mdash::console {

ActiveTable::ActiveTable(PageTabs &tabs)
{
    connect(qApp, &QApplication::focusChanged, this, [this, &tabs](QWidget *, QWidget *now) {
        if (auto *view = qobject_cast<RowsView *>(now); view && view->window() == tabs.window())
            apply(view);
    });
    connect(&tabs, &PageTabs::currentChanged, this, [this, &tabs] {
        const Page *page = tabs.current();
        if (!page)
            return;
        const QList<RowsView *> views = page->findChildren<RowsView *>();
        const auto first = std::ranges::find_if(views, [page](const RowsView *each) { return each->isVisibleTo(page); });
        auto *used = qobject_cast<RowsView *>(page->focusWidget());
        apply(used ? used : views.value(first - views.begin()));
    });
}

RowsView *ActiveTable::view() const
{
    return m_view;
}

void ActiveTable::apply(RowsView *view)
{
    m_view = view;
    m_connections = std::make_unique<QObject>();
    if (view) {
        const auto callback = [this] { Q_EMIT changed(); };
        const QObject *context = m_connections.get();
        connect(view, &RowsView::selectionMoved, context, callback);
        connect(view->selectionModel(), &QItemSelectionModel::currentRowChanged, context, callback);
        connect(view->model(), &QAbstractItemModel::dataChanged, context, [this, view](const QModelIndex &first, const QModelIndex &last) {
            if (const int row = view->currentIndex().row(); first.row() <= row && row <= last.row())
                Q_EMIT changed();
        });
        // the model may be destroyed before its view
        connect(&view->rows().source(), &QObject::destroyed, context, [this] { m_view.clear(); });
    }
    Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_activetable.cpp"
