#pragma once

#include "base/try.h"
#include "features/identity/people/nameindex.h"
#include "platform/storage/database.h"

namespace mdash {

/// The SQL for a list. Both statements select the id first.
struct NamedList
{
    QString key; // cache key; empty for a list that changes without NamesStore::recordChange()
    QString namesSql; // selects the whole list, in order
    SqlValues namesValues;
    int nameColumns = 1; // number of columns after the id
    QString rowsSql; // ends with the id column; `IN (…)` is appended
    SqlValues rowsValues{};
};

/// Paginates lists that are searched by name. The ids on a page come from memory, after one query has checked that the cache is current.
/// The rows are always read from the database.
class NamesStore
{
public:
    /// Without @p kept, each page reads all names of its list.
    NamesStore(Database &database, NameIndexCache *kept) : m_database(database), m_kept(kept) {}

    template<class Entry, class Read>
    [[nodiscard]] Result<ListPage<Entry>> page(const NamedList &list, const ListFilter &filter, Read read)
    {
        std::map<std::size_t, Entry> found;
        const auto total =
            TRY(forEachOnPage(list, filter, [&](std::size_t position, const Row &row) { found.emplace(position, read(row)); }));
        ListPage<Entry> ordered{{}, total};
        for (auto &each : found)
            ordered.rows.push_back(std::move(each.second));
        return ordered;
    }

    /// Call as the last statement of a transaction that adds, removes or renames an entry of a cached list. All such transactions lock this
    /// one row.
    Result<void> recordChange();
    /// Differs after each such change, and after each change of an account, a membership or a team.
    struct Stamp
    {
        QString text;
        qint64 newestTime = 0; // database ms
    };
    [[nodiscard]] Result<Stamp> stamp();

private:
    Result<qint64> forEachOnPage(const NamedList &list, const ListFilter &filter,
                                 const std::function<void(std::size_t, const Row &)> &read);
    Result<std::shared_ptr<const NameIndex>> currentIndex(const NamedList &list);
    Result<std::shared_ptr<const NameIndex>> readIndex(const NamedList &list);

    Database &m_database;
    NameIndexCache *m_kept;
};

} // namespace mdash
