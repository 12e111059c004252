#pragma once

#include "models/keyedmodel.h"

#include <QCollator>
#include <QSortFilterProxyModel>

#include <vector>

namespace mdash::console {

/// Proxy model that filters by `column:text -column:text text` and sorts by each cell's sort key. A parent row stays visible while any of
/// its descendants matches.
class FilteredRows final : public QSortFilterProxyModel
{
    Q_OBJECT

public:
    explicit FilteredRows(KeyedModel &source, QObject *parent = nullptr);

    /// A column is named by its id or its title. An unknown column name is treated as search text. All words must match. `column:!` matches
    /// cells in a problem state, in any language.
    void setFilter(const QString &text);
    /// The number of matching top-level rows, whether or not a view shows them.
    [[nodiscard]] int matching() const { return rowCount(); }
    [[nodiscard]] const KeyedModel &source() const { return m_source; }
    /// The cell at @p index, or an empty cell if the row has none there.
    [[nodiscard]] const Cell &cell(const QModelIndex &index) const;

protected:
    [[nodiscard]] bool filterAcceptsRow(int row, const QModelIndex &parent) const override;
    [[nodiscard]] bool lessThan(const QModelIndex &left, const QModelIndex &right) const override;

private:
    struct Word
    {
        QString text;
        int column = -1; // any
        bool isNegated = false;
    };

    /// Sort ranks of the top-level rows for one column, indexed by source row. Equal rows share a rank.
    struct Ranks
    {
        int column = -1;
        int comparisons = 0; // comparisons made before the ranks were computed
        std::vector<int> places = {};
        bool isFlat = true; // no row has children, so parent lookups can be skipped
    };

    [[nodiscard]] bool comesBefore(const Cell &one, const Cell &other) const;
    [[nodiscard]] Ranks ranksIn(int column) const;

    const KeyedModel &m_source;
    QCollator m_collator;
    std::vector<Word> m_words;
    mutable Ranks m_ranks; // valid for the current source data
};

} // namespace mdash::console
