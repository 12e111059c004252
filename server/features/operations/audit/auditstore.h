#pragma once

#include "api/audit.h"
#include "platform/storage/affectedobjects.h"

namespace mdash {

/// Selects events. Fields that are empty or 0 do not filter.
struct AuditFilter
{
    QString actor;
    QString kind, object; // of the event or an affected object; a kind without an object or words is only that of the event
    QString result; // as in AuditEvent
    qint64 from = 0, to = 0; // ms, inclusive
    qint64 below = 0; // an event id
    QStringList words = {}; // each must occur in the actor, a name or the reason
    bool listsAllAffected = false;
};

/// Accesses the table audit_event. Truncates strings to fit their columns. An event's id, time and result come from the database.
class AuditStore
{
public:
    explicit AuditStore(Database &database) : m_database(database) {}

    /// Returns the event's id.
    Result<qint64> insert(const AuditEvent &event);
    /// Like insert(), but as a deferred statement in the transaction of the audited write.
    Result<void> insertWithCommit(const AuditEvent &event);
    /// Like insert(). The event gets the objects that were noted for @p pending.
    Result<void> insertFor(PendingEvent pending, const AuditEvent &event);
    /// Sets the object, names, status, message and states of an event that has no status yet. Other events are never modified.
    Result<void> complete(const AuditEvent &event);

    /// Hides any credentials in the stored events.
    [[nodiscard]] Result<AuditPage> page(const AuditFilter &filter, qint64 limit);
    /// Deletes at most @p limit events that are older than @p kept, and as many of their objects. Returns the number of rows.
    Result<qint64> prune(std::chrono::milliseconds kept, qint64 limit);

private:
    [[nodiscard]] Result<std::vector<AuditEvent>> newest(const AuditFilter &filter, qint64 limit);

    Database &m_database;
};

/// An event for a write on @p node without a request. @p actorKind is "provisioning" or "command-line".
[[nodiscard]] AuditEvent localAuditEvent(const QString &node, const QString &actorKind, const QString &action, const QString &kind);

} // namespace mdash
