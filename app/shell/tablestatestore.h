#pragma once

#include "shell/pageshelf.h"

#include <QJsonObject>

namespace mdash::console {

/// Columns, order and filter of each table of a window's pages, also of those that are not made yet.
class TableMemory final : public QObject
{
public:
    explicit TableMemory(PageShelf &shelf);

    /// Only of the tables that are not as their pages make them.
    [[nodiscard]] QJsonObject state() const;
    /// Tables that @p state does not name become as their pages make them.
    void restore(const QJsonObject &state);

private:
    void take(Page *page, int rank);
    void apply(const Page &page, const QJsonObject &state) const;

    PageShelf &m_shelf;
    QJsonObject m_usual, m_wanted; // by the names of tables
};

} // namespace mdash::console
