#include "features/dashboards/annotations/annotationsstore.h"

#include "api/codec/describedjson.h"
#include "base/json.h"
#include "base/try.h"
#include "base/utf8.h"
#include "frames/alertvalues.h"
#include "platform/crypto/digest.h"
#include "platform/storage/batchwrite.h"

#include <bit>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr Columns annotationColumns({"a.id", "a.dashboard_id", "a.panel_id", "a.user_id", "u.login", "u.email", "a.begins_at", "a.ends_at",
                                     "a.created_at", "a.updated_at", "a.body", "a.tags", "a.data"});
const QString selectAnnotation = annotationColumns.select(u"FROM annotation a LEFT JOIN user_account u ON u.id = a.user_id"_s);

StoredAnnotation readAnnotationRow(const Row &row)
{
    StoredAnnotation annotation{.id = row.integer(annotationColumns["id"]),
                                .dashboardId = row.integer(annotationColumns["dashboard_id"]),
                                .panelId = row.integer(annotationColumns["panel_id"]),
                                .userId = row.id<UserId>(annotationColumns["user_id"]),
                                .login = row.text(annotationColumns["login"]),
                                .email = row.text(annotationColumns["email"]),
                                .time = row.integer(annotationColumns["begins_at"]),
                                .timeEnd = row.integer(annotationColumns["ends_at"]),
                                .createdAt = row.integer(annotationColumns["created_at"]),
                                .updatedAt = row.integer(annotationColumns["updated_at"]),
                                .text = row.text(annotationColumns["body"]),
                                .data = row.utf8(annotationColumns["data"])};
    if (const auto tags = JsonDocument::parse(row.utf8(annotationColumns["tags"]))) {
        for (const JsonValue &tag : tags->root().elements())
            annotation.tags << tag.text();
    }
    return annotation;
}

constexpr Columns stateChangeColumns({{"rule_id", "r.id"},
                                      {"folder_id", "f.id"},
                                      "r.title",
                                      "t.from_state",
                                      "t.to_state",
                                      "t.reason",
                                      "t.tick",
                                      {"dashboard_id", "d.id"},
                                      "r.panel_id",
                                      "t.labels_hash",
                                      "t.value",
                                      "t.labels"});
const QString selectStateChange =
    stateChangeColumns.select(u"FROM alert_transition t %1 alert_rule r ON r.org_id = t.org_id AND r.uid = t.rule_uid"
                              " JOIN folder f ON f.org_id = r.org_id AND f.uid = r.folder_uid"
                              " LEFT JOIN dashboard d ON d.org_id = r.org_id AND d.uid = r.dashboard_uid"_s);

/// Transitions are stored by rule uid. A transition belongs to a deleted rule that had this uid in another folder or dashboard, unless its
/// alert has left the Normal state since the deletion.
const QString isChangeOfDeletedRule =
    u"EXISTS (SELECT 1 FROM alert_rule_version v WHERE v.org_id = t.org_id AND v.uid = t.rule_uid AND v.deleted_at <> 0"
    " AND (v.folder_uid <> r.folder_uid OR v.dashboard_uid <> r.dashboard_uid OR f.created_at > ABS(v.deleted_at)"
    " OR d.created_at > ABS(v.deleted_at))"
    " AND NOT EXISTS (SELECT 1 FROM alert_transition n WHERE n.org_id = t.org_id AND n.rule_uid = t.rule_uid"
    " AND n.labels_hash = t.labels_hash AND n.tick > ABS(v.deleted_at) AND n.tick <= t.tick AND n.from_state = 'Normal'))"_s;

/// Completes the text and the data as Grafana does. The history does not keep the text of an error.
void addStateValues(StoredAnnotation &change, const std::map<std::string, double> &values)
{
    QStringList texts;
    for (const auto &[refId, value] : values)
        texts.append(fromUtf8(refId) + u'=' + (std::isfinite(value) ? QString::number(value, 'f', 6) : fromUtf8(valueText(value))));
    const bool isError = change.newState.startsWith(u"Error"), isNoData = change.newState.startsWith(u"NoData");
    change.text += u" - "_s + (isError ? u"Error"_s : isNoData ? u"No data"_s : texts.join(u", "));
    change.data = isError ? R"({"error":null})" : isNoData ? R"({"noData":true})" : R"({"values":)" + jsonOf(values) + '}';
}

