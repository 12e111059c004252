#pragma once

#include "features/alerting/received/receivedalertsservice.h"
#include "features/outage/journal/databasealert.h"
#include "features/outage/journal/silenceimport.h"
#include "platform/feature/workerbase.h"

namespace mdash {

[[nodiscard]] OutageEntries entriesOfPostedAlerts(OrgId orgId, const ReceivedAlerts &alerts, TimePoint postedAt);
/// For the cluster's event list.
[[nodiscard]] OutageEntry entryOfEvent(const QString &kind, const QString &nodeName, TimePoint time);
/// For an event of the topic "session" that a copy may lack.
[[nodiscard]] OutageEntry entryOfRevocation(qint64 eventId, const QString &payload, TimePoint time);

/// Applies entries of the outage journal to the worker's database, which is the working copy or the shared one. Safe to repeat, also by
/// several nodes at once.
class JournalImport
{
public:
    struct Services
    {
        NotificationConfigStore &configs;
        SilencesService &silences;
        ReceivedAlertsService &received;
        Authorizer &authorizer;
    };
    JournalImport(WorkerBase &worker, Services services);

    /// Fails only if the database is unavailable. An entry that it rejects is logged, and does not stop the others.
    Result<void> apply(const OutageEntries &entries);

    DatabaseAlert databaseAlert;

private:
    Result<void> applyOne(const OutageEntry &entry);
    Result<void> applyPostedAlerts(std::span<const OutageEntry> entries);
    Result<void> applyDelivery(const OutageEntry &entry);
    Result<void> applySession(const JsonValue &row);
    Result<void> applyRevocation(const OutageEntry &entry, const QString &payload);
    Result<void> insertOnce(const QString &table, const JsonValue &row, const QString &condition, const SqlValues &values);

    NodeBase &m_node;
    Database &m_database;
    const bool m_isOnCopy = m_node.outage.isOnCopy();
    JournalRows m_rows{m_database};
    SilenceImport m_silences;
    ReceivedAlertsService &m_received;
};

} // namespace mdash
