#include "platform/storage/affectedobjects.h"

#include "base/json.h"
#include "base/try.h"
#include "platform/storage/batchwrite.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

thread_local qint64 auditedEventId = 0;

std::vector<AuditedTable> listAuditedTables()
{
    std::vector<AuditedTable> tables;
    for (const TableDeclaration &table : declaredTables()) {
        for (const AuditedAs &audited : table.audited)
            tables.push_back({audited, table.name});
    }
    std::ranges::sort(tables, {}, &AuditedTable::kind);
    return tables;
}

QString objectChangeName(ObjectChange change)
{
    switch (change) {
    case ObjectChange::Created: return u"created"_s;
    case ObjectChange::Deleted: return u"deleted"_s;
    case ObjectChange::Restored: return u"restored"_s;
    case ObjectChange::Changed: break;
    }
    return u"changed"_s;
}

ColumnValues affectedRowOf(const char *kind, ObjectChange change, const QString &key, const QString &name)
{
    return {
        {"event_id", auditedEventId},
        {"object_kind", QString::fromLatin1(kind)},
        {"object_key", fittedToColumn(key, 190)},
        {"object_name", fittedToColumn(name, 255)},
        {"change_kind", objectChangeName(change)},
    };
}

} // namespace

std::span<const AuditedTable> AuditedTable::all()
{
    static const std::vector<AuditedTable> tables = listAuditedTables();
    return tables;
}

const AuditedTable *AuditedTable::of(const QString &kind)
{
    const auto found = std::ranges::find_if(all(), [&](const AuditedTable &each) { return each.kind == kind; });
    return found == all().end() ? nullptr : &*found;
}

QString AuditedTable::nameAt(const Row &row, int column) const
{
    if (!isNameInJson)
        return row.text(column);
    const auto document = JsonDocument::parse(row.utf8(column));
    return document ? document->root()["name"].text() : QString();
}

AuditScope::AuditScope(qint64 eventId) : m_eventId(auditedEventId, eventId) {}

bool AuditScope::isOpen()
{
    return auditedEventId != 0;
}

Result<void> noteAffectedObject(Database &database, const char *kind, ObjectChange change, const QString &key, const QString &name)
{
    const NamedObject object{key, name};
    return noteAffectedObjects(database, kind, change, {&object, 1});
}

Result<void> noteAffectedObjects(Database &database, const char *kind, ObjectChange change, std::span<const NamedObject> objects)
{
    if (!AuditScope::isOpen())
        return {};
    std::vector<ColumnValues> rows;
    for (const NamedObject &object : objects)
        rows.push_back(affectedRowOf(kind, change, object.key, object.name));
    return insertRows(database, u"audit_object"_s, rows);
}

Result<void> noteAffected(Database &database, const char *kind, ObjectChange change, const QString &condition, const SqlValues &values)
{
    const AuditedTable *place = AuditedTable::of(QString::fromLatin1(kind));
    if (!place)
        return fail(ErrorCode::Internal, u"the audit kind %1 has no table"_s.arg(QLatin1StringView(kind)));
    if (!AuditScope::isOpen())
        return {};
    const QString keyColumn = place->key == "code"_L1 ? u"''"_s : QString(place->key); // a code is a credential
    const auto read = [&](const Row &row) {
        return affectedRowOf(kind, change, place->key == "id"_L1 ? QString::number(row.integer(0)) : row.text(0), place->nameAt(row, 1));
    };
    const auto rows =
        TRY(database.select(u"SELECT %1, %2 FROM %3 WHERE "_s.arg(keyColumn, place->name, place->table) + condition, values, read));
    return insertRows(database, u"audit_object"_s, rows);
}

Result<void> noteAffected(Database &database, const char *kind, ObjectChange change, const QString &condition, const SqlValues &leading,
                          const SqlValues &keys)
{
    return forKeyBatches(leading, keys, [&](const QString &list, const SqlValues &values) {
        return noteAffected(database, kind, change, condition.arg(list), values);
    });
}

QString fittedToColumn(const QString &text, qsizetype length)
{
    return text.left(length).replace(QChar::Null, QChar::ReplacementCharacter);
}

} // namespace mdash