StoredAnnotation readStateChangeRow(const Row &row)
{
    StoredAnnotation change{.dashboardId = row.integer(stateChangeColumns["dashboard_id"]),
                            .panelId = row.integer(stateChangeColumns["panel_id"]),
                            .ruleId = row.integer(stateChangeColumns["rule_id"]),
                            .ruleFolderId = row.integer(stateChangeColumns["folder_id"]),
                            .ruleTitle = row.text(stateChangeColumns["title"]),
                            .previousState = row.text(stateChangeColumns["from_state"]),
                            .newState = row.text(stateChangeColumns["to_state"])};
    if (const QString reason = row.text(stateChangeColumns["reason"]); !reason.isEmpty())
        change.newState += u" (%1)"_s.arg(reason);
    change.time = change.timeEnd = change.createdAt = change.updatedAt = row.integer(stateChangeColumns["tick"]);
    // The id is deterministic, larger than any stored annotation id, and exactly representable in JavaScript.
    const QString identity = u"%1 %2 %3"_s.arg(change.ruleId).arg(change.time).arg(row.text(stateChangeColumns["labels_hash"]));
    change.id = (qint64(1) << 52) + sha256Hex(identity.toUtf8()).left(13).toLongLong(nullptr, 16);
    QStringList pairs;
    if (const auto labels = JsonDocument::parse(row.utf8(stateChangeColumns["labels"]))) {
        for (const auto &[name, value] : labels->root().members()) {
            if (!name.starts_with("__"))
                pairs << fromUtf8(name) + u'=' + value.text();
        }
    }
    change.text = u"%1 {%2}"_s.arg(change.ruleTitle, pairs.join(u", "));
    addStateValues(change, readAlertValues(row.utf8(stateChangeColumns["value"])));
    return change;
}

SqlValue annotationTagsColumn(const StoredAnnotation &annotation)
{
    std::string text;
    JsonWriter json(text);
    json.beginArray();
    for (const QString &tag : annotation.tags)
        json.value(tag);
    json.endArray();
    return SqlValue::text(text);
}

void restrictToId(SqlConditions &where, const QString &column, qint64 id)
{
    if (id != 0)
        where.add(column + u" = ?"_s, {id});
}

/// Pads the list to a power of two by repeating the last id, so that few distinct statements are prepared.
void restrictToVisible(SqlConditions &where, const QString &column, const AnnotationFilter &filter)
{
    if (!filter.visibleIds)
        return;
    SqlValues ids(filter.visibleIds->begin(), filter.visibleIds->end());
    while (!ids.empty() && !std::has_single_bit(ids.size()))
        ids.emplace_back(filter.visibleIds->back());
    where.addAnyOf(column, ids);
}

void restrictToAnyTag(SqlConditions &where, const QStringList &tags)
{
    SqlValues pairs, keys;
    for (const QString &tag : tags)
        (tag.contains(u':') ? pairs : keys).emplace_back(tag);
    const QString either = u"%1 OR %2"_s.arg(SqlConditions::anyOf(u"t.tag"_s, pairs), SqlConditions::anyOf(u"t.tag_key"_s, keys));
    pairs.insert(pairs.end(), keys.begin(), keys.end());
    // Omits org_id, which would make SQLite read all tags of the organisation for each annotation.
    where.add(u"EXISTS (SELECT 1 FROM annotation_tag t WHERE t.annotation_id = a.id AND (%1))"_s.arg(either), pairs);
}

ColumnValues annotationRowOf(OrgId orgId, const StoredAnnotation &annotation)
{
    return {
        {"org_id", orgId},
        {"dashboard_id", annotation.dashboardId},
        {"panel_id", annotation.panelId},
        {"user_id", annotation.userId},
        {"begins_at", annotation.time},
        {"ends_at", annotation.timeEnd},
        {"body", annotation.text},
        {"tags", annotationTagsColumn(annotation)},
        {"data", SqlValue::text(annotation.data)},
        {"created_at", SqlExpression("SCANNOW")},
        {"updated_at", SqlExpression("SCANNOW")},
    };
}

} // namespace

