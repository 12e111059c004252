#pragma once

#include "api/audit.h"
#include "platform/storage/database.h"

namespace mdash {

/// Selects events. Fields that are empty or 0 do not filter.
struct AuditFilter
{
    QString actor, kind, object;
    QString result; // as in AuditEvent
    qint64 from = 0, to = 0; // ms, inclusive
    qint64 below = 0; // an event id
    QStringList words = {}; // each must occur in the actor, a name or the reason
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
    /// Sets the object, names, status, message and states of an event that has no status yet. Other events are never modified.
    Result<void> complete(const AuditEvent &event);

    [[nodiscard]] Result<AuditPage> page(const AuditFilter &filter, qint64 limit);
    /// Deletes at most @p limit events that are older than @p kept, and returns their number.
    Result<qint64> prune(std::chrono::milliseconds kept, qint64 limit);

private:
    Database &m_database;
};

/// An event for a write on @p node without a request. @p actorKind is "provisioning" or "command-line".
[[nodiscard]] AuditEvent localAuditEvent(const QString &node, const QString &actorKind, const QString &action, const QString &kind);

} // namespace mdash
