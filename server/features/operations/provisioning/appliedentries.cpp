#include "features/operations/provisioning/appliedentries.h"

#include "base/try.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> AppliedEntries::load()
{
    m_entries.clear();
    return m_database.forEach(
        u"SELECT org_id, entry_key, file_name, wanted, stored_print FROM provisioned_entry WHERE kind = ?"_s, {m_kind},
        [&](const Row &row) { m_entries[{row.id<OrgId>(0), row.text(1)}] = {row.text(2), row.text(3), row.text(4)}; });
}

const AppliedEntries::Entry *AppliedEntries::find(const Key &key) const
{
    const auto found = m_entries.find(key);
    return found == m_entries.end() ? nullptr : &found->second;
}

Result<void> AppliedEntries::put(const Key &key, const Entry &entry)
{
    if (const Entry *known = find(key); known && *known == entry)
        return {};
    TRY(m_database.execute(m_database.dialect().upsert(u"provisioned_entry"_s, {u"org_id"_s, u"kind"_s, u"entry_key"_s},
                                                       {u"file_name"_s, u"wanted"_s, u"stored_print"_s}),
                           {key.first, m_kind, key.second, entry.fileName, entry.wanted, entry.stored}));
    m_entries[key] = entry;
    return {};
}

Result<void> AppliedEntries::removeIf(const std::function<bool(const Key &)> &isGone)
{
    for (const auto &[key, entry] : m_entries) {
        if (isGone(key))
            TRY(m_database.execute(u"DELETE FROM provisioned_entry WHERE org_id = ? AND kind = ? AND entry_key = ?"_s,
                                   {key.first, m_kind, key.second}));
    }
    std::erase_if(m_entries, [&](const auto &each) { return isGone(each.first); });
    return {};
}

} // namespace mdash