Result<std::vector<StoredAnnotation>> AnnotationsStore::annotations(OrgId orgId, const AnnotationFilter &filter, qint64 offset)
{
    SqlConditions where(u"a.org_id = ?"_s, {orgId});
    if (filter.from > 0 && filter.to > 0)
        where.add(u"a.ends_at >= ? AND a.begins_at <= ?"_s, {filter.from, filter.to});
    restrictToId(where, u"a.dashboard_id"_s, filter.dashboardId);
    restrictToVisible(where, u"a.dashboard_id"_s, filter);
    restrictToId(where, u"a.panel_id"_s, filter.panelId);
    restrictToId(where, u"a.user_id"_s, filter.userId);
    if (filter.matchesAnyTag && !filter.tags.isEmpty()) {
        restrictToAnyTag(where, filter.tags);
    } else {
        for (const QString &tag : filter.tags)
            restrictToAnyTag(where, {tag});
    }
    return m_database.select(selectAnnotation + where.sql + u" ORDER BY a.ends_at DESC, a.begins_at DESC, a.id DESC LIMIT ? OFFSET ?"_s,
                             where.paged(filter.limit, offset), readAnnotationRow);
}

Result<std::vector<StoredAnnotation>> AnnotationsStore::stateChanges(OrgId orgId, const AnnotationFilter &filter, qint64 offset)
{
    // Unless few rules are wanted, the time index has the order, so that only one page is read.
    const bool hasRange = filter.from > 0 && filter.to > 0;
    const bool isOfAllRules = filter.dashboardId == 0 && filter.ruleId == 0 && filter.ruleUid.isEmpty() && !filter.visibleIds;
    SqlConditions where(u"{unindexed t.org_id} = ?"_s, {orgId});
    where.add(u"t.tick BETWEEN ? AND ?"_s, {hasRange ? filter.from : 0, hasRange ? filter.to : std::numeric_limits<qint64>::max()});
    if (filter.dashboardId != 0)
        where.add(u"t.org_id = ? AND t.rule_uid IN (SELECT x.uid FROM dashboard y JOIN alert_rule x"
                  " ON x.org_id = y.org_id AND x.dashboard_uid = y.uid WHERE y.org_id = ? AND y.id = ?)"_s,
                  {orgId, orgId, filter.dashboardId});
    restrictToId(where, u"r.panel_id"_s, filter.panelId);
    restrictToId(where, u"r.id"_s, filter.ruleId);
    restrictToVisible(where, u"f.id"_s, filter);
    where.add(u"NOT "_s + isChangeOfDeletedRule, {});
    if (!filter.ruleUid.isEmpty())
        where.add(u"t.org_id = ? AND t.rule_uid = ?"_s, {orgId, filter.ruleUid});
    return m_database.select(selectStateChange.arg(isOfAllRules ? u"{thenjoin}"_s : u"JOIN"_s) + where.sql +
                                 u" ORDER BY t.tick DESC, t.org_id DESC, t.rule_uid DESC, t.labels_hash DESC LIMIT ? OFFSET ?"_s,
                             where.paged(filter.limit, offset), readStateChangeRow);
}

Result<std::optional<StoredAnnotation>> AnnotationsStore::find(OrgId orgId, qint64 id)
{
    return m_database.selectOne(selectAnnotation + u" WHERE a.org_id = ? AND a.id = ? AND (a.dashboard_id = 0 OR EXISTS"
                                                   " (SELECT 1 FROM dashboard d WHERE d.id = a.dashboard_id))"_s,
                                {orgId, id}, readAnnotationRow);
}

Result<std::vector<qint64>> AnnotationsStore::dashboardIds(OrgId orgId)
{
    return m_database.select(u"SELECT DISTINCT dashboard_id FROM annotation WHERE org_id = ?"_s, {orgId},
                             [](const Row &row) { return row.integer(0); });
}

Result<std::vector<AnnotationsStore::TagUse>> AnnotationsStore::tagsWith(OrgId orgId, const QString &text)
{
    SqlConditions where(u"org_id = ?"_s, {orgId});
    if (!text.isEmpty())
        where.add(m_database.dialect().containsIgnoringCase(u"tag"_s), {Dialect::likePattern(text)});
    return m_database.select(u"SELECT tag, dashboard_id, COUNT(*) FROM annotation_tag"_s + where.sql + u" GROUP BY dashboard_id, tag"_s,
                             where.values, [](const Row &row) { return TagUse{row.text(0), row.integer(1), row.integer(2)}; });
}

Result<void> AnnotationsStore::insertTags(OrgId orgId, const std::vector<StoredAnnotation> &annotations)
{
    std::vector<ColumnValues> rows;
    for (const StoredAnnotation &annotation : annotations) {
        for (const QString &tag : annotation.tags) {
            rows.push_back({{"annotation_id", annotation.id},
                            {"tag", tag},
                            {"tag_key", tag.section(u':', 0, 0)},
                            {"org_id", orgId},
                            {"dashboard_id", annotation.dashboardId}});
        }
    }
    return insertRows(m_database, u"annotation_tag"_s, rows);
}

