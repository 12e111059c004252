#include "features/dashboards/content/trashstore.h"

#include "base/try.h"
#include "features/dashboards/content/contentrows.h"
#include "features/dashboards/content/foldersstore.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/columns.h"
#include "platform/storage/conditions.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Rows that are moved to the table trash_<table> while their owner is deleted.
struct MovedRows
{
    QString table, columns, owner;
    QString conflict; // conflict condition between a live row l and a moved row t

    static const MovedRows &of(ContentKind kind)
    {
        static const MovedRows links{u"public_dashboard"_s,
                                     u"dashboard_id, org_id, uid, token_hash, sealed_token, is_enabled, shows_annotations, selects_time,"
                                     " created_at, created_by, updated_at, updated_by"_s,
                                     u"dashboard_id"_s, u"(l.org_id = t.org_id AND l.uid = t.uid) OR l.token_hash = t.token_hash"_s};
        static const MovedRows library{u"library_element"_s,
                                       u"id, org_id, uid, folder_id, name, sort_name, kind, type, description, version, created_at,"
                                       " created_by, updated_at, updated_by, model"_s,
                                       u"folder_id"_s, u"l.org_id = t.org_id AND l.uid = t.uid"_s};
        return kind == ContentKind::Folder ? library : links;
    }
};

const QString deletionsOfItems = u"c.kind = ? AND c.is_deletion = 1 AND c.object_id IN %1"_s;

constexpr Columns trashItemColumns({"c.kind", "c.object_id", "c.uid", "c.title", "c.folder_uid", "c.version", "c.seq", "c.created_at",
                                    "c.updated_at", "c.updated_by", "u.login", "c.is_restricted", "t.folder_id", "t.viewer_right",
                                    "t.editor_right", "t.tags"});

TrashItem readTrashItem(const Row &row)
{
    TrashItem item{.kind = static_cast<ContentKind>(row.integer(trashItemColumns["kind"])),
                   .id = row.integer(trashItemColumns["object_id"]),
                   .uid = row.text(trashItemColumns["uid"]),
                   .title = row.text(trashItemColumns["title"]),
                   .folderUid = row.text(trashItemColumns["folder_uid"]),
                   .version = static_cast<int>(row.integer(trashItemColumns["version"])),
                   .seq = row.integer(trashItemColumns["seq"]),
                   .createdAt = row.integer(trashItemColumns["created_at"]),
                   .deletedAt = row.integer(trashItemColumns["updated_at"]),
                   .deletedById = row.id<UserId>(trashItemColumns["updated_by"]),
                   .deletedBy = row.text(trashItemColumns["login"]),
                   .isUidInUse = !row.isNull(trashItemColumns.size())};
    if (!row.isNull(trashItemColumns["folder_id"])) {
        item.folderId = row.id<FolderId>(trashItemColumns["folder_id"]);
        item.roles = {rightOfNumber(row.integer(trashItemColumns["viewer_right"])).value_or(Right::None),
                      rightOfNumber(row.integer(trashItemColumns["editor_right"])).value_or(Right::None)};
        item.tags = readDashboardTags(row.utf8(trashItemColumns["tags"]));
    } else if (const bool isRestricted = row.truth(trashItemColumns["is_restricted"]); !isRestricted && item.folderUid.isEmpty()) {
        item.roles = {Right::View, Right::Edit};
    }
    return item;
}

const char *auditedKindOf(ContentKind kind)
{
    return kind == ContentKind::Folder ? "folder" : "dashboard";
}

/// The columns that folders and dashboards share. @p stored begins with object_id, created_by, updated_at and updated_by.
ColumnValues restoredRowOf(OrgId orgId, const TrashItem &item, const Row &stored, qint64 seq)
{
    return {
        {"id", item.id},
        {"org_id", orgId},
        {"uid", item.uid},
        {"title", item.title},
        {"version", item.version},
        {"changed_seq", seq},
        {"created_at", item.createdAt},
        {"created_by", stored.integer(1)},
        {"updated_at", stored.integer(2)},
        {"updated_by", stored.integer(3)},
    };
}

