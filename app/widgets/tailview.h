#pragma once

#include "models/keyedmodel.h"

#include <QTimer>
#include <QWidget>

namespace mdash::console {

class FilterBar;
class RowsView;

/// The newest 10,000 rows of something that goes on, the newest last, below a filter bar with Pause and Follow.
class TailView final : public QWidget
{
    Q_OBJECT

public:
    static constexpr std::size_t mostRows = 10'000;

    /// The first of @p columns is the time; @p hint is that of the filter.
    TailView(std::vector<Column> columns, const QString &hint, QWidget *parent = nullptr);

    /// Is shown within a moment, with those that follow it; while paused it waits.
    void append(std::vector<Cell> cells, const QVariant &value = {});
    void clear();

    [[nodiscard]] RowsView &view() { return *m_view; }
    [[nodiscard]] FilterBar &bar() { return *m_bar; }
    /// Pause and Follow, for the page.
    [[nodiscard]] QList<QAction *> acts() const { return {m_pause, m_follow}; }

private:
    void showRows();
    void dropOldest();

    KeyedModel m_model;
    RowsView *m_view;
    FilterBar *m_bar;
    QAction *m_pause, *m_follow;
    QTimer m_due;
    std::vector<Row> m_rows;
    qint64 m_count = 0, m_shownCount = 0; // of all rows ever
};

} // namespace mdash::console
