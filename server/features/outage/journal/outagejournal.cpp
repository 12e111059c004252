#include "features/outage/journal/outagejournal.h"

#include "base/try.h"
#include "features/outage/copy/copyfile.h"
#include "platform/cluster/setaside.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

Result<qint64> journalEndOf(Database &file)
{
    const auto end = TRY(file.selectOne(u"SELECT COALESCE(MAX(id), 0) FROM entry"_s, {}, [](const Row &row) { return row.integer(0); }));
    return end.value_or(0);
}

} // namespace

Result<std::shared_ptr<OutageJournal>> OutageJournal::open(const QString &path, const QString &dataDirectory)
{
    if (const auto intact = verifyCopy(path); !intact && intact.error().messageId == fileDamaged) {
        qCritical().noquote() << "the outage journal is damaged, and is set aside:" << intact.error().detail;
        TRY(setAside(dataDirectory, {path}, u"the journal is damaged"_s));
    }
    const auto file = TRY(Database::open(localFileOptions(path)));
    TRY(file->run(u"CREATE TABLE IF NOT EXISTS entry (id {serial}, kind TEXT, name TEXT, time BIGINT, body TEXT, UNIQUE (kind, name))"_s));
    const qint64 end = TRY(journalEndOf(*file));
    return std::make_shared<OutageJournal>(localFileOptions(path), end);
}

OutageJournal::OutageJournal(DatabaseOptions file, qint64 end) : m_file(std::move(file)), m_id(randomUid()), m_end(end) {}

Result<void> OutageJournal::add(const OutageEntries &entries)
{
    if (entries.empty())
        return {};
    const std::lock_guard lock(m_mutex);
    const auto file = TRY(Database::open(m_file));
    m_end = TRY(file->transact([&](Transaction &) -> Result<qint64> {
        for (const OutageEntry &each : entries) {
            TRY(file->execute(u"INSERT OR REPLACE INTO entry (kind, name, time, body) SELECT ?, ?, ?, ?"
                              " WHERE NOT EXISTS (SELECT 1 FROM entry WHERE kind = ? AND name = ? AND time >= ?)"_s,
                              {each.kind, each.key, each.time, SqlValue::text(each.body.text), each.kind, each.key, each.time}));
        }
        return journalEndOf(*file);
    }));
    return {};
}

Result<JournalPage> OutageJournal::after(qint64 position) const
{
    constexpr std::size_t enoughBytes = 1 << 20;
    const std::lock_guard lock(m_mutex);
    const auto file = TRY(Database::open(m_file));
    JournalPage page{m_id, m_end};
    std::size_t bytes = 0;
    TRY(file->forEach(u"SELECT id, kind, name, time, body FROM entry WHERE id > ? ORDER BY id LIMIT 256"_s, {position},
                      [&](const Row &row) {
                          if (bytes >= enoughBytes)
                              return;
                          page.end = row.integer(0);
                          page.entries.push_back({row.text(1), row.text(2), row.integer(3), {row.utf8(4)}});
                          bytes += page.entries.back().body.text.size();
                      }));
    return page;
}

} // namespace mdash