/// Inserts what @p rowOf makes of each item and of its row in @p select.
Result<void> insertRestored(Database &database, std::span<const TrashItem> items, const QString &select,
                            const std::function<ColumnValues(const TrashItem &, const Row &)> &rowOf)
{
    std::vector<ColumnValues> rows;
    TRY(selectByKeys(database, select + u" WHERE "_s + deletionsOfItems, {static_cast<int>(items.front().kind)},
                     keysOf(items, &TrashItem::id),
                     [&](const Row &row) { rows.push_back(rowOf(*std::ranges::find(items, row.integer(0), &TrashItem::id), row)); }));
    if (rows.size() < items.size())
        return notInTrash();
    return writeRows(database, valuesOfRows(rows), [&](const Dialect &, qsizetype count) {
        return withOwnIds(rows.front().insertInto(ContentColumns::of(items.front().kind).table, count));
    });
}

} // namespace

tl::unexpected<Error> notInTrash()
{
    return fail(ErrorCode::NotFound, userText("content.notInTrash", u"the item is not in the trash, or its uid is in use again"_s),
                u"trash.notFound"_s);
}

Result<void> TrashStore::add(const Deletion &deletion, ContentKind kind, const std::map<qint64, RolePermissions> &rolesById)
{
    const bool isFolder = kind == ContentKind::Folder;
    const ContentColumns &columns = ContentColumns::of(kind);
    const MovedRows &moved = MovedRows::of(kind);
    const QString number = QString::number(static_cast<int>(kind));
    const SqlValues ids = keysOf(rolesById, [](const auto &each) { return each.first; });
    TRY(ChangeLogStore(m_database).recordDeleted(kind, deletion.orgId, ids, deletion.seq, deletion.by));

    std::map<std::pair<int, int>, SqlValues> idsByRoles;
    for (const auto &[id, roles] : rolesById)
        idsByRoles[{static_cast<int>(roles.viewer), static_cast<int>(roles.editor)}].emplace_back(id);
    const QString items = u"INSERT INTO trash_item (kind, object_id, org_id, folder_id, viewer_right, editor_right, tags)"
                          " SELECT %1, o.id, o.org_id, COALESCE(f.id, 0), ?, ?, %2 FROM %3 o"
                          " LEFT JOIN folder f ON f.org_id = o.org_id AND f.uid = %4"_s.arg(number, isFolder ? u"'[]'"_s : u"o.tags"_s,
                                                                                            columns.table, columns.folder);
    for (const auto &[roles, some] : idsByRoles)
        TRY(writeByKeys(m_database, items + u" WHERE o.id IN %1"_s, {roles.first, roles.second}, some));

    const QString ownsRule =
        isFolder ? u"r.folder_uid = o.uid AND r.provenance <> 'dashboard'"_s : u"r.dashboard_uid = o.uid AND r.provenance = 'dashboard'"_s;
    const QStringList attached{
        u"INSERT INTO trash_rule (kind, object_id, rule_id, org_id) SELECT %1, o.id, r.id, o.org_id FROM %2 o"
        " JOIN alert_rule r ON r.org_id = o.org_id AND %3 WHERE o.org_id = ? AND o.id"_s.arg(number, columns.table, ownsRule),
        u"INSERT INTO trash_%1 (%2) SELECT %2 FROM %1 WHERE org_id = ? AND %3"_s.arg(moved.table, moved.columns, moved.owner)};
    for (const QString &sql : attached)
        TRY(writeByKeys(m_database, sql + u" IN %1"_s, {deletion.orgId}, ids));
    const QString notes = u"INSERT INTO content_deleted (org_id, seq, kind, uid, deleted_at) SELECT org_id, ?, %1, uid, DBNOW FROM %2"_s;
    return writeByKeys(m_database, notes.arg(number, columns.table) + u" WHERE id IN %1"_s, {deletion.seq}, ids);
}

