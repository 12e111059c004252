#pragma once

#include "platform/storage/database.h"
#include "platform/storage/tabledeclaration.h"

#include <QScopedValueRollback>

#include <span>

namespace mdash {

/// Where the objects of an audit kind are stored, according to the declarations of the tables.
struct AuditedTable : AuditedAs
{
    QString table;

    [[nodiscard]] static std::span<const AuditedTable> all();
    /// Null if @p kind has no table.
    [[nodiscard]] static const AuditedTable *of(const QString &kind);
    [[nodiscard]] QString nameAt(const Row &row, int column) const;
};

/// An event that is stored after its work. It then takes over the objects that were noted for it, also by an interrupted attempt.
enum class PendingEvent { Provisioning = -1, AlertImport = -2 };

/// While it exists, noteAffected() on this thread adds objects to an audit event. Otherwise noteAffected() does nothing.
class AuditScope
{
public:
    explicit AuditScope(qint64 eventId);
    explicit AuditScope(PendingEvent event) : AuditScope(static_cast<qint64>(event)) {}
    [[nodiscard]] static bool isOpen();

private:
    QScopedValueRollback<qint64> m_eventId;
};

enum class ObjectChange { Created, Changed, Deleted, Restored };

/// Lets the audit log find the current write by an object that the request may not name. Call it in the transaction of the change, so that
/// both are committed or neither is.
Result<void> noteAffectedObject(Database &database, const char *kind, ObjectChange change, const QString &key, const QString &name);
struct NamedObject
{
    QString key, name;
};
Result<void> noteAffectedObjects(Database &database, const char *kind, ObjectChange change, std::span<const NamedObject> objects);
/// The same for each row that meets @p condition in the table of @p kind. Call it before deleting them.
Result<void> noteAffected(Database &database, const char *kind, ObjectChange change, const QString &condition, const SqlValues &values);
/// As above. `%1` in @p condition is the list of @p keys, as in selectByKeys().
Result<void> noteAffected(Database &database, const char *kind, ObjectChange change, const QString &condition, const SqlValues &leading,
                          const SqlValues &keys);

/// Client input must never prevent a write from being recorded.
[[nodiscard]] QString fittedToColumn(const QString &text, qsizetype length);

} // namespace mdash
