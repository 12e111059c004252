#pragma once

#include "widgets/rowsview.h"

class QBoxLayout;
class QLabel;
class QPlainTextEdit;
class QTabWidget;

namespace mdash::console {

/// Shared widgets of the alerting pages.

/// A word-wrapped, selectable plain-text label.
[[nodiscard]] QLabel *alertingText(const QString &text, QWidget *parent);
[[nodiscard]] QLabel *alertingHeading(const QString &text, QWidget *parent);
[[nodiscard]] RowsView *alertingTable(KeyedModel &model, const QString &name, int wideColumn, const QString &emptyText, QWidget *parent);
[[nodiscard]] QTabWidget *alertingTabs(QWidget *parent);
/// Adds a button for each of @p actions.
void addAlertingButtons(QBoxLayout &row, const QList<QAction *> &actions);
/// Sets @p rows and selects the row with the key @p wanted. Clears @p wanted if that row exists.
void showRowsAndRequested(KeyedModel &model, const std::vector<Row> &rows, RowsView &view, QString &wanted);
/// Returns the exact text of @p field. toPlainText() would replace no-break spaces.
[[nodiscard]] QString textAsTyped(const QPlainTextEdit &field);
/// Fills @p body with a splitter that has @p editor on the right. Returns the layout of the left side.
[[nodiscard]] QBoxLayout &besideEditor(QBoxLayout &body, QWidget *editor);

} // namespace mdash::console