Result<std::vector<TrashItem>> TrashStore::list(OrgId orgId, const Filter &filter)
{
    SqlConditions where(u"c.org_id = ? AND c.is_deletion = 1 AND c.kind IN (1, 2)"_s, {orgId});
    if (filter.kind)
        where.add(u"c.kind = ?"_s, {static_cast<int>(*filter.kind)});
    if (filter.id != 0)
        where.add(u"c.object_id = ?"_s, {filter.id});
    if (filter.seq != 0)
        where.add(u"c.seq = ?"_s, {filter.seq});
    if (!filter.uid.isEmpty())
        where.add(u"c.uid = ?"_s, {filter.uid});
    return m_database.select(
        u"SELECT "_s + trashItemColumns.list() +
            u", COALESCE(f.id, d.id) FROM content_change c LEFT JOIN folder f ON c.kind = 1 AND f.org_id = c.org_id AND f.uid = c.uid"
            " LEFT JOIN dashboard d ON c.kind = 2 AND d.org_id = c.org_id AND d.uid = c.uid"
            " LEFT JOIN trash_item t ON t.kind = c.kind AND t.object_id = c.object_id LEFT JOIN user_account u ON u.id = c.updated_by"_s +
            where.sql + u" ORDER BY c.id DESC"_s,
        where.values, readTrashItem);
}

Result<void> TrashStore::checkUidChange(const Principal &caller, ContentKind kind, const QString &uid)
{
    const SqlConditions where(u"org_id = ? AND kind IN (?, ?) AND uid = ? AND is_deletion = 1"_s,
                              {caller.orgId, static_cast<int>(kind), -static_cast<int>(kind), uid});
    const qint64 deletions = TRY(where.count(m_database, u"content_change"_s));
    if (deletions == 0 || caller.role == OrgRole::Admin)
        return {};
    return fail(ErrorCode::InvalidInput,
                userText("content.uidInTrash", u"uid \"%1\" belongs to an item in the trash: choose another uid"_s, uid));
}

Result<std::map<qint64, std::string>> TrashStore::dataOfDashboards(const SqlValues &ids)
{
    std::map<qint64, std::string> found;
    TRY(selectByKeys(m_database, u"SELECT c.object_id, c.data FROM content_change c WHERE "_s + deletionsOfItems,
                     {static_cast<int>(ContentKind::Dashboard)}, ids, [&](const Row &row) { found[row.integer(0)] = row.utf8(1); }));
    return found;
}

Result<std::map<qint64, std::vector<qint64>>> TrashStore::ruleIds(ContentKind kind, const SqlValues &ids)
{
    std::map<qint64, std::vector<qint64>> found;
    TRY(selectByKeys(m_database, u"SELECT object_id, rule_id FROM trash_rule WHERE kind = ? AND object_id IN %1 ORDER BY rule_id"_s,
                     {static_cast<int>(kind)}, ids, [&](const Row &row) { found[row.integer(0)].push_back(row.integer(1)); }));
    return found;
}

Result<TrashStore::AttachmentsByItem> TrashStore::attachments(OrgId orgId)
{
    AttachmentsByItem found;
    const auto readLink = [&](const Row &row) { found[{ContentKind::Dashboard, row.integer(0)}].isPublicLinkEnabled = row.truth(1); };
    const auto readRule = [&](const Row &row) {
        found[{static_cast<ContentKind>(row.integer(0)), row.integer(1)}].ruleTitles.append(row.text(2));
    };
    TRY(m_database.forEach(u"SELECT dashboard_id, is_enabled FROM trash_public_dashboard WHERE org_id = ?"_s, {orgId}, readLink));
    TRY(m_database.forEach(u"SELECT t.kind, t.object_id, v.title FROM trash_rule t JOIN alert_rule_version v"
                           " ON v.rule_id = t.rule_id AND v.deleted_at > 0 WHERE t.org_id = ? AND NOT EXISTS"
                           " (SELECT 1 FROM alert_rule r WHERE r.org_id = v.org_id AND r.uid = v.uid) ORDER BY t.rule_id"_s,
                           {orgId}, readRule));
    return found;
}

