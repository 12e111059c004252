#pragma once

#include "features/people/nameindex.h"
#include "platform/storage/database.h"

namespace mdash {

/// How a list is read. Both statements select the id first.
struct NamedList
{
    QString key; // under which its names are kept; empty for a list that changes without NamesStore::noteChange()
    QString namesSql; // all of the list, in order
    SqlValues namesValues;
    int nameColumns = 1; // that follow the id
    QString rowsSql; // ends with the column of the id; `IN (…)` is added
    SqlValues rowsValues{};
};

/// Pages of lists that are searched by name. Who is on a page is found in memory, after one look at whether that is as the database
/// has it; the rows are always read.
class NamesStore
{
public:
    /// Without @p kept each page reads all names of its list.
    NamesStore(Database &database, KeptNameIndexes *kept) : m_database(database), m_kept(kept) {}

    template<class Entry, class Read>
    [[nodiscard]] Result<ListPage<Entry>> page(const NamedList &list, const ListFilter &filter, Read read)
    {
        std::map<std::size_t, Entry> found;
        const auto total = forEachOnPage(list, filter, [&](std::size_t place, const Row &row) { found.emplace(place, read(row)); });
        if (!total)
            return tl::unexpected(total.error());
        ListPage<Entry> ordered{{}, *total};
        for (auto &each : found)
            ordered.rows.push_back(std::move(each.second));
        return ordered;
    }

    /// The last statement of a transaction that adds to a kept list, takes from it or renames: all of them need this one row.
    Result<void> noteChange();

private:
    Result<qint64> forEachOnPage(const NamedList &list, const ListFilter &filter,
                                 const std::function<void(std::size_t, const Row &)> &read);
    Result<std::shared_ptr<const NameIndex>> currentIndex(const NamedList &list);
    Result<std::shared_ptr<const NameIndex>> readIndex(const NamedList &list);

    Database &m_database;
    KeptNameIndexes *m_kept;
};

} // namespace mdash
