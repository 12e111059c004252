#pragma once

#include "api/codec/described.h"
#include "platform/storage/database.h"

#include <atomic>
#include <mutex>

namespace mdash {

/// Something that happened during an outage. Of entries with the same kind and key, the latest counts.
struct OutageEntry
{
    // A node passes on kinds that it does not know.
    static constexpr QLatin1StringView delivery{"delivery"}, postedAlert{"alert"}, silence{"silence"}, session{"session"};
    static constexpr QLatin1StringView revocation{"revocation"}, audit{"audit"}, event{"event"}, result{"result"};
    static constexpr QLatin1StringView acknowledgement{"acknowledgement"}; // an evaluation has changed its end
    static constexpr QLatin1StringView signIn{"sign-in"}; // a session that began on a working copy

    QString kind, key;
    qint64 time = 0; // epoch ms by the database's clock
    RawJson body;
};
template<>
inline constexpr auto members<OutageEntry> = MemberList{member("kind", &OutageEntry::kind), member("key", &OutageEntry::key),
                                                        member("time", &OutageEntry::time), member("body", &OutageEntry::body)};
using OutageEntries = std::vector<OutageEntry>;

struct JournalPage
{
    QString journalId;
    qint64 end = 0; // the position after its entries
    OutageEntries entries{};
};
template<>
inline constexpr auto members<JournalPage> =
    MemberList{member("journalId", &JournalPage::journalId), member("end", &JournalPage::end), member("entries", &JournalPage::entries)};

/// The entries of this node and its peers, in a SQLite file. Nothing else is written back to the database. Thread-safe: each call has a
/// connection of its own.
class OutageJournal
{
public:
    /// Sets a damaged file aside.
    [[nodiscard]] static Result<std::shared_ptr<OutageJournal>> open(const QString &path, const QString &dataDirectory);
    OutageJournal(DatabaseOptions file, qint64 end);

    /// Ignores entries that are known or outdated. The others are on disk when this returns.
    Result<void> add(const OutageEntries &entries);
    /// The first entries after @p position, about a megabyte of them.
    [[nodiscard]] Result<JournalPage> after(qint64 position) const;
    [[nodiscard]] qint64 end() const { return m_end; }
    /// Positions are valid together with this.
    [[nodiscard]] const QString &id() const { return m_id; }

    std::atomic<bool> hasRejectedEntries{false}; // a database could not apply them

private:
    const DatabaseOptions m_file;
    const QString m_id;
    mutable std::mutex m_mutex; // held while the file is open
    std::atomic<qint64> m_end;
};

} // namespace mdash
