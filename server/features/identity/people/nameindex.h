#pragma once

#include "features/identity/people/listpage.h"

#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace mdash {

/// The ordered ids of a list, searchable by any substring of their names. No index type common to all three databases can do that.
/// Thread-safe.
class NameIndex
{
public:
    struct Entry
    {
        qint64 id = 0;
        QString names; // one per line
    };
    explicit NameIndex(const std::vector<Entry> &entries);

    [[nodiscard]] ListPage<qint64> find(const ListFilter &filter) const;

private:
    [[nodiscard]] std::size_t bucketOf(std::string_view trigram) const;
    [[nodiscard]] std::vector<qint64> idsWith(std::string_view part) const;

    std::vector<qint64> m_ids;
    std::vector<std::string> m_names; // folded
    std::vector<std::vector<quint32>> m_places; // by bucket: the entries that contain one of its trigrams

    // Caches the last search, because its other pages are likely to be requested next.
    mutable std::mutex m_mutex;
    mutable std::string m_searched;
    mutable std::vector<qint64> m_found;
};

/// A node's cached name indexes, all from the same database state. Thread-safe.
class NameIndexCache
{
public:
    /// Null unless the index was cached with this @p stamp at most a minute ago.
    [[nodiscard]] std::shared_ptr<const NameIndex> find(const QString &stamp, const QString &key);
    void keep(const QString &stamp, const QString &key, std::shared_ptr<const NameIndex> index);

private:
    [[nodiscard]] bool isCurrent(const QString &stamp) const;

    std::mutex m_mutex;
    QString m_stamp;
    std::chrono::steady_clock::time_point m_since;
    std::map<QString, std::shared_ptr<const NameIndex>> m_indexes;
};

} // namespace mdash
