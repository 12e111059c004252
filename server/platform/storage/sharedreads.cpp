#include "platform/storage/sharedreads.h"

#include <QHash>

namespace mdash {

SharedReads::Slot &SharedReads::slotOf(const QString &sql, const SqlValues &values)
{
    std::size_t hash = qHash(sql);
    for (const SqlValue &value : values) {
        if (const auto *text = std::get_if<QString>(&value.content()))
            hash = qHash(*text, hash);
        else if (const auto *number = std::get_if<qint64>(&value.content()))
            hash = qHash(*number, hash);
    }
    return m_slots[hash % m_slots.size()];
}

SharedReads::CachedResult SharedReads::find(const QString &sql, const SqlValues &values, Instant since)
{
    Slot &slot = slotOf(sql, values);
    const std::lock_guard lock(slot.mutex);
    return slot.requestedAt > since && slot.sql == sql && slot.values == values ? slot.result : nullptr;
}

void SharedReads::put(const QString &sql, const SqlValues &values, Instant requestedAt, std::any result)
{
    CachedResult created = std::make_shared<const std::any>(std::move(result));
    Slot &slot = slotOf(sql, values);
    const std::lock_guard lock(slot.mutex);
    if (slot.requestedAt > requestedAt)
        return;
    slot.sql = sql;
    slot.values = values;
    slot.requestedAt = requestedAt;
    slot.result.swap(created);
}

} // namespace mdash
