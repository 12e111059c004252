#include "platform/storage/affectedobjects.h"

#include "base/json.h"
#include "base/try.h"
#include "platform/storage/batchwrite.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

thread_local qint64 auditedEventId = 0;

constexpr AuditedTable auditedTables[] = {{"alert-rule"_L1, "alert_rule"_L1, "uid"_L1, "title"_L1},
                                          {"api-key"_L1, "api_token"_L1, "id"_L1, "name"_L1},
                                          {"dashboard"_L1, "dashboard"_L1, "uid"_L1, "title"_L1},
                                          {"data-source"_L1, "data_source"_L1, "uid"_L1, "name"_L1},
                                          {"folder"_L1, "folder"_L1, "uid"_L1, "title"_L1},
                                          {"invitation"_L1, "invitation"_L1, "code"_L1, "email"_L1},
                                          {"library-element"_L1, "library_element"_L1, "uid"_L1, "name"_L1},
                                          {"node"_L1, "cluster_node"_L1, "node_id"_L1, "name"_L1},
                                          {"organisation"_L1, "org"_L1, "id"_L1, "name"_L1},
                                          {"playlist"_L1, "playlist"_L1, "uid"_L1, "name"_L1},
                                          {"public-dashboard"_L1, "dashboard"_L1, "uid"_L1, "title"_L1},
                                          {"report"_L1, "report"_L1, "id"_L1, "definition"_L1, true},
                                          {"service-account"_L1, "user_account"_L1, "id"_L1, "name"_L1},
                                          {"silence"_L1, "alert_silence"_L1, "alert_silence.id"_L1, "comment"_L1}, // not a number
                                          {"snapshot"_L1, "dashboard_snapshot"_L1, "id"_L1, "name"_L1},
                                          {"team"_L1, "team"_L1, "id"_L1, "name"_L1},
                                          {"user"_L1, "user_account"_L1, "id"_L1, "login"_L1}};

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
    return auditedTables;
}

const AuditedTable *AuditedTable::of(const QString &kind)
{
    const auto *found = std::ranges::find_if(auditedTables, [&](const AuditedTable &each) { return each.kind == kind; });
    return found == std::end(auditedTables) ? nullptr : found;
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
    if (!AuditScope::isOpen())
        return {};
    return insertRows(database, u"audit_object"_s, {affectedRowOf(kind, change, key, name)});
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

QString fittedToColumn(const QString &text, qsizetype length)
{
    return text.left(length).replace(QChar::Null, QChar::ReplacementCharacter);
}

} // namespace mdash
