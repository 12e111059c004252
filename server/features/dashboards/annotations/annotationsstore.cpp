#include "features/annotations/annotationsstore.h"

#include "base/json.h"
#include "base/utf8.h"
#include "platform/crypto/digest.h"
#include "platform/storage/dialect.h"

#include <bit>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString selectNote = u"SELECT a.id, a.dashboard_id, a.panel_id, a.user_id, u.login, u.email, a.begins_at, a.ends_at, a.created_at,"
                           " a.updated_at, a.body, a.tags, a.data FROM annotation a LEFT JOIN user_account u ON u.id = a.user_id"_s;

StoredAnnotation readNoteRow(const Row &row)
{
    StoredAnnotation note{.id = row.integer(0),
                          .dashboardId = row.integer(1),
                          .panelId = row.integer(2),
                          .userId = row.id<UserId>(3),
                          .login = row.text(4),
                          .email = row.text(5),
                          .time = row.integer(6),
                          .timeEnd = row.integer(7),
                          .createdAt = row.integer(8),
                          .updatedAt = row.integer(9),
                          .text = row.text(10),
                          .data = row.utf8(12)};
    if (const auto tags = JsonDocument::parse(row.utf8(11))) {
        for (const JsonValue &tag : tags->root().elements())
            note.tags << tag.text();
    }
    return note;
}

const QString selectStateChange =
    u"SELECT r.id, f.id, r.title, t.from_state, t.to_state, t.reason, t.tick, d.id, r.panel_id, t.labels_hash, t.labels"
    " FROM alert_transition t JOIN alert_rule r ON r.org_id = t.org_id AND r.uid = t.rule_uid"
    " JOIN folder f ON f.org_id = r.org_id AND f.uid = r.folder_uid"
    " LEFT JOIN dashboard d ON d.org_id = r.org_id AND d.uid = r.dashboard_uid"_s;

/// Transitions are stored by uid. One is of a deleted rule that had the uid in another folder or dashboard, unless its alert has left the
/// state Normal since the deletion.
const QString isChangeOfDeletedRule =
    u"EXISTS (SELECT 1 FROM alert_rule_version v WHERE v.org_id = t.org_id AND v.uid = t.rule_uid AND v.deleted_at <> 0"
    " AND (v.folder_uid <> r.folder_uid OR v.dashboard_uid <> r.dashboard_uid OR f.created_at > ABS(v.deleted_at)"
    " OR d.created_at > ABS(v.deleted_at))"
    " AND NOT EXISTS (SELECT 1 FROM alert_transition n WHERE n.org_id = t.org_id AND n.rule_uid = t.rule_uid"
    " AND n.labels_hash = t.labels_hash AND n.tick > ABS(v.deleted_at) AND n.tick <= t.tick AND n.from_state = 'Normal'))"_s;

StoredAnnotation readStateChangeRow(const Row &row)
{
    StoredAnnotation change{.dashboardId = row.integer(7),
                            .panelId = row.integer(8),
                            .ruleId = row.integer(0),
                            .ruleFolderId = row.integer(1),
                            .ruleTitle = row.text(2),
                            .previousState = row.text(3),
                            .newState = row.text(4)};
    if (const QString reason = row.text(5); !reason.isEmpty())
        change.newState += u" (%1)"_s.arg(reason);
    change.time = change.timeEnd = change.createdAt = change.updatedAt = row.integer(6);
    // Always the same, above the ids of notes, and exact in JavaScript.
    const QString identity = u"%1 %2 %3"_s.arg(change.ruleId).arg(change.time).arg(row.text(9));
    change.id = (qint64(1) << 52) + sha256Hex(identity.toUtf8()).left(13).toLongLong(nullptr, 16);
    QStringList pairs;
    if (const auto labels = JsonDocument::parse(row.utf8(10))) {
        for (const auto &[name, value] : labels->root().members()) {
            if (!name.starts_with("__"))
                pairs << fromUtf8(name) + u'=' + value.text();
        }
    }
    change.text = u"%1 {%2}"_s.arg(change.ruleTitle, pairs.join(u", "));
    return change;
}

SqlValue noteTagsColumn(const StoredAnnotation &note)
{
    std::string text;
    JsonWriter json(text);
    json.beginArray();
    for (const QString &tag : note.tags)
        json.value(tag);
    json.endArray();
    return SqlValue::text(text);
}

void restrictToId(SqlConditions &where, const QString &column, qint64 id)
{
    if (id != 0)
        where.add(column + u" = ?"_s, {id});
}

/// Repeats the last id up to a power of two, so that few statements are prepared.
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
    // Without org_id, by which SQLite would read all tags of the organisation for each annotation.
    where.add(u"EXISTS (SELECT 1 FROM annotation_tag t WHERE t.annotation_id = a.id AND (%1))"_s.arg(either), pairs);
}

} // namespace

Result<std::vector<StoredAnnotation>> AnnotationsStore::notes(OrgId orgId, const AnnotationFilter &filter, qint64 offset)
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
    return m_database.select(selectNote + where.sql + u" ORDER BY a.ends_at DESC, a.begins_at DESC, a.id DESC LIMIT ? OFFSET ?"_s,
                             where.paged(filter.limit, offset), readNoteRow);
}

