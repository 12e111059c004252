#pragma once

#include "base/id.h"
#include "platform/cluster/mustmatch.h"
#include "platform/storage/database.h"

#include <map>

namespace mdash {

/// The rows of provisioned_entry for one kind of object: what the files said when they were last applied to it.
class AppliedEntries
{
public:
    using Key = std::pair<OrgId, QString>;
    struct Entry
    {
        QString fileName{};
        QString wanted{}, stored{}; // of the entry, and of the object that it left
        friend bool operator==(const Entry &, const Entry &) = default;
    };

    AppliedEntries(Database &database, const Fingerprints &fingerprints, QString kind)
        : m_database(database), m_fingerprints(fingerprints), m_kind(std::move(kind))
    {}

    /// Call before each pass over the files.
    Result<void> load();
    [[nodiscard]] const std::map<Key, Entry> &all() const { return m_entries; }
    /// Null if there is none.
    [[nodiscard]] const Entry *find(const Key &key) const;
    Result<void> put(const Key &key, const Entry &entry);
    Result<void> removeIf(const std::function<bool(const Key &)> &isGone);
    /// A keyed hash, because @p values may be secrets.
    [[nodiscard]] QString print(const QStringList &values) const { return m_fingerprints.print(m_kind, values.join(QChar::Null)); }

private:
    Database &m_database;
    const Fingerprints &m_fingerprints;
    const QString m_kind;
    std::map<Key, Entry> m_entries;
};

} // namespace mdash
