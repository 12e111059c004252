#include "features/outage/mode/journalkeeper.h"

#include "base/try.h"
#include "features/outage/journal/journalimport.h"

#include <QFile>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

QString JournalKeeper::pathOf(const QString &clusterId) const
{
    return u"%1/journal-%2.db"_s.arg(m_files.directory, clusterId);
}

bool JournalKeeper::exists(const QString &clusterId) const
{
    return QFile::exists(pathOf(clusterId));
}

Result<void> JournalKeeper::open(const QString &clusterId)
{
    if (std::exchange(m_clusterId, clusterId) == clusterId && m_journal)
        return {};
    m_journal.reset();
    TRY(m_files.createDirectory());
    m_journal = TRY(OutageJournal::open(pathOf(clusterId)));
    return {};
}

void JournalKeeper::remove()
{
    if (std::exchange(m_journal, nullptr))
        removeSqliteFile(pathOf(m_clusterId));
}

void JournalKeeper::noteRevocation(const ReceivedEvent &event, TimePoint time)
{
    const std::lock_guard lock(m_mutex);
    m_revocations.erase(m_revocations.begin(), std::ranges::find_if(m_revocations, [&](const OutageEntry &each) {
                            return fromEpochMillis(each.time) > time - 1min;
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
