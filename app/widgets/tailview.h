#pragma once

#include "models/keyedmodel.h"

#include <QTimer>
#include <QWidget>

namespace mdash::console {

class FilterBar;
class RowsView;

/// Shows the newest 10,000 rows of a live stream, newest last, below a filter bar with Pause and Follow.
class TailView final : public QWidget
{
    Q_OBJECT

public:
    static constexpr std::size_t maxRows = 10'000;

    /// The first of @p columns is the time. @p hint is the filter's placeholder text.
    TailView(std::vector<Column> columns, const QString &hint, QWidget *parent = nullptr);

    /// Appends a row. Rows are shown in batches after a short delay, and are held back while paused.
    void append(std::vector<Cell> cells, const QVariant &value = {});
    void clear();

    [[nodiscard]] RowsView &view() { return *m_view; }
    [[nodiscard]] FilterBar &bar() { return *m_bar; }
    /// The Pause and Follow actions, for the page.
    [[nodiscard]] QList<QAction *> rowActions() const { return {m_pause, m_follow}; }

private:
    void showRows();
    void dropOldest();

    KeyedModel m_model;
    RowsView *m_view;
    FilterBar *m_bar;
    QAction *m_pause, *m_follow;
    QTimer m_due;
    std::vector<Row> m_rows;
    qint64 m_count = 0, m_shownCount = 0; // running totals, including dropped rows
};

} // namespace mdash::console
