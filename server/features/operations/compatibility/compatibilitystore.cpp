#include "features/operations/compatibility/compatibilitystore.h"

#include "base/try.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables compatibilityTables{{u"compatibility"_s, Copied::ReadOnly, AlertingUse::Reads}};

Result<Behaviour> CompatibilityStore::behaviour()
{
    static const QString sql = u"SELECT "_s + column;
    return m_database.selectOne(sql, {}, [](const Row &row) { return behaviourIn(row, 0); }).map([](std::optional<Behaviour> found) {
        return found.value_or(Behaviour::Current);
    });
}

Result<void> CompatibilityStore::setBehaviour(Behaviour behaviour)
{
    TRY(m_database.execute(u"UPDATE compatibility SET is_legacy = ? WHERE one = 1"_s, {behaviour == Behaviour::Legacy}));
    return {};
}

Behaviour CompatibilityStore::behaviourIn(const Row &row, int index)
{
    return row.integer(index) != 0 ? Behaviour::Legacy : Behaviour::Current;
}

Result<bool> CompatibilityStore::ignoresPending()
{
    static const QString sql = u"SELECT "_s + ignoresPendingColumn;
    const auto found = TRY(m_database.selectOne(sql, {}, [](const Row &row) { return row.integer(0) != 0; }));
    return found.value_or(false);
}

Result<void> CompatibilityStore::setIgnoresPending(bool ignores)
{
    TRY(m_database.execute(u"UPDATE compatibility SET ignores_pending = ? WHERE one = 1"_s, {ignores}));
    return {};
}

Result<bool> CompatibilityStore::reportsVersion10()
{
    const auto found = TRY(
        m_database.selectOne(u"SELECT reports_version_10 FROM compatibility"_s, {}, [](const Row &row) { return row.integer(0) != 0; }));
    return found.value_or(false);
}

Result<bool> CompatibilityStore::splitsGroupsAtSpaces()
{
    const auto splits =
        TRY(m_database.selectOne(u"SELECT splits_groups_at_spaces FROM compatibility"_s, {}, [](const Row &row) { return row.truth(0); }));
    return splits.value_or(false);
}

} // namespace mdash
