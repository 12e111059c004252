#include "features/dashboards/content/trashstore.h"

#include "base/try.h"
#include "features/dashboards/content/contentrows.h"
#include "features/dashboards/content/contentstore.h"
#include "features/dashboards/content/foldersstore.h"
#include "platform/storage/affectedobjects.h"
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

const QString deletionOfItem = u"c.kind = ? AND c.object_id = ? AND c.is_deletion = 1"_s;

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

} // namespace

tl::unexpected<Error> notInTrash()
{
    return fail(ErrorCode::NotFound, userText("content.notInTrash", u"the item is not in the trash, or its uid is in use again"_s),
                u"trash.notFound"_s);
}

Result<void> TrashStore::executeEach(const QStringList &statements, const SqlValues &values)
{
    for (const QString &sql : statements)
        TRY(m_database.execute(sql, values));
    return {};
}

Result<void> TrashStore::add(const Deletion &deletion, ContentKind kind, qint64 id, const QString &uid, RolePermissions roles)
{
    const bool isFolder = kind == ContentKind::Folder;
    const ContentColumns &columns = ContentColumns::of(kind);
    const MovedRows &moved = MovedRows::of(kind);
    const QString number = QString::number(static_cast<int>(kind));
    const QString item = u"INSERT INTO trash_item (kind, object_id, org_id, folder_id, viewer_right, editor_right, tags)"
                         " SELECT %1, o.id, o.org_id, COALESCE(f.id, 0), ?, ?, %2 FROM %3 o"
                         " LEFT JOIN folder f ON f.org_id = o.org_id AND f.uid = %4 WHERE o.id = ?"_s.arg(
                             number, isFolder ? u"'[]'"_s : u"o.tags"_s, columns.table, columns.folder);
    const QString ownsRule =
        isFolder ? u"r.folder_uid = o.uid AND r.provenance <> 'dashboard'"_s : u"r.dashboard_uid = o.uid AND r.provenance = 'dashboard'"_s;
    const QStringList attached{
        u"INSERT INTO trash_rule (kind, object_id, rule_id, org_id) SELECT %1, o.id, r.id, o.org_id FROM %2 o"
        " JOIN alert_rule r ON r.org_id = o.org_id AND %3 WHERE o.org_id = ? AND o.id = ?"_s.arg(number, columns.table, ownsRule),
        u"INSERT INTO trash_%1 (%2) SELECT %2 FROM %1 WHERE org_id = ? AND %3 = ?"_s.arg(moved.table, moved.columns, moved.owner)};
    TRY(ChangeLogStore(m_database).recordDeleted(kind, deletion.orgId, id, deletion.seq, deletion.by));
    TRY(executeEach({item}, {static_cast<int>(roles.viewer), static_cast<int>(roles.editor), id}));
    TRY(executeEach(attached, {deletion.orgId, id}));
    return ContentStore(m_database).noteDeleted(deletion.orgId, deletion.seq, {static_cast<ObjectRef::Kind>(kind), uid});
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

Result<std::string> TrashStore::data(const TrashItem &item)
{
    auto json = TRY(m_database.selectOne(u"SELECT c.data FROM content_change c WHERE "_s + deletionOfItem,
                                         {static_cast<int>(item.kind), item.id}, [](const Row &row) { return row.utf8(0); }));
    return json ? Result<std::string>(*std::move(json)) : notInTrash();
}

Result<std::vector<qint64>> TrashStore::ruleIds(const TrashItem &item)
{
    return m_database.select(u"SELECT rule_id FROM trash_rule WHERE kind = ? AND object_id = ? ORDER BY rule_id"_s,
                             {static_cast<int>(item.kind), item.id}, [](const Row &row) { return row.integer(0); });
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

Result<void> TrashStore::insertRow(OrgId orgId, const TrashItem &item, const QString &folderUid, qint64 seq)
{
    const int kind = static_cast<int>(item.kind);
    const auto requireRow = [](qint64 rows) { return rows > 0 ? Result<void>() : notInTrash(); };
    if (item.isFolder()) {
        const qint64 number = TRY(FoldersStore(m_database).titleNumber(orgId, {.parentUid = folderUid, .title = item.title}));
        return m_database
            .execute(u"INSERT INTO folder (id, org_id, uid, parent_uid, title, description, version, changed_seq, created_at, created_by,"
                     " updated_at, updated_by, title_number) {ownid} SELECT c.object_id, c.org_id, ?, ?, ?, c.data, c.version, ?,"
                     " c.created_at, c.created_by, c.updated_at, c.updated_by, ? FROM content_change c WHERE "_s +
                         deletionOfItem,
                     {item.uid, folderUid, item.title, seq, number, kind, item.id})
            .and_then(requireRow);
    }
    const QString onlyVersion =
        u"INSERT INTO dashboard_version (dashboard_id, version, parent_version, restored_from, created_at, created_by, message, data)"
        " SELECT c.object_id, c.version, 0, 0, c.updated_at, c.updated_by, c.note, c.data FROM content_change c WHERE "_s +
        deletionOfItem;
    return (item.folderId ? Result<void>() : executeEach({onlyVersion}, {kind, item.id}))
        .and_then([&] {
            return m_database.execute(
                u"INSERT INTO dashboard (id, org_id, uid, folder_uid, title, tags, version, changed_seq, created_at, created_by,"
                " updated_at, updated_by) {ownid} SELECT c.object_id, c.org_id, ?, ?, ?, ?, c.version, ?, c.created_at,"
                " c.created_by, v.created_at, v.created_by FROM content_change c"
                " JOIN dashboard_version v ON v.dashboard_id = c.object_id AND v.version = c.version WHERE "_s +
                    deletionOfItem,
                {item.uid, folderUid, item.title, dashboardTagsJson(item.tags), seq, kind, item.id});
        })
        .and_then(requireRow);
}

Result<bool> TrashStore::restore(OrgId orgId, const TrashItem &item, const QString &folderUid, qint64 seq)
{
    TRY(insertRow(orgId, item, folderUid, seq));
    const MovedRows &moved = MovedRows::of(item.kind);
    const auto kept = TRY(SqlConditions(moved.owner + u" = ?"_s, {item.id}).count(m_database, u"trash_"_s + moved.table));
    const auto back = TRY(
        m_database.execute(u"INSERT INTO %1 (%2) {ownid} SELECT %2 FROM trash_%1 t WHERE t.%3 = ?"
                           " AND NOT EXISTS (SELECT 1 FROM %1 l WHERE %4)"_s.arg(moved.table, moved.columns, moved.owner, moved.conflict),
                           {item.id}));
    TRY(noteAffectedObject(m_database, item.isFolder() ? "folder" : "dashboard", ObjectChange::Restored, item.uid, item.title));
    if (item.isFolder())
        TRY(noteAffected(m_database, "library-element", ObjectChange::Restored, u"folder_id = ?"_s, {item.id}));
    // Lagging watches still find the deletion in content_deleted.
    TRY(executeEach({u"DELETE FROM content_change WHERE kind = ? AND object_id = ? AND (is_deletion = 1 OR kind = 2)"_s},
                    {static_cast<int>(item.kind), item.id}));
    return forget(item.kind, item.id).map([&] { return back == kept; });
}

Result<void> TrashStore::forget(ContentKind kind, qint64 id)
{
    const MovedRows &moved = MovedRows::of(kind);
    TRY(executeEach(
        {u"DELETE FROM trash_item WHERE kind = ? AND object_id = ?"_s, u"DELETE FROM trash_rule WHERE kind = ? AND object_id = ?"_s},
        {static_cast<int>(kind), id}));
    return executeEach({u"DELETE FROM trash_%1 WHERE %2 = ?"_s.arg(moved.table, moved.owner)}, {id});
}

Result<void> TrashStore::deleteRetained(OrgId orgId, ContentKind kind, qint64 id)
{
    TRY(forget(kind, id));
    TRY(m_database.execute(u"DELETE FROM object_grant WHERE org_id = ? AND kind IN (?, ?) AND object_id = ?"_s,
                           {orgId, ContentColumns::of(kind).table, kind == ContentKind::Folder ? u"ex-folder"_s : u"ex-board"_s, id}));
    if (kind != ContentKind::Dashboard)
        return {};
    for (const char *table : {"dashboard_version", "dashboard_provisioning", "library_connection"})
        TRY(m_database.execute(u"DELETE FROM %1 WHERE dashboard_id = ?"_s.arg(QLatin1StringView(table)), {id}));
    for (const char *table : {"annotation", "annotation_tag", "star", "source_choice"})
        TRY(m_database.execute(u"DELETE FROM %1 WHERE org_id = ? AND dashboard_id = ?"_s.arg(QLatin1StringView(table)), {orgId, id}));
    // See LibraryStore::keepForTrash().
    return executeEach(
        {u"DELETE FROM trash_library_element WHERE folder_id < 0 AND org_id = ? AND uid NOT IN (SELECT c.element_uid"
         " FROM library_connection c JOIN trash_item t ON t.kind = 2 AND t.object_id = c.dashboard_id WHERE c.org_id = ?)"_s},
        {orgId, orgId});
}

Result<void> TrashStore::remove(OrgId orgId, const TrashItem &item)
{
    TRY(noteAffectedObject(m_database, item.isFolder() ? "folder" : "dashboard", ObjectChange::Deleted, item.uid, item.title));
    const SqlValues object{static_cast<int>(item.kind), item.id};
    const qint64 deletions = TRY(m_database.execute(
        u"UPDATE content_change SET kind = -kind, title = '', note = '', data = '' WHERE kind = ? AND object_id = ? AND is_deletion = 1"_s,
        object));
    if (deletions == 0)
        return notInTrash();
    TRY(m_database.execute(u"DELETE FROM content_change WHERE kind = ? AND object_id = ?"_s, object));
    return deleteRetained(orgId, item.kind, item.id);
}

Result<qint64> TrashStore::purge(qint64 maxItems)
{
    const auto expired = TRY(m_database.select(
        u"SELECT t.kind, t.object_id, t.org_id FROM trash_item t WHERE NOT EXISTS (SELECT 1 FROM content_change c"
        " WHERE c.kind = t.kind AND c.object_id = t.object_id AND c.is_deletion = 1) LIMIT ?"_s,
        {maxItems}, [](const Row &row) { return std::tuple(static_cast<ContentKind>(row.integer(0)), row.integer(1), row.id<OrgId>(2)); }));
    for (const auto &[kind, id, orgId] : expired)
        TRY(deleteRetained(orgId, kind, id));
    return static_cast<qint64>(expired.size());
}

} // namespace mdash
