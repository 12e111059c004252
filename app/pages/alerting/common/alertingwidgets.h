#pragma once

#include "widgets/rowsview.h"

class QBoxLayout;
class QLabel;
class QPlainTextEdit;
class QTabWidget;

namespace mdash::console {

/// What the pages of alerting are put together from.

/// Plain text that wraps and can be selected.
[[nodiscard]] QLabel *alertingText(const QString &text, QWidget *parent);
[[nodiscard]] QLabel *alertingHeading(const QString &text, QWidget *parent);
[[nodiscard]] RowsView *alertingTable(KeyedModel &model, const QString &name, int wideColumn, const QString &emptyText, QWidget *parent);
[[nodiscard]] QTabWidget *alertingTabs(QWidget *parent);
/// Adds a button for each of @p actions.
void addAlertingButtons(QBoxLayout &row, const QList<QAction *> &actions);
/// Selects the row with the key @p wanted, and clears that, if it is among @p rows.
void showRowsAndWanted(KeyedModel &model, const std::vector<Row> &rows, RowsView &view, QString &wanted);
/// The text of @p field; toPlainText() would make other characters of some spaces.
[[nodiscard]] QString textAsTyped(const QPlainTextEdit &field);
/// Fills @p body with @p editor at the right; what else the page has goes into the layout that is given back.
[[nodiscard]] QBoxLayout &besideEditor(QBoxLayout &body, QWidget *editor);

} // namespace mdash::console
