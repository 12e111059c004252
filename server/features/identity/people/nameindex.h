#pragma once

#include "features/people/listpage.h"

#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace mdash {

/// The ids of a list in its order, found by any part of their names: no index that all three databases have does that. Thread-safe.
class NameIndex
{
public:
    struct Entry
    {
        qint64 id = 0;
        QString names; // a line each
    };
    explicit NameIndex(const std::vector<Entry> &entries);

    [[nodiscard]] ListPage<qint64> find(const ListFilter &filter) const;

private:
    [[nodiscard]] std::size_t bucketOf(std::string_view trigram) const;
    [[nodiscard]] std::vector<qint64> idsWith(std::string_view part) const;

    std::vector<qint64> m_ids;
    std::vector<std::string> m_names; // folded
    std::vector<std::vector<quint32>> m_places; // by bucket: the entries that have one of its trigrams

    // The newest search, whose other pages are asked for next.
    mutable std::mutex m_mutex;
    mutable std::string m_searched;
    mutable std::vector<qint64> m_found;
};

/// The indexes that a node keeps, all of one state of the database. Thread-safe.
class KeptNameIndexes
{
public:
    /// Null unless it was kept under this @p stamp, at most a minute ago.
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