Result<qint64> AnnotationsStore::insert(OrgId orgId, const StoredAnnotation &annotation)
{
    const ColumnValues row = annotationRowOf(orgId, annotation);
    const qint64 id = TRY(m_database.insert(row.insertInto(u"annotation"_s), row.values()));
    return insertTags(orgId, {{.id = id, .dashboardId = annotation.dashboardId, .tags = annotation.tags}}).map([id] { return id; });
}

/// MySQL does not return the ids of several rows. Annotations that others add meanwhile become visible together with their tags.
Result<void> AnnotationsStore::insertAll(OrgId orgId, const std::vector<StoredAnnotation> &annotations)
{
    const auto lastId =
        TRY(m_database.selectOne(u"SELECT COALESCE(MAX(id), 0) FROM annotation"_s, {}, [](const Row &row) { return row.integer(0); }));
    std::vector<ColumnValues> rows;
    for (const StoredAnnotation &annotation : annotations)
        rows.push_back(annotationRowOf(orgId, annotation));
    TRY(insertRows(m_database, u"annotation"_s, rows));
    const QString lacksTags =
        u" WHERE a.id > ? AND a.org_id = ? AND a.id NOT IN (SELECT annotation_id FROM annotation_tag WHERE annotation_id > ?)"_s;
    const auto added = TRY(m_database.select(selectAnnotation + lacksTags, {lastId, orgId, lastId}, readAnnotationRow));
    return insertTags(orgId, added);
}

Result<void> AnnotationsStore::touch(OrgId orgId, qint64 id)
{
    TRY(m_database.execute(u"UPDATE annotation SET updated_at = DBNOW WHERE org_id = ? AND id = ?"_s, {orgId, id}));
    return {};
}

Result<void> AnnotationsStore::update(OrgId orgId, const StoredAnnotation &annotation)
{
    TRY(m_database.execute(u"UPDATE annotation SET begins_at = ?, ends_at = ?, body = ?, tags = ?, data = ? WHERE id = ?"_s,
                           {annotation.time, annotation.timeEnd, annotation.text, annotationTagsColumn(annotation),
                            SqlValue::text(annotation.data), annotation.id}));
    TRY(m_database.execute(u"DELETE FROM annotation_tag WHERE annotation_id = ?"_s, {annotation.id}));
    return insertTags(orgId, {annotation});
}

Result<void> AnnotationsStore::remove(const SqlValues &ids)
{
    for (const auto &[table, column] : {std::pair(u"annotation"_s, u"id"_s), std::pair(u"annotation_tag"_s, u"annotation_id"_s)}) {
        SqlConditions where(u"1 = 1"_s, {});
        where.addAnyOf(column, ids);
        TRY(m_database.execute(u"DELETE FROM "_s + table + where.sql, where.values));
    }
    return {};
}

Result<void> AnnotationsStore::removeOfPanel(OrgId orgId, qint64 dashboardId, qint64 panelId)
{
    const QString ofPanel = u"FROM annotation WHERE org_id = ? AND dashboard_id = ? AND panel_id = ?"_s;
    TRY(m_database.execute(
        u"DELETE FROM annotation_tag WHERE org_id = ? AND dashboard_id = ? AND annotation_id IN (SELECT id %1)"_s.arg(ofPanel),
        {orgId, dashboardId, orgId, dashboardId, panelId}));
    TRY(m_database.execute(u"DELETE "_s + ofPanel, {orgId, dashboardId, panelId}));
    return {};
}

Result<qint64> AnnotationsStore::prune(const AnnotationRetention &retention, qint64 limit)
{
    const QString ofKind = u"SELECT id FROM annotation WHERE dashboard_id %1 0"_s.arg(retention.isOfDashboards ? u">"_s : u"="_s);
    SqlValues ids;
    const auto annotation = [&](const Row &row) { ids.emplace_back(row.integer(0)); };
    Result<void> done;
    if (retention.ageMs > 0)
        done = m_database.forEach(ofKind + u" AND created_at < SCANNOW - ? LIMIT ?"_s, {retention.ageMs, limit}, annotation);
    if (done && retention.count > 0)
        done = m_database.forEach(ofKind + u" ORDER BY id DESC LIMIT ? OFFSET ?"_s, {limit - std::ssize(ids), retention.count}, annotation);
    return done.and_then([&] { return remove(ids); }).map([&] { return static_cast<qint64>(ids.size()); });
}

} // namespace mdash
