#include "features/alerting/delivery/deliveryjournal.h"

#include "platform/cluster/setaside.h"

#include <QFile>
#include <QFileInfo>

#include <fcntl.h>
#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using JournalEntry = DeliveryJournal::Entry;

enum JournalWord { KeyWord, FenceWord, AddedWord, ClaimedWord, EndedWord, ConfirmedWord, ReceiptWord, RecordWord, JournalWordCount };

QByteArray timeWord(TimePoint time)
{
    return QByteArray::number(epochMillisOf(time));
}

QByteArray lineWithChecksum(const QByteArrayList &words)
{
    const QByteArray text = words.join(' ');
    return text + ' ' + QByteArray::number(qChecksum(text)) + '\n';
}

/// Empty unless the line is intact and has @p count words before its checksum.
QByteArrayList checkedWords(const QByteArray &line, qsizetype count)
{
    QByteArrayList words = line.split(' ');
    words.removeLast();
    return words.size() == count && lineWithChecksum(words) == line ? words : QByteArrayList();
}

QByteArray journalLineOf(const JournalEntry &entry, const QByteArray &record)
{
    return lineWithChecksum({QByteArray::fromStdString(entry.idempotencyKey), QByteArray::number(entry.fence), timeWord(entry.addedAt),
                             timeWord(entry.claimedAt), timeWord(entry.endedAt), entry.isConfirmed ? "1" : "0",
                             QByteArray::fromStdString(entry.receipt).toBase64(), record.toBase64()});
}

JournalEntry journalEntryOf(const QByteArrayList &words)
{
    return {.idempotencyKey = words[KeyWord].toStdString(),
            .fence = words[FenceWord].toInt(),
            .addedAt = fromEpochMillis(words[AddedWord].toLongLong()),
            .claimedAt = fromEpochMillis(words.value(ClaimedWord).toLongLong()),
            .endedAt = fromEpochMillis(words.value(EndedWord).toLongLong()),
            .isConfirmed = words.value(ConfirmedWord) != "0",
            .receipt = QByteArray::fromBase64(words.value(ReceiptWord)).toStdString()};
}

bool openRegularFile(QFile &file)
{
    return QFileInfo(file).isFile() && file.open(QIODevice::ReadOnly);
}

void syncDirectoryOf(const QString &path)
{
    const int directory = ::open(QFile::encodeName(QFileInfo(path).path()).constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0)
        return;
    fsync(directory);
    ::close(directory);
}

/// Returns the offset of @p lines. A line break comes first, in case the last write was cut off.
Result<qint64> appendJournalLines(const QString &path, const QByteArray &lines)
{
    QFile file(path);
    const qint64 size = file.size();
    if (!file.open(QIODevice::Append, QFile::ReadOwner | QFile::WriteOwner) || !file.putChar('\n') || file.write(lines) != lines.size() ||
        !file.flush() || fsync(file.handle()) != 0)
        return fail(ErrorCode::Internal, u"%1 cannot be written: %2"_s.arg(path, file.errorString()));
    if (size == 0)
        syncDirectoryOf(path);
    return size + 1;
}

} // namespace

DeliveryJournal::DeliveryJournal(QString folder, const Clock &clock, qint64 maxFileBytes)
    : m_folder(std::move(folder)), m_checkpointPath(m_folder + u"/notify.checkpoint"_s), m_clock(clock), m_maxFileBytes(maxFileBytes)
{
    load(0);
    load(1);
    m_current = m_files[1].startedAt > m_files[0].startedAt ? 1 : 0;
}

QString DeliveryJournal::pathOf(std::size_t file) const
{
    return m_folder + u"/notify-%1.journal"_s.arg(file);
}

void DeliveryJournal::load(std::size_t file)
{
    QFile lines(pathOf(file));
    if (!openRegularFile(lines))
        return;
    m_files[file].bytes = lines.size();
    qint64 offset = 0;
    for (QByteArray line; !(line = lines.readLine()).isEmpty(); offset += line.size()) {
        if (const QByteArrayList words = checkedWords(line, JournalWordCount); !words.isEmpty())
            remember({journalEntryOf(words), file, offset});
    }
}

