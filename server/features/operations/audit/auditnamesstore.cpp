#include "features/operations/audit/auditnamesstore.h"

#include "platform/storage/dialect.h"

#include <algorithm>
#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Where the objects of a kind are stored. A key called "uid" is unique only within an organisation.
struct AuditedTable
{
    QLatin1StringView kind, table, key, name;
};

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
                                          {"service-account"_L1, "user_account"_L1, "id"_L1, "name"_L1},
                                          {"snapshot"_L1, "dashboard_snapshot"_L1, "id"_L1, "name"_L1},
                                          {"team"_L1, "team"_L1, "id"_L1, "name"_L1},
                                          {"user"_L1, "user_account"_L1, "id"_L1, "login"_L1}};

const AuditedTable *auditedTableOf(const QString &kind)
{
    const auto *found = std::ranges::find_if(auditedTables, [&](const AuditedTable &each) { return each.kind == kind; });
    return found == std::end(auditedTables) ? nullptr : found;
}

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
    const AuditedTable *place = auditedTableOf(kind);
    if (!place || !isUsableAuditKey(key))
        return {};
    const QString sql = u"SELECT %1 FROM %2 WHERE %3 = ?"_s.arg(place->name, place->table, place->key);
    if (place->key == "uid"_L1)
        return firstText(sql + u" AND org_id = ?"_s, {key, orgId});
    return place->key == "id"_L1 ? firstText(sql, {key.toLongLong()}) : firstText(sql, {key});
}

QString AuditNamesStore::uidOf(const QString &kind, qint64 orgId, const QString &id)
{
    const AuditedTable *place = auditedTableOf(kind);
    if (!place || place->key != "uid"_L1)
        return {};
    return firstText(u"SELECT uid FROM %1 WHERE id = ? AND org_id = ?"_s.arg(place->table), {id.toLongLong(), orgId});
}

QString AuditNamesStore::lastKnown(const QString &kind, qint64 orgId, const QString &key)
{
    const QString name = current(kind, orgId, key);
    if (!name.isEmpty() || !isUsableAuditKey(key))
        return name;
    return firstText(u"SELECT object_name FROM audit_event WHERE object_key = ? AND object_kind = ? AND org_id = ? AND object_name <> ''"
                     " ORDER BY id DESC LIMIT 1"_s,
                     {key, kind, orgId});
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
    for (const AuditedTable &place : auditedTables) {
        unnamed.append(u"(object_kind = '%1' AND object_key IN (SELECT %2 FROM %3 WHERE %4))"_s.arg(
            place.kind, place.key == "id"_L1 ? "CAST(id AS CHAR(20))"_L1 : place.key, place.table, has(place.name)));
    }
    const QStringList any{has(u"actor"_s), has(u"object_name"_s), has(u"related_name"_s), has(u"reason"_s),
                          u"(object_name = '' AND (%1))"_s.arg(unnamed.join(u" OR "_s))};
    SqlValues values;
    for (qsizetype count = any.size() - 1 + unnamed.size(); count > 0; --count)
        values.emplace_back(Dialect::likePattern(word));
    values.emplace_back(word);
    where.add(any.join(u" OR "_s) + u" OR object_key = ?"_s, values);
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
