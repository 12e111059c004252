#include "features/outage/mode/journalkeeper.h"

#include "base/try.h"
#include "features/outage/copy/tableprobe.h"
#include "features/outage/journal/outageentries.h"
#include "platform/cluster/outagetimers.h"
#include "platform/cluster/setaside.h"

#include <QDir>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

QString JournalKeeper::pathOf(const QString &clusterId) const
{
    return u"%1/journal-%2.db"_s.arg(m_context.files.directory, clusterId);
}

bool JournalKeeper::exists(const QString &clusterId) const
{
    return QFile::exists(pathOf(clusterId));
}

Result<void> JournalKeeper::open(const QString &clusterId)
{
    if (m_clusterId == clusterId && m_journal)
        return {};
    m_clusterId = clusterId;
    m_journal.reset();
    TRY(m_context.files.createDirectory());
    m_journal = TRY(OutageJournal::open(pathOf(clusterId), m_context.files.dataDirectory));
    return {};
}

void JournalKeeper::remove()
{
    warnOfRejectedEntries();
    const auto journal = std::exchange(m_journal, nullptr);
    if (journal && !journal->hasRejectedEntries)
        static_cast<void>(m_stored.add(*journal, m_context.boot.now())); // the failed statement is logged
    if (journal && journal->hasRejectedEntries)
        static_cast<void>(setAside(m_context.files.dataDirectory, {pathOf(m_clusterId)}, u"the database has rejected entries"_s));
    else if (journal)
        removeSqliteFile(pathOf(m_clusterId));
}

void JournalKeeper::setOthersAside(const QString &clusterId)
{
    const OutageFiles &files = m_context.files;
    m_journal.reset();
    m_stored = {};
    QStringList paths{files.workingDirectory};
    for (const QFileInfo &file : QDir(files.directory).entryInfoList({u"journal-*.db"_s}, QDir::Files)) {
        if (file != QFileInfo(pathOf(clusterId)))
            paths.append(file.filePath());
    }
    if (const auto moved = setAside(files.dataDirectory, paths, u"the node has joined another cluster, or has lost its copy"_s); !moved)
        qWarning().noquote() << moved.error().detail;
}

void JournalKeeper::warnOfRejectedEntries()
{
    if (m_journal && m_journal->hasRejectedEntries)
        m_warnsUntil = m_context.boot.now() + 1h;
    if (m_warnsUntil == 0ms)
        return;
    m_context.warnings.set(
        {.kind = u"outage-entries-rejected"_s,
         .text = userText("outage.entriesRejected", u"Some of what happened in outage mode could not be stored."_s),
         .advice = userText("outage.entriesRejectedAdvice",
                            u"The cluster's events name the entries, and the node's log has the reasons. Create lost silences again."_s)},
        m_context.boot.now() < m_warnsUntil);
}

bool JournalKeeper::writeBack(JournalCursor &cursor, Millis time)
{
    const auto isDone = m_journal ? cursor.advance(*m_journal, m_context.workers, time) : true;
    const Millis now = m_context.boot.now();
    if (isDone.value_or(false) && m_failure.cursor == &cursor)
        m_failure = {};
    if (isDone || lacksConnection(isDone.error()))
        return isDone.value_or(false);
    if (m_failure.cursor != &cursor)
        m_failure = {&cursor, now};
    else if (now - m_failure.since >= timers::reconnection)
        m_failure.countsUntil = now + m_context.settings.beginsAfter + timers::maxFinishingTime;
    return false;
}

/// The posts are applied twice, because a delivery can restore the resolution of an alert that has been posted again since.
bool JournalKeeper::writeBackAlerting()
{
    return writeBackChanges() && writeBackPosts() && writeBack(m_deliveries, usualTime) && writeBack(m_postsAgain, usualTime);
}

bool JournalKeeper::writeBackRecords()
{
    if (!m_journal || m_context.boot.now() < m_recordsDueAt)
        return !m_journal;
    const auto isDone = m_records.advance(*m_journal, m_context.workers, 200ms);
    if (!isDone) // each attempt holds a lock for which others wait
        m_recordsDueAt = m_context.boot.now() + 30s;
    return isDone.value_or(false);
}

void JournalKeeper::rewind()
{
    for (JournalCursor *cursor : {&m_changes, &m_posts, &m_deliveries, &m_postsAgain, &m_records})
        cursor->rewind();
    m_failure = {};
}

void JournalKeeper::followLostCommits()
{
    const Millis now = m_context.boot.now();
    m_stored.prune(now);
    if ((!m_journal && m_stored.isEmpty()) || now < m_lossCheckDueAt)
        return;
    const auto read = [](OutageWork &work) {
        return work.database
            .selectOne(u"SELECT commits_lost_at FROM database_timeline"_s, {}, [](const Row &row) { return row.integer(0); })
            .map([](std::optional<qint64> time) { return time.value_or(0); });
    };
    // An open journal may have silences, which must be back before the alerts that were lost with them are flushed.
    const auto lostAt = m_lossCheck.poll(m_context.workers, read, m_journal ? WorkerCall<qint64>::usualPatience : 0ms);
    if (lostAt && !m_journal)
        m_lossCheckDueAt = now + timers::reconnection;
    if (!lostAt || lostAt->value_or(0) == 0 || *lostAt == m_commitsLostAt || !open(m_clusterId) || !m_stored.moveTo(*m_journal))
        return;
    m_commitsLostAt = **lostAt;
    rewind();
}

void JournalKeeper::noteRevocation(const ReceivedEvent &event, TimePoint time)
{
    const std::lock_guard lock(m_mutex);
    m_revocations.erase(m_revocations.begin(), std::ranges::find_if(m_revocations, [&](const OutageEntry &each) {
                            return fromEpochMillis(each.time) > time - m_context.settings.beginsAfter - 1min;
                        }));
    m_revocations.push_back(entryOfRevocation(event.id, event.payload, time));
}

Result<void> JournalKeeper::addRevocations()
{
    const std::lock_guard lock(m_mutex);
    TRY(m_journal->add(m_revocations));
    m_revocations.clear();
    return {};
}

} // namespace mdash
