#pragma once

#include "features/alerting/received/receivedalertsservice.h"
#include "features/outage/journal/databasealert.h"
#include "features/outage/journal/journalrows.h"
#include "features/outage/journal/outagejournal.h"

namespace mdash {

/// Applies entries of the outage journal to a database, which is the working copy or the shared one. Safe to repeat, also by several
/// nodes at once. One per worker.
class JournalImport
{
public:
    struct Services
    {
        NotificationConfigStore &configs;
        ReceivedAlertsService &received;
        std::function<Result<void>(const OutageEntry &, const JsonValue &body)> requireAuthor; // see SilenceAuthors
        std::function<TimePoint()> now; // by the database's clock
        Millis logRetention;
        QString ownerOnCopy{}; // "node id/incarnation"; empty for the shared database
    };
    JournalImport(Database &database, Services services)
        : databaseAlert(database, services.configs), m_database(database), m_services(std::move(services))
    {}

    /// Entries that do not stop the others.
    struct Skipped
    {
        OutageEntries rejected, locked; // the second are deliveries whose own rows are locked
    };
    /// Fails only if the database is unavailable.
    Result<Skipped> apply(const OutageEntries &entries);

    DatabaseAlert databaseAlert;

private:
    Result<void> applyOne(const OutageEntry &entry);
    Result<void> applyPostedAlerts(std::span<const OutageEntry> entries);
    Result<void> applyDelivery(const OutageEntry &entry);
    Result<void> applySilence(const OutageEntry &entry, const JsonValue &body);
    Result<void> endSilence(const OutageEntry &entry, const QString &author);
    Result<void> applyAcknowledgement(const OutageEntry &entry, const JsonValue &body);
    Result<void> applySignIn(const OutageEntry &entry, const JsonValue &body);
    Result<void> applySession(const JsonValue &row);
    Result<void> applyRevocation(const OutageEntry &entry, const QString &payload);
    Result<void> insertOnce(const QString &table, const JsonValue &row, const QString &condition, const SqlValues &values);

    Database &m_database;
    const Services m_services;
    const bool m_isOnCopy = !m_services.ownerOnCopy.isEmpty();
    JournalRows m_rows{m_database};
};

} // namespace mdash
