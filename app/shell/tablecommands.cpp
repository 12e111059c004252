#include "shell/tablecommands.h"

#include "models/texts.h"
#include "widgets/columnchoice.h"
#include "widgets/rowsview.h"

#include <QHeaderView>
#include <QMenu>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// For keyboard users, because a table header cannot take focus.
void showColumnMenu(RowsView &view)
{
    auto *menu = new QMenu(&view);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    view.columnChoice().addToMenu(*menu);
    menu->addSeparator();
    QMenu *order = menu->addMenu(WindowMenus::tr("&Sort by"));
    order->setEnabled(view.isSortingEnabled());
    for (int column = 0; const Column &each : view.rows().source().columns()) {
        const bool turns = view.header()->sortIndicatorSection() == column && view.header()->sortIndicatorOrder() == Qt::AscendingOrder;
        order->addAction(plainCaption(each.title), &view,
                         [&view, column, turns] { view.sortByColumn(column, turns ? Qt::DescendingOrder : Qt::AscendingOrder); });
        ++column;
    }
    menu->popup(view.viewport()->mapToGlobal(QPoint()));
}

} // namespace

void connectTableCommands(WindowMenus &menus, const ActiveTable &table)
{
    const auto add = [&](const QString &id, bool needsRows, const std::function<void(RowsView &)> &run) {
        menus.on(id, [&table, run] {
            if (RowsView *view = table.view())
                run(*view);
        });
        QObject::connect(&table, &ActiveTable::changed, &menus, [&table, needsRows, action = &menus.action(id)] {
            const RowsView *view = table.view();
            action->setEnabled(view && (!needsRows || view->selectionModel()->hasSelection()));
        });
    };
    add(u"copy-tsv"_s, true, [](RowsView &view) { view.copy(RowsFormat::Tsv); });
    add(u"copy-json"_s, true, [](RowsView &view) { view.copy(RowsFormat::Json); });
    add(u"copy-markdown"_s, true, [](RowsView &view) { view.copy(RowsFormat::Markdown); });
    add(u"columns"_s, false, showColumnMenu);
}

} // namespace mdash::console
