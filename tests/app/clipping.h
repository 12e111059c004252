#pragma once

// Finds what does not fit into a window.

#include "keyboardreach.h"
#include "models/texts.h"
#include "widgets/rowdelegate.h"
#include "widgets/rowsview.h"
#include "widgets/statelabel.h"

#include <QScrollArea>

namespace mdash::console {

/// What lies below the visible part of a scroll area does not count as cut.
inline bool isInsideItsParents(const QWidget &widget)
{
    for (const QWidget *part = &widget; !part->isWindow(); part = part->parentWidget()) {
        const QWidget &parent = *part->parentWidget();
        const bool scrolls = qobject_cast<const QScrollArea *>(parent.parent());
        if (scrolls ? part->width() > parent.width() : !parent.rect().contains(part->geometry()))
            return false;
    }
    return true;
}

inline bool showsItsText(const QWidget &widget)
{
    if (widget.hasHeightForWidth())
        return widget.height() >= widget.heightForWidth(widget.width());
    return widget.width() >= widget.sizeHint().width() && widget.height() >= widget.fontMetrics().height();
}

/// The states and times in the first rows, and every text of a table that wraps.
inline QStringList cutCellsOf(const RowsView &view)
{
    QStringList faults;
    for (QModelIndex row = view.indexAt({0, 0}); row.isValid() && view.visualRect(row).top() < view.height(); row = view.indexBelow(row)) {
        for (int column = 0; column < view.model()->columnCount(); ++column) {
            const QModelIndex index = row.siblingAtColumn(column);
            const Cell &cell = view.rows().cell(index);
            const QRect place = view.visualRect(index);
            const QString details = cell.text.section(u". "_s, 1); // such as the values after "Differs."
            const QSize wanted = view.sizeHintForIndex(index) - QSize(view.fontMetrics().horizontalAdvance(details), 0);
            const bool isCut = view.wordWrap() ? wanted.height() > place.height() || place.bottom() > view.viewport()->height()
                                               : (cell.state != State::None || isTimeText(cell.text)) &&
                                                     (wanted.width() > place.width() || place.right() > view.viewport()->width());
            if (isCut && !view.isColumnHidden(column))
                faults.append(u"%1: the cell \"%2\" is cut"_s.arg(view.accessibleName(), cell.text));
        }
    }
    return faults;
}

inline QStringList cutPartsOf(const QWidget &window)
{
    QStringList faults;
    for (const QWidget *each : window.findChildren<QWidget *>()) {
        if (!each->isVisible())
            continue;
        const bool hasText =
            (isOneOf<QLabel>(each) || (isOneOf<QAbstractButton>(each) && isControl(*each))) && !each->property("text").toString().isEmpty();
        if (hasText && !(isInsideItsParents(*each) && showsItsText(*each)))
            faults.append(namedInWindow(*each) + u" is cut"_s);
        if (const auto *view = qobject_cast<const RowsView *>(each))
            faults += cutCellsOf(*view);
    }
    return faults;
}

} // namespace mdash::console
