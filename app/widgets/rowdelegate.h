#pragma once

#include <QStyledItemDelegate>

namespace mdash::console {

/// Sets the row density of all tables.
void setRowsCompact(bool isCompact);
[[nodiscard]] int heightOfRows(const QFontMetrics &font);

/// Draws KeyedModel cells: the state icon before the text, a chart line sample, chips, and a bar next to the selected row.
class RowDelegate : public QStyledItemDelegate
{
    Q_OBJECT

public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    /// A truncated cell shows its full text as a tooltip.
    bool helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option, const QModelIndex &index) override;
};

} // namespace mdash::console
