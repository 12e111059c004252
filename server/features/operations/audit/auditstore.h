#pragma once

#include "api/audit.h"
#include "platform/storage/database.h"

namespace mdash {

/// Which events are wanted; what is empty or 0 does not choose.
struct AuditFilter
{
    QString actor, kind, object;
    QString result; // as AuditEvent's
    qint64 from = 0, to = 0; // ms, both included
    qint64 below = 0; // an id
    QStringList words = {}; // each is part of the actor, a name or the reason
};

/// Rows of audit_event. Texts are cut to their columns. Id, time and result of an event are the database's to say.
class AuditStore
{
public:
    explicit AuditStore(Database &database) : m_database(database) {}

    /// Answers its id.
    Result<qint64> insert(const AuditEvent &event);
    /// The same as a deferred statement of the transaction whose write it tells of.
    Result<void> insertWithCommit(const AuditEvent &event);
    /// Gives an event without a status its object, names, status, message and states. No other is ever changed.
    Result<void> complete(const AuditEvent &event);

    [[nodiscard]] Result<AuditPage> page(const AuditFilter &filter, qint64 limit);
    /// Deletes at most @p most events that are older than @p kept. Answers how many.
    Result<qint64> prune(std::chrono::milliseconds kept, qint64 most);

private:
    Database &m_database;
};

/// Of a write that was made on @p node without a request: @p actorKind is "provisioning" or "command-line".
[[nodiscard]] AuditEvent localAuditEvent(const QString &node, const QString &actorKind, const QString &action, const QString &kind);

} // namespace mdash
