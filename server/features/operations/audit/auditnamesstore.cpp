#include "features/operations/audit/auditnamesstore.h"

#include "features/identity/passwordresets/passwordresetsstore.h"
#include "platform/crypto/digest.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/dialect.h"

#include <algorithm>
#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// PostgreSQL rejects a parameter that contains NUL. MariaDB would compare a key that is longer than any column can hold.
bool isUsableAuditKey(const QString &key)
{
    return !key.isEmpty() && key.size() <= 190 && !key.contains(QChar::Null);
}

} // namespace

QString AuditNamesStore::firstText(const QString &sql, const SqlValues &values)
{
    return m_database.selectOne(sql, values, [](const Row &row) { return row.text(0); }).value_or(std::nullopt).value_or(QString());
}

QString AuditNamesStore::current(const QString &kind, qint64 orgId, const QString &key)
{
    const AuditedTable *place = AuditedTable::of(kind);
    if (!place || !isUsableAuditKey(key))
        return {};
    SqlConditions where(place->key + u" = ?"_s, {place->key == "id"_L1 ? SqlValue(key.toLongLong()) : SqlValue(key)});
    if (place->key == "uid"_L1)
        where.add(u"org_id = ?"_s, {orgId});
    const auto name = m_database.selectOne(u"SELECT %1 FROM %2"_s.arg(place->name, place->table) + where.sql, where.values,
                                           [place](const Row &row) { return place->nameAt(row, 0); });
    return name.value_or(std::nullopt).value_or(QString());
}

QString AuditNamesStore::uidOf(const QString &kind, qint64 orgId, const QString &id)
{
    const AuditedTable *place = AuditedTable::of(kind);
    if (!place || place->key != "uid"_L1)
        return {};
    return firstText(u"SELECT uid FROM %1 WHERE id = ? AND org_id = ?"_s.arg(place->table), {id.toLongLong(), orgId});
}

QString AuditNamesStore::userOfResetCode(const QString &code)
{
    const auto user = PasswordResetsStore(m_database).find(QString::fromLatin1(sha256Hex(code.toUtf8()))).value_or(std::nullopt);
    return user ? QString::number(user->value) : QString();
}

QString AuditNamesStore::lastKnown(const QString &kind, qint64 orgId, const QString &key)
{
    const QString name = current(kind, orgId, key);
    if (!name.isEmpty() || !isUsableAuditKey(key))
        return name;
    return firstText(
        u"SELECT object_name, id FROM audit_event WHERE object_key = ? AND object_kind = ? AND org_id = ? AND object_name <> ''"
        " UNION ALL SELECT o.object_name, e.id FROM audit_object o JOIN audit_event e ON e.id = o.event_id"
        " WHERE o.object_key = ? AND o.object_kind = ? AND e.org_id = ? ORDER BY 2 DESC LIMIT 1"_s,
        {key, kind, orgId, key, kind, orgId});
}

void AuditNamesStore::complete(std::vector<AuditEvent> &events)
{
    std::map<std::tuple<QString, qint64, QString>, QString> known;
    const auto nameOf = [&](const QString &kind, qint64 orgId, const QString &key) {
        const auto [entry, isNew] = known.try_emplace({kind, orgId, key});
        if (isNew)
            entry->second = current(kind, orgId, key);
        return entry->second;
    };
    for (AuditEvent &event : events) {
        if (event.orgId > 0)
            event.orgName = nameOf(u"organisation"_s, 0, QString::number(event.orgId));
        if (!event.objectName.isEmpty() || event.object.isEmpty())
            continue;
        event.objectName = nameOf(event.kind, event.orgId, event.object);
        if (event.objectName.isEmpty() && event.before && event.before->text.starts_with('{'))
            event.objectName = auditNameIn(event.before, event.kind);
    }
}

/// No index supports a substring search, so events are scanned from the newest until a page is full.
void AuditNamesStore::requireWord(SqlConditions &where, const QString &word) const
{
    const auto has = [this](const QString &column) { return m_database.dialect().containsIgnoringCase(column); };
    QStringList unnamed{has(u"old_state"_s), has(u"new_state"_s)};
    for (const AuditedTable &place : AuditedTable::all()) {
        unnamed.append(u"(object_kind = '%1' AND object_key IN (SELECT %2 FROM %3 WHERE %4))"_s.arg(
            place.kind, place.key == "id"_L1 ? "CAST(id AS CHAR(20))"_L1 : place.key, place.table, has(place.name)));
    }
    const QStringList any{has(u"actor"_s), has(u"object_name"_s), has(u"related_name"_s), has(u"reason"_s),
                          u"(object_name = '' AND (%1))"_s.arg(unnamed.join(u" OR "_s))};
    SqlValues values;
    for (qsizetype count = any.size() - 1 + unnamed.size(); count > 0; --count)
        values.emplace_back(Dialect::likePattern(word));
    values.insert(values.end(), {word, word, Dialect::likePattern(word)});
    const QString affected = u"id IN (SELECT o.event_id FROM audit_object o WHERE o.object_key = ? OR %1)"_s.arg(has(u"o.object_name"_s));
    where.add(any.join(u" OR "_s) + u" OR object_key = ? OR "_s + affected, values);
}

QString auditNameIn(const JsonValue &state, const QString &kind)
{
    if (const QString login = state["login"].text(); kind == "user"_L1 && !login.isEmpty())
        return login;
    for (const JsonValue &owner : {state, state["result"], state["dashboard"], state["rule"], state["spec"]}) {
        for (const std::string_view field : {"loginOrEmail", "title", "name", "comment", "text"}) {
            if (const QString name = owner[field].text(); !name.isEmpty())
                return name.simplified();
        }
    }
    return {};
}

QString auditNameIn(const std::optional<RawJson> &state, const QString &kind)
{
    const auto document = JsonDocument::parse(state ? state->text : std::string());
    if (!document)
        return {};
    const std::vector<JsonValue> elements = document->root().elements();
    return auditNameIn(elements.empty() ? document->root() : elements.front(), kind);
}

} // namespace mdash
