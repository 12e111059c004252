#include "features/outage/mode/storeddeliveries.h"

#include "base/try.h"
#include "features/alerting/delivery/deliveryjournal.h"

namespace mdash {

Result<void> StoredDeliveries::add(const OutageJournal &journal, Millis now)
{
    for (qint64 position = 0; position < journal.end();) {
        JournalPage page = TRY(journal.after(position));
        if (page.entries.empty())
            break;
        position = page.end;
        for (OutageEntry &entry : page.entries) {
            if (entry.kind == OutageEntry::delivery)
                m_bytes += std::ssize(m_entries.emplace_back(now, std::move(entry)).second.body.text);
        }
        prune(now);
    }
    return {};
}

void StoredDeliveries::prune(Millis now)
{
    while (!isEmpty() && (m_bytes > DeliveryJournal::defaultFileBytes || m_entries.front().first < now - DeliveryJournal::retention)) {
        m_bytes -= std::ssize(m_entries.front().second.body.text);
        m_entries.pop_front();
    }
}

Result<void> StoredDeliveries::moveTo(OutageJournal &journal)
{
    OutageEntries entries;
    for (const auto &[storedAt, entry] : m_entries)
        entries.push_back(entry);
    TRY(journal.add(entries));
    *this = {};
    return {};
}

} // namespace mdash
