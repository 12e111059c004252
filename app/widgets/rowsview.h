#pragma once

#include "models/filteredrows.h"
#include "models/keyedmodel.h"
#include "models/rowstext.h"

#include <QTreeView>

namespace mdash::console {

class ColumnChoice;

/// A table, or a tree, of a KeyedModel's rows: sorted, filtered, copied with Ctrl+C. Keeps selection, place and open branches while
/// the rows change.
class RowsView final : public QTreeView
{
    Q_OBJECT

public:
    RowsView(KeyedModel &model, QWidget *parent = nullptr);

    [[nodiscard]] FilteredRows &rows() { return *m_rows; }
    [[nodiscard]] const FilteredRows &rows() const { return *m_rows; }
    [[nodiscard]] ColumnChoice &columnChoice() { return *m_columns; }
    /// Keys of the selected rows.
    [[nodiscard]] QStringList selectedKeys() const;
    /// What the selected rows stand for.
    [[nodiscard]] QVariantList selectedValues() const;
    /// Makes the row with @p key the only selected one, and scrolls to it. False if none is shown.
    bool selectKey(const QString &key);
    /// The selected rows go to the clipboard, in the columns that are shown.
    void copy(RowsFormat format) const;
    /// The column that takes the space that is left; the others are as wide as what they hold.
    void setWideColumn(int column);
    /// Is said while there is no row.
    void setEmptyText(const QString &text);

    [[nodiscard]] QSize sizeHint() const override;

Q_SIGNALS:
    void selectionMoved();
    /// By Space.
    void inspectionWanted();

protected:
    void changeEvent(QEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void fitColumns();
    void widenFor(const QModelIndex &first, const QModelIndex &last);
    void fitAnew();
    void fitSoon();
    void followLayouts();

    FilteredRows *m_rows;
    ColumnChoice *m_columns = nullptr;
    QString m_emptyText;
    int m_wideColumn = -1;
    int m_fittedRows = -1;
    bool m_isFitDue = false;
};

} // namespace mdash::console