Result<void> TrashStore::insertFolders(OrgId orgId, std::span<const TrashItem> items, qint64 seq)
{
    auto numbers = TRY(FoldersStore(m_database).titleNumbers(orgId, keysOf(items, &TrashItem::folderUid)));
    return insertRestored(m_database, items,
                          u"SELECT c.object_id, c.created_by, c.updated_at, c.updated_by, c.data FROM content_change c"_s,
                          [&](const TrashItem &item, const Row &stored) {
                              const qint64 number = ++numbers.try_emplace({item.folderUid, item.title}, -1).first->second;
                              return restoredRowOf(orgId, item, stored, seq)
                                  .with({{"parent_uid", item.folderUid}, {"description", stored.text(4)}, {"title_number", number}});
                          });
}

Result<void> TrashStore::insertDashboards(OrgId orgId, std::span<const TrashItem> items, qint64 seq)
{
    SqlValues withoutVersions;
    for (const TrashItem &item : items) {
        if (!item.folderId)
            withoutVersions.emplace_back(item.id);
    }
    TRY(writeByKeys(
        m_database,
        u"INSERT INTO dashboard_version (dashboard_id, version, parent_version, restored_from, created_at, created_by, message,"
        " data) SELECT c.object_id, c.version, 0, 0, c.updated_at, c.updated_by, c.note, c.data FROM content_change c WHERE "_s +
            deletionsOfItems,
        {static_cast<int>(ContentKind::Dashboard)}, withoutVersions));
    return insertRestored(
        m_database, items,
        u"SELECT c.object_id, c.created_by, v.created_at, v.created_by FROM content_change c"
        " JOIN dashboard_version v ON v.dashboard_id = c.object_id AND v.version = c.version"_s,
        [&](const TrashItem &item, const Row &stored) {
            return restoredRowOf(orgId, item, stored, seq).with({{"folder_uid", item.folderUid}, {"tags", dashboardTagsJson(item.tags)}});
        });
}

Result<std::set<qint64>> TrashStore::restore(OrgId orgId, std::span<const TrashItem> items, qint64 seq)
{
    const ContentKind kind = items.front().kind;
    const SqlValues ids = keysOf(items, &TrashItem::id);
    TRY(kind == ContentKind::Folder ? insertFolders(orgId, items, seq) : insertDashboards(orgId, items, seq));
    const MovedRows &moved = MovedRows::of(kind);
    const QString isTaken = u"EXISTS (SELECT 1 FROM %1 l WHERE %2)"_s.arg(moved.table, moved.conflict);
    const QString ofItems = u" AND t."_s + moved.owner + u" IN %1"_s;
    std::set<qint64> incomplete;
    TRY(selectByKeys(m_database, u"SELECT t.%1 FROM trash_%2 t WHERE %3"_s.arg(moved.owner, moved.table, isTaken) + ofItems, {}, ids,
                     [&](const Row &row) { incomplete.insert(row.integer(0)); }));
    const QString moveBack =
        u"INSERT INTO %1 (%2) {ownid} SELECT %2 FROM trash_%1 t WHERE NOT %3"_s.arg(moved.table, moved.columns, isTaken);
    TRY(writeByKeys(m_database, moveBack + ofItems, {}, ids));
    TRY(noteAffected(m_database, auditedKindOf(kind), ObjectChange::Restored, u"id IN %1"_s, {}, ids));
    if (kind == ContentKind::Folder)
        TRY(noteAffected(m_database, "library-element", ObjectChange::Restored, u"folder_id IN %1"_s, {}, ids));
    // Lagging watches still find the deletion in content_deleted.
    TRY(writeByKeys(m_database, u"DELETE FROM content_change WHERE kind = ? AND (is_deletion = 1 OR kind = 2) AND object_id IN %1"_s,
                    {static_cast<int>(kind)}, ids));
    TRY(forget(kind, ids));
    return incomplete;
}

