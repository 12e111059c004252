#pragma once

#include "widgets/rowsview.h"

class QBoxLayout;
class QLabel;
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
/// False if @p view does not show a row with @p key.
bool selectAlertingRow(RowsView &view, const KeyedModel &model, const QString &key);

} // namespace mdash::console
