#pragma once

#include "models/filteredrows.h"
#include "models/keyedmodel.h"
#include "models/rowstext.h"

#include <QPointer>
#include <QTreeView>

namespace mdash::console {

class ColumnChoice;

/// A table or tree view of a KeyedModel, with sorting, filtering and Ctrl+C. Keeps the selection, scroll position and expanded branches
/// while rows change.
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
    /// The Row::value of each selected row.
    [[nodiscard]] QVariantList selectedValues() const;
    /// Selects only the row with @p key and scrolls to it. Returns false if that row is not shown.
    bool selectKey(const QString &key);
    /// Copies the shown columns of the selected rows to the clipboard.
    void copy(RowsFormat format) const;
    /// Sets the column that identifies a row. It is narrowed last, and widened most.
    void setWideColumn(int column);
    /// Wraps long texts instead of cutting them.
    void wrapTexts();
    /// For a short table on a page that scrolls: wraps long texts, and is as high as its rows.
    void showInFull();
    /// @p text is shown below the icon @p iconName while the data is fresh and there are no rows.
    void setEmptyText(const QString &text, const QString &iconName = QStringLiteral("inbox"));
    /// Adds a context menu entry. Does not take ownership.
    void addRowAction(QAction *action);
    /// Sets the action for double-click and Enter.
    void setDefaultAction(QAction *action);

    /// Down in @p search, or in its focus proxy, then moves the focus to the rows.
    void enterFrom(QWidget &search);
    [[nodiscard]] QSize sizeHint() const override;

Q_SIGNALS:
    void selectionMoved();

protected:
    void changeEvent(QEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void fitColumns();
    void fitHeight();
    [[nodiscard]] int widthOfStatesAndTimes(int column) const;
    void widenFor(const QModelIndex &first, const QModelIndex &last);
    void refit();
    void scheduleFit();
    void followLayouts();

    FilteredRows *m_rows;
    ColumnChoice *m_columns = nullptr;
    QString m_emptyText, m_emptyIcon;
    QList<QPointer<QAction>> m_rowActions;
    QPointer<QAction> m_defaultAction;
    QSet<int> m_omittedColumns; // optional columns hidden for lack of space
    QHash<int, int> m_contentWidths; // by column, as last measured
    int m_wideColumn = -1;
    int m_fittedRows = -1;
    bool m_isFitDue = false;
};

} // namespace mdash::console
