#include "features/identity/people/nameindex.h"

#include <algorithm>

namespace mdash {
namespace {

constexpr std::size_t trigramLength = 3;
constexpr std::size_t maxCachedNameIndexes = 256;
/// Indexes expire, because a row that is deleted by hand does not update the change mark.
constexpr std::chrono::minutes maxCachedNamesLength{1};

ListPage<qint64> pageOfIds(const std::vector<qint64> &ids, const ListFilter &filter)
{
    const auto total = static_cast<qint64>(ids.size());
    const qint64 first = std::min(filter.offset, total);
    return {{ids.begin() + first, ids.begin() + first + std::min(filter.limit, total - first)}, total};
}

} // namespace

NameIndex::NameIndex(const std::vector<Entry> &entries) : m_places(entries.size() + 1)
{
    for (const Entry &entry : entries) {
        const auto place = static_cast<quint32>(m_ids.size());
        m_ids.push_back(entry.id);
        const std::string_view text = m_names.emplace_back(entry.names.toCaseFolded().toStdString());
        for (std::size_t at = 0; at + trigramLength <= text.size(); ++at) {
            std::vector<quint32> &places = m_places[bucketOf(text.substr(at, trigramLength))];
            if (places.empty() || places.back() != place)
                places.push_back(place);
        }
    }
}

std::size_t NameIndex::bucketOf(std::string_view trigram) const
{
    return std::hash<std::string_view>()(trigram) % m_places.size();
}

std::vector<qint64> NameIndex::idsWith(std::string_view part) const
{
    std::vector<qint64> ids;
    const auto style = [&](std::size_t position) {
        if (m_names[position].find(part) != std::string::npos)
            ids.push_back(m_ids[position]);
    };
    const std::vector<quint32> *minCount = nullptr;
    for (std::size_t at = 0; at + trigramLength <= part.size(); ++at) {
        const std::vector<quint32> &places = m_places[bucketOf(part.substr(at, trigramLength))];
        if (!minCount || places.size() < minCount->size())
            minCount = &places;
    }
    if (minCount) {
        std::ranges::for_each(*minCount, style);
        return ids;
    }
    for (std::size_t position = 0; position < m_ids.size(); ++position)
        style(position);
    return ids;
}

ListPage<qint64> NameIndex::find(const ListFilter &filter) const
{
    if (filter.query.isEmpty())
        return pageOfIds(m_ids, filter);
    const std::string part = filter.query.toCaseFolded().toStdString();
    const std::scoped_lock lock(m_mutex);
    if (part != m_searched) {
        m_found = idsWith(part);
        m_searched = part;
    }
    return pageOfIds(m_found, filter);
}

bool NameIndexCache::isCurrent(const QString &stamp) const
{
    return stamp == m_stamp && std::chrono::steady_clock::now() - m_since < maxCachedNamesLength;
}

std::shared_ptr<const NameIndex> NameIndexCache::find(const QString &stamp, const QString &key)
{
    const std::scoped_lock lock(m_mutex);
    const auto found = m_indexes.find(key);
    return found != m_indexes.end() && isCurrent(stamp) ? found->second : nullptr;
}

void NameIndexCache::keep(const QString &stamp, const QString &key, std::shared_ptr<const NameIndex> index)
{
    const std::scoped_lock lock(m_mutex);
    if (!isCurrent(stamp) || m_indexes.size() >= maxCachedNameIndexes) {
        m_indexes.clear();
        m_stamp = stamp;
        m_since = std::chrono::steady_clock::now();
    }
    m_indexes[key] = std::move(index);
}

} // namespace mdash
