#include "features/identity/people/namesstore.h"

#include "base/computation.h"
#include "base/try.h"
#include "platform/crypto/random.h"
#include "platform/storage/tabledeclaration.h"

#include <QStringList>

#include <bit>
#include <unordered_map>

using namespace Qt::StringLiterals;

namespace mdash {

const DeclaredTables nameChangeTables{{u"name_change"_s, Copied::ReadOnly}};

namespace {

constexpr std::size_t maxIdsPerStatement = 256;

} // namespace

Result<void> NamesStore::recordChange()
{
    // The mark is random rather than a counter, because a database that lost its latest commits would repeat a counter value.
    TRY(m_database.execute(u"UPDATE name_change SET mark = ? WHERE one = 1"_s, {randomUid()}));
    return {};
}

Result<NamesStore::Stamp> NamesStore::stamp()
{
    Stamp found;
    TRY(m_database.forEach(
        u"SELECT mark, (SELECT MAX(updated_at) FROM user_account), (SELECT MAX(updated_at) FROM org_user),"
        " (SELECT MAX(updated_at) FROM team), (SELECT MAX(created_at) FROM team_member) FROM name_change WHERE one = 1"_s,
        {}, [&](const Row &row) {
            found.text = row.text(0);
            for (const int column : {1, 2, 3, 4}) {
                const qint64 time = row.optionalInteger(column).value_or(0);
                found.text += QString::number(time);
                found.newestTime = std::max(found.newestTime, time);
            }
        }));
    return found;
}

Result<std::shared_ptr<const NameIndex>> NamesStore::readIndex(const NamedList &list)
{
    const auto entries = TRY(m_database.select(list.namesSql, list.namesValues, [&](const Row &row) {
        NameIndex::Entry entry{row.integer(0), row.text(1)};
        for (int column = 2; column <= list.nameColumns; ++column)
            entry.names.append(u'\n').append(row.text(column));
        return entry;
    }));
    return std::make_shared<const NameIndex>(entries);
}

Result<std::shared_ptr<const NameIndex>> NamesStore::currentIndex(const NamedList &list)
{
    if (!m_kept || list.key.isEmpty())
        return readIndex(list);
    const Stamp present = TRY(stamp());
    if (auto kept = m_kept->find(present.text, list.key))
        return kept;
    const Computation withoutLimits({}); // other requests need it too, even if this one ends
    auto index = readIndex(list);
    if (index)
        m_kept->keep(present.text, list.key, *index);
    return index;
}

Result<qint64> NamesStore::forEachOnPage(const NamedList &list, const ListFilter &filter,
                                         const std::function<void(std::size_t, const Row &)> &read)
{
    const auto index = TRY(currentIndex(list));
    const ListPage<qint64> ids = index->find(filter);
    for (std::size_t first = 0; first < ids.rows.size(); first += maxIdsPerStatement) {
        const std::size_t count = std::min(maxIdsPerStatement, ids.rows.size() - first);
        SqlValues values = list.rowsValues;
        QStringList marks;
        std::unordered_map<qint64, std::size_t> places;
        // Pads the list to a power of two by repeating the last id, because each distinct SQL text is another prepared statement.
        for (std::size_t each = 0; each < std::bit_ceil(count); ++each) {
            const std::size_t position = first + std::min(each, count - 1);
            places[ids.rows[position]] = position;
            values.emplace_back(ids.rows[position]);
            marks += u"?"_s;
        }
        TRY(m_database.forEach(list.rowsSql + u" IN (%1)"_s.arg(marks.join(u',')), values,
                               [&](const Row &row) { read(places[row.integer(0)], row); }));
    }
    return ids.total;
}

} // namespace mdash
