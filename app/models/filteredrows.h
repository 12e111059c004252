#pragma once

#include "models/keyedmodel.h"

#include <QCollator>
#include <QSortFilterProxyModel>

#include <vector>

namespace mdash::console {

/// Rows that match `column:text -column:text text`, sorted by what the model says they sort by. A branch stays while a row in it matches.
class FilteredRows final : public QSortFilterProxyModel
{
    Q_OBJECT

public:
    explicit FilteredRows(KeyedModel &source, QObject *parent = nullptr);

    /// Names of columns are their ids, or as a person reads them; an unknown one is part of the text. Several words all have to match.
    /// `column:!` matches where that cell shows trouble, in any language.
    void setFilter(const QString &text);
    /// Rows at the top that match, also while none is shown in a view.
    [[nodiscard]] int matching() const { return rowCount(); }
    [[nodiscard]] const KeyedModel &source() const { return m_source; }
    /// The cell that is shown at @p index; an empty one if the row has none there.
    [[nodiscard]] const Cell &cell(const QModelIndex &index) const;

protected:
    [[nodiscard]] bool filterAcceptsRow(int row, const QModelIndex &parent) const override;
    [[nodiscard]] bool lessThan(const QModelIndex &left, const QModelIndex &right) const override;

private:
    struct Word
    {
        QString text;
        int column = -1; // any
        bool isUnwanted = false;
    };

    /// Places of the top rows in the order of one column, by their rows in the source; equal ones share a place.
    struct Ranks
    {
        int column = -1;
        int comparisons = 0; // made without them
        std::vector<int> places = {};
        bool isFlat = true; // so no row need be asked for its parent
    };

    [[nodiscard]] bool comesBefore(const Cell &one, const Cell &other) const;
    [[nodiscard]] Ranks ranksIn(int column) const;

    const KeyedModel &m_source;
    QCollator m_collator;
    std::vector<Word> m_words;
    mutable Ranks m_ranks; // of the source as it is
};

} // namespace mdash::console