Result<std::vector<StoredAnnotation>> AnnotationsStore::stateChanges(OrgId orgId, const AnnotationFilter &filter, qint64 offset)
{
    // Only with two ranges does SQLite go back by the index of time, instead of sorting the whole history of the organisation.
    const bool hasRange = filter.from > 0 && filter.to > 0;
    SqlConditions where(u"t.org_id BETWEEN ? AND ? AND t.tick BETWEEN ? AND ?"_s,
                        {orgId, orgId, hasRange ? filter.from : 0, hasRange ? filter.to : std::numeric_limits<qint64>::max()});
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
    return m_database.select(selectStateChange + where.sql +
                                 u" ORDER BY t.tick DESC, t.org_id DESC, t.rule_uid DESC, t.labels_hash DESC LIMIT ? OFFSET ?"_s,
                             where.paged(filter.limit, offset), readStateChangeRow);
}

Result<std::optional<StoredAnnotation>> AnnotationsStore::find(OrgId orgId, qint64 id)
{
    return m_database.selectOne(selectNote + u" WHERE a.org_id = ? AND a.id = ? AND (a.dashboard_id = 0 OR EXISTS"
                                             " (SELECT 1 FROM dashboard d WHERE d.id = a.dashboard_id))"_s,
                                {orgId, id}, readNoteRow);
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
                             where.values, [](const Row &row) {
                                 return TagUse{row.text(0), row.integer(1), row.integer(2)};
                             });
}

Result<void> AnnotationsStore::insertTags(OrgId orgId, qint64 id, const StoredAnnotation &note)
{
    if (note.tags.isEmpty())
        return {};
    SqlValues values;
    for (const QString &tag : note.tags)
        values.insert(values.end(), {id, tag, tag.section(u':', 0, 0), orgId, note.dashboardId});
    const QStringList columns{u"annotation_id"_s, u"tag"_s, u"tag_key"_s, u"org_id"_s, u"dashboard_id"_s};
    return m_database.execute(m_database.dialect().insert(u"annotation_tag"_s, columns, note.tags.size()), values).map([](qint64) {});
}

Result<qint64> AnnotationsStore::insert(OrgId orgId, const StoredAnnotation &note)
{
    return m_database
        .insert(u"INSERT INTO annotation (org_id, dashboard_id, panel_id, user_id, begins_at, ends_at, body, tags, data, created_at,"
                " updated_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, SCANNOW, SCANNOW)"_s,
                {orgId, note.dashboardId, note.panelId, note.userId, note.time, note.timeEnd, note.text, noteTagsColumn(note),
                 SqlValue::text(note.data)})
        .and_then([&](qint64 id) { return insertTags(orgId, id, note).map([id] { return id; }); });
}

Result<void> AnnotationsStore::touch(OrgId orgId, qint64 id)
{
    return m_database.execute(u"UPDATE annotation SET updated_at = DBNOW WHERE org_id = ? AND id = ?"_s, {orgId, id}).map([](qint64) {});
}

Result<void> AnnotationsStore::update(OrgId orgId, const StoredAnnotation &note)
{
    return m_database
        .execute(u"UPDATE annotation SET begins_at = ?, ends_at = ?, body = ?, tags = ?, data = ? WHERE id = ?"_s,
                 {note.time, note.timeEnd, note.text, noteTagsColumn(note), SqlValue::text(note.data), note.id})
        .and_then([&](qint64) { return m_database.execute(u"DELETE FROM annotation_tag WHERE annotation_id = ?"_s, {note.id}); })
        .and_then([&](qint64) { return insertTags(orgId, note.id, note); });
}

Result<void> AnnotationsStore::remove(const SqlValues &ids)
{
    for (const auto &[table, column] : {std::pair(u"annotation"_s, u"id"_s), std::pair(u"annotation_tag"_s, u"annotation_id"_s)}) {
        SqlConditions where(u"1 = 1"_s, {});
        where.addAnyOf(column, ids);
        if (const auto done = m_database.execute(u"DELETE FROM "_s + table + where.sql, where.values); !done)
            return tl::unexpected(done.error());
    }
    return {};
}

Result<void> AnnotationsStore::removeOfPanel(OrgId orgId, qint64 dashboardId, qint64 panelId)
{
    const QString ofPanel = u"FROM annotation WHERE org_id = ? AND dashboard_id = ? AND panel_id = ?"_s;
    return m_database
        .execute(u"DELETE FROM annotation_tag WHERE org_id = ? AND dashboard_id = ? AND annotation_id IN (SELECT id %1)"_s.arg(ofPanel),
                 {orgId, dashboardId, orgId, dashboardId, panelId})
        .and_then([&](qint64) {
            return m_database.execute(u"DELETE "_s + ofPanel, {orgId, dashboardId, panelId});
        })
        .map([](qint64) {});
}

Result<qint64> AnnotationsStore::prune(const AnnotationRetention &retention, qint64 most)
{
    const QString ofKind = u"SELECT id FROM annotation WHERE dashboard_id %1 0"_s.arg(retention.isOfDashboards ? u">"_s : u"="_s);
    SqlValues ids;
    const auto note = [&](const Row &row) { ids.emplace_back(row.integer(0)); };
    Result<void> done;
    if (retention.ageMs > 0)
        done = m_database.forEach(ofKind + u" AND created_at < SCANNOW - ? LIMIT ?"_s, {retention.ageMs, most}, note);
    if (done && retention.count > 0)
        done = m_database.forEach(ofKind + u" ORDER BY id DESC LIMIT ? OFFSET ?"_s, {most - std::ssize(ids), retention.count}, note);
    return done.and_then([&] { return remove(ids); }).map([&] { return static_cast<qint64>(ids.size()); });
}

} // namespace mdash
