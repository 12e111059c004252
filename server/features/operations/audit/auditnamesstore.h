#pragma once

#include "api/audit.h"
#include "base/json.h"
#include "platform/storage/conditions.h"

namespace mdash {

/// Finds the names of the objects that audit events refer to by key. A name that cannot be read is empty: it never fails a write.
class AuditNamesStore
{
public:
    explicit AuditNamesStore(Database &database) : m_database(database) {}

    /// The current name of the object of @p kind with the uid, or the id if it has no uid, @p key.
    [[nodiscard]] QString current(const QString &kind, qint64 orgId, const QString &key);
    /// The uid of the dashboard, folder or data source with the numeric @p id.
    [[nodiscard]] QString uidOf(const QString &kind, qint64 orgId, const QString &id);
    /// As current(); for a deleted object, the name in its newest event.
    [[nodiscard]] QString lastKnown(const QString &kind, qint64 orgId, const QString &key);
    /// Adds the names of the organisations, and those of the objects where an older node recorded none.
    void complete(std::vector<AuditEvent> &events);
    /// Keeps the events whose actor, names, key or reason contain @p word, ignoring case.
    void requireWord(SqlConditions &where, const QString &word) const;

private:
    [[nodiscard]] QString firstText(const QString &sql, const SqlValues &values);

    Database &m_database;
};

/// The name in @p state, which is an object of @p kind as a route shows or takes it.
[[nodiscard]] QString auditNameIn(const JsonValue &state, const QString &kind);
/// The same of a recorded state. Of a list, the name in its first element.
[[nodiscard]] QString auditNameIn(const std::optional<RawJson> &state, const QString &kind);

} // namespace mdash
