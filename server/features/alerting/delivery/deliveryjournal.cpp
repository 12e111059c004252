#include "features/alerting/delivery/deliveryjournal.h"

#include "base/epochtime.h"

#include <QFile>
#include <QSaveFile>

#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QByteArray journalLine(const std::string &idempotencyKey, const DeliveryJournal::Entry &entry)
{
    return QByteArray::fromStdString(idempotencyKey) + ' ' + QByteArray::number(entry.fence) + ' ' +
           QByteArray::number(epochMillisOf(entry.at)) + '\n';
}

Error cannotWrite(const QFileDevice &file)
{
    return {ErrorCode::Internal, u"%1 cannot be written: %2"_s.arg(file.fileName(), file.errorString()), {}, {}};
}

} // namespace

DeliveryJournal::DeliveryJournal(const QString &folder, const Clock &clock) : m_path(folder + u"/notify.journal"_s), m_clock(clock)
{
    QFile file(m_path);
    if (!file.open(QIODevice::ReadOnly))
        return;
    while (!file.atEnd()) {
        const QList<QByteArray> words = file.readLine().trimmed().split(' ');
        if (words.size() == 3) // otherwise the node crashed while writing the line
            m_entries[words[0].toStdString()] = {words[1].toInt(), fromEpochMillis(words[2].toLongLong())};
    }
}

Result<void> DeliveryJournal::add(const std::string &idempotencyKey, int fence)
{
    const Entry entry{fence, m_clock.now()};
    const std::lock_guard lock(m_mutex);
    m_entries[idempotencyKey] = entry;
    if (entry.at - m_rewrittenAt > retention)
        return rewrite();
    QFile file(m_path);
    const QByteArray line = journalLine(idempotencyKey, entry);
    if (!file.open(QIODevice::Append) || file.write(line) != line.size() || !file.flush() || fsync(file.handle()) != 0)
        return tl::unexpected(cannotWrite(file));
    return {};
}

bool DeliveryJournal::has(const std::string &idempotencyKey) const
{
    const std::lock_guard lock(m_mutex);
    return m_entries.contains(idempotencyKey);
}

std::map<std::string, DeliveryJournal::Entry> DeliveryJournal::entries() const
{
    const std::lock_guard lock(m_mutex);
    return m_entries;
}

/// Rewrites the file without expired entries.
Result<void> DeliveryJournal::rewrite()
{
    const TimePoint now = m_clock.now();
    std::erase_if(m_entries, [now](const auto &each) { return now - each.second.at > retention; });
    QSaveFile file(m_path);
    if (!file.open(QIODevice::WriteOnly))
        return tl::unexpected(cannotWrite(file));
    for (const auto &[idempotencyKey, entry] : m_entries)
        file.write(journalLine(idempotencyKey, entry));
    if (!file.flush() || fsync(file.handle()) != 0 || !file.commit())
        return tl::unexpected(cannotWrite(file));
    m_rewrittenAt = now;
    return {};
}

} // namespace mdash
