#pragma once

#include "api/audit.h"
#include "base/json.h"
#include "platform/storage/conditions.h"

namespace mdash {

/// Looks up the names of the objects that audit events refer to by key. A name that cannot be read is empty, so a look-up never fails a
/// write.
class AuditNamesStore
{
public:
    explicit AuditNamesStore(Database &database) : m_database(database) {}

    /// The current name of an object of @p kind. @p key is its uid, or its id if it has no uid.
    [[nodiscard]] QString current(const QString &kind, qint64 orgId, const QString &key);
    /// The uid of the dashboard, folder or data source with the numeric @p id.
    [[nodiscard]] QString uidOf(const QString &kind, qint64 orgId, const QString &id);
    /// The id of the user whose password @p code can reset.
    [[nodiscard]] QString userOfResetCode(const QString &code);
    /// Like current(). For a deleted object, returns the name in its latest event.
    [[nodiscard]] QString lastKnown(const QString &kind, qint64 orgId, const QString &key);
    /// Adds the organisation names, and the object names that were not recorded.
    void complete(std::vector<AuditEvent> &events);
    /// Restricts to events whose actor, names, key, reason or affected objects contain @p word, ignoring case.
    void requireWord(SqlConditions &where, const QString &word) const;

private:
    [[nodiscard]] QString firstText(const QString &sql, const SqlValues &values);

    Database &m_database;
};

/// The name in @p state, which is an object of @p kind from a request or response body.
[[nodiscard]] QString auditNameIn(const JsonValue &state, const QString &kind);
/// The same for a recorded state. For an array, returns the name in its first element.
[[nodiscard]] QString auditNameIn(const std::optional<RawJson> &state, const QString &kind);

} // namespace mdash