Result<void> TrashStore::forget(ContentKind kind, const SqlValues &ids)
{
    const MovedRows &moved = MovedRows::of(kind);
    for (const QString &table : {u"trash_item"_s, u"trash_rule"_s})
        TRY(writeByKeys(m_database, u"DELETE FROM "_s + table + u" WHERE kind = ? AND object_id IN %1"_s, {static_cast<int>(kind)}, ids));
    return writeByKeys(m_database, u"DELETE FROM trash_%1 WHERE %2"_s.arg(moved.table, moved.owner) + u" IN %1"_s, {}, ids);
}

Result<void> TrashStore::deleteRetained(OrgId orgId, ContentKind kind, const SqlValues &ids)
{
    TRY(forget(kind, ids));
    TRY(writeByKeys(m_database, u"DELETE FROM object_grant WHERE org_id = ? AND kind IN (?, ?) AND object_id IN %1"_s,
                    {orgId, ContentColumns::of(kind).table, kind == ContentKind::Folder ? u"ex-folder"_s : u"ex-board"_s}, ids));
    if (kind != ContentKind::Dashboard || ids.empty())
        return {};
    for (const QString &table : {u"dashboard_version"_s, u"dashboard_provisioning"_s, u"library_connection"_s})
        TRY(writeByKeys(m_database, u"DELETE FROM "_s + table + u" WHERE dashboard_id IN %1"_s, {}, ids));
    for (const QString &table : {u"annotation"_s, u"annotation_tag"_s, u"star"_s, u"source_choice"_s})
        TRY(writeByKeys(m_database, u"DELETE FROM "_s + table + u" WHERE org_id = ? AND dashboard_id IN %1"_s, {orgId}, ids));
    // See LibraryStore::keepForTrash().
    return m_database.defer(
        u"DELETE FROM trash_library_element WHERE folder_id < 0 AND org_id = ? AND uid NOT IN (SELECT c.element_uid"
        " FROM library_connection c JOIN trash_item t ON t.kind = 2 AND t.object_id = c.dashboard_id WHERE c.org_id = ?)"_s,
        {orgId, orgId});
}

Result<void> TrashStore::remove(OrgId orgId, ContentKind kind, const SqlValues &ids)
{
    const SqlValues ofKind{static_cast<int>(kind)};
    std::vector<NamedObject> objects;
    TRY(selectByKeys(m_database, u"SELECT c.uid, c.title FROM content_change c WHERE "_s + deletionsOfItems, ofKind, ids,
                     [&](const Row &row) { objects.push_back({row.text(0), row.text(1)}); }));
    if (objects.size() < ids.size())
        return notInTrash();
    TRY(noteAffectedObjects(m_database, auditedKindOf(kind), ObjectChange::Deleted, objects));
    TRY(writeByKeys(
        m_database,
        u"UPDATE content_change SET kind = -kind, title = '', note = '', data = '' WHERE kind = ? AND is_deletion = 1 AND object_id IN %1"_s,
        ofKind, ids));
    TRY(writeByKeys(m_database, u"DELETE FROM content_change WHERE kind = ? AND object_id IN %1"_s, ofKind, ids));
    return deleteRetained(orgId, kind, ids);
}

Result<qint64> TrashStore::purge(qint64 maxItems)
{
    std::map<std::pair<OrgId, ContentKind>, SqlValues> expired;
    qint64 count = 0;
    TRY(m_database.forEach(u"SELECT t.org_id, t.kind, t.object_id FROM trash_item t WHERE NOT EXISTS (SELECT 1 FROM content_change c"
                           " WHERE c.kind = t.kind AND c.object_id = t.object_id AND c.is_deletion = 1) LIMIT ?"_s,
                           {maxItems}, [&](const Row &row) {
                               expired[{row.id<OrgId>(0), static_cast<ContentKind>(row.integer(1))}].emplace_back(row.integer(2));
                               ++count;
                           }));
    for (const auto &[owner, ids] : expired)
        TRY(deleteRetained(owner.first, owner.second, ids));
    return count;
}

} // namespace mdash