void DeliveryJournal::remember(Stored stored)
{
    if (File &file = m_files[stored.file]; file.startedAt == TimePoint())
        file.startedAt = stored.entry.addedAt;
    stored.entry.number = ++m_lastNumber;
    const auto rank = [](const Stored &each) { return std::pair(each.entry.isConfirmed, each.entry.fence); };
    const auto [known, isNew] = m_entries.try_emplace(stored.entry.idempotencyKey, stored);
    if (!isNew && rank(stored) >= rank(known->second))
        known->second = std::move(stored);
}

/// A failure shows in the write that follows.
void DeliveryJournal::switchFiles()
{
    m_current = 1 - m_current;
    m_files[m_current] = {};
    std::erase_if(m_entries, [this](const auto &each) { return each.second.file == m_current; });
    QFile::resize(pathOf(m_current), 0);
}

Result<void> DeliveryJournal::add(std::span<const Delivery> deliveries)
{
    if (deliveries.empty())
        return {};
    const TimePoint now = m_clock.now();
    const std::lock_guard lock(m_mutex);
    if (const File &file = m_files[m_current];
        file.bytes >= m_maxFileBytes || (file.startedAt != TimePoint() && file.startedAt < now - retention))
        switchFiles();
    std::vector<Stored> added;
    QByteArray lines;
    for (const auto &[message, endedAt, receipt, isConfirmed] : deliveries) {
        const Entry entry{message->idempotencyKey, message->fence, now, message->claimedAt, endedAt, isConfirmed, receipt};
        added.push_back({entry, m_current, lines.size(), message->journalRecord});
        lines += journalLineOf(entry, message->journalRecord);
    }
    const auto start = appendJournalLines(pathOf(m_current), lines);
    m_files[m_current].bytes += lines.size() + 1;
    for (Stored &stored : added) {
        stored.offset = start ? *start + stored.offset : -1;
        if (start)
            stored.unwrittenRecord.clear();
        remember(std::move(stored));
    }
    return start.map([](qint64) {});
}

bool DeliveryJournal::has(const std::string &idempotencyKey) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_entries.find(idempotencyKey);
    return found != m_entries.end() && found->second.entry.isConfirmed;
}

void DeliveryJournal::setAside()
{
    const std::lock_guard lock(m_mutex);
    if (!m_entries.empty()) // if that fails, it is more important that they are not replayed
        static_cast<void>(mdash::setAside(m_folder, {pathOf(0), pathOf(1)}, u"the database was restored or replaced"_s));
    switchFiles();
    switchFiles();
}

std::vector<JournalEntry> DeliveryJournal::entriesAfter(qint64 number) const
{
    std::vector<Entry> entries;
    const std::lock_guard lock(m_mutex);
    if (number >= m_lastNumber)
        return entries;
    for (const auto &[key, stored] : m_entries) {
        if (stored.entry.number > number)
            entries.push_back(stored.entry);
    }
    std::ranges::sort(entries, std::greater(), [](const Entry &each) { return std::pair(each.claimedAt, each.number); });
    return entries;
}

QByteArray DeliveryJournal::recordOf(const std::string &idempotencyKey) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_entries.find(idempotencyKey);
    if (found == m_entries.end())
        return {};
    const Stored &stored = found->second;
    QFile lines(pathOf(stored.file));
    if (stored.offset < 0 || !openRegularFile(lines) || !lines.seek(stored.offset))
        return stored.unwrittenRecord;
    const QByteArrayList words = checkedWords(lines.readLine(), JournalWordCount);
    return words.value(KeyWord).toStdString() == idempotencyKey ? QByteArray::fromBase64(words[RecordWord]) : QByteArray();
}

DeliveryJournal::Checkpoint DeliveryJournal::checkpoint() const
{
    QFile file(m_checkpointPath);
    const QByteArrayList words = openRegularFile(file) ? checkedWords(file.readLine(), 3) : QByteArrayList();
    return {QString::fromUtf8(words.value(0)), QString::fromUtf8(words.value(1)), fromEpochMillis(words.value(2).toLongLong())};
}

void DeliveryJournal::setCheckpoint(const Checkpoint &checkpoint)
{
    QFile file(m_checkpointPath);
    if (file.open(QIODevice::ReadWrite, QFile::ReadOwner | QFile::WriteOwner)) // overwrites in place, which works on a full disk
        file.write(lineWithChecksum({checkpoint.timelineId.toUtf8(), checkpoint.nodeId.toUtf8(), timeWord(checkpoint.writtenAt)}));
}

} // namespace mdash
