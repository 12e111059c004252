#include "features/dashboards/library/librarystore.h"

#include "base/try.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/columns.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables libraryTables{
    {.name = u"library_element"_s,
     .copied = Copied::ReadOnly,
     .audited = {{"library-element"_L1, "uid"_L1, "name"_L1}},
     .unhashed = {u"model"_s}},
    {u"library_connection"_s, Copied::AfterEvents},
};

namespace {

const QString liveConnections = u"library_connection c JOIN dashboard d ON d.id = c.dashboard_id AND d.version = c.dashboard_version"_s;
const QString connectionsOfElement =
    u"(SELECT COUNT(*) FROM %1 WHERE c.org_id = e.org_id AND c.element_uid = e.uid)"_s.arg(liveConnections);
const QString keptCopy = u"trash_library_element WHERE folder_id < 0 AND org_id = ? AND uid = ?"_s;

constexpr Columns libraryColumns({"e.id",
                                  "e.uid",
                                  "e.name",
                                  "e.kind",
                                  "e.type",
                                  "e.description",
                                  "e.version",
                                  "e.model",
                                  "e.folder_id",
                                  {"connections", "%1"},
                                  {"in_trash", "%2"},
                                  "e.created_at",
                                  "e.created_by",
                                  {"created_login", "cu.login"},
                                  {"created_email", "cu.email"},
                                  "e.updated_at",
                                  "e.updated_by",
                                  {"updated_login", "uu.login"},
                                  {"updated_email", "uu.email"}});

LibraryElement readLibraryRow(const Row &row)
{
    return {.id = row.integer(libraryColumns["id"]),
            .uid = row.text(libraryColumns["uid"]),
            .name = row.text(libraryColumns["name"]),
            .kind = row.integer(libraryColumns["kind"]),
            .type = row.text(libraryColumns["type"]),
            .description = row.text(libraryColumns["description"]),
            .version = row.integer(libraryColumns["version"]),
            .model = row.utf8(libraryColumns["model"]),
            .folder = {.id = row.integer(libraryColumns["folder_id"])},
            .connections = row.integer(libraryColumns["connections"]),
            .connectionsInTrash = row.integer(libraryColumns["in_trash"]),
            .created = {row.integer(libraryColumns["created_at"]), row.id<UserId>(libraryColumns["created_by"]),
                        row.text(libraryColumns["created_login"]), row.text(libraryColumns["created_email"])},
            .updated = {row.integer(libraryColumns["updated_at"]), row.id<UserId>(libraryColumns["updated_by"]),
                        row.text(libraryColumns["updated_login"]), row.text(libraryColumns["updated_email"])}};
}

/// The columns that both insert() and update() write.
ColumnValues libraryRowValues(const LibraryElement &element, UserId by)
{
    return {
        {"uid", element.uid},
        {"folder_id", element.folder.id},
        {"name", element.name},
        {"sort_name", element.name.toCaseFolded()},
        {"type", element.type},
        {"description", element.description},
        {"model", SqlValue::text(element.model)},
        {"updated_by", by},
    };
}

const QString elementsInFolders = u"org_id = ? AND folder_id IN (SELECT f.id FROM folder f WHERE f.org_id = ? AND f.uid IN %1)"_s;

} // namespace

QString LibraryStore::trashCountSql() // without the trash's tables, which outage mode lacks
{
    return u"(SELECT COUNT(*) FROM library_connection c WHERE c.org_id = e.org_id AND c.element_uid = e.uid"
           " AND NOT EXISTS (SELECT 1 FROM dashboard d WHERE d.id = c.dashboard_id)"
           " AND c.dashboard_version = (SELECT MAX(v.version) FROM dashboard_version v WHERE v.dashboard_id = c.dashboard_id))"_s;
}

SqlConditions LibraryStore::conditionsOf(OrgId orgId, const LibrarySearch &wanted) const
{
    SqlConditions where(u"org_id = ?"_s, {orgId});
    if (!wanted.uid.isEmpty())
        where.add(u"uid = ?"_s, {wanted.uid});
    if (!wanted.name.isEmpty())
        where.add(u"sort_name = ? AND name = ?"_s, {wanted.name.toCaseFolded(), wanted.name});
    if (!wanted.excludedUid.isEmpty())
        where.add(u"uid <> ?"_s, {wanted.excludedUid});
    if (!wanted.text.isEmpty()) {
        const Dialect &dialect = m_database.dialect();
        where.add(dialect.containsIgnoringCase(u"sort_name"_s) + u" OR "_s + dialect.containsIgnoringCase(u"description"_s),
                  {Dialect::likePattern(wanted.text.toCaseFolded()), Dialect::likePattern(wanted.text)});
    }
    if (wanted.kind != 0)
        where.add(u"kind = ?"_s, {wanted.kind});
    if (!wanted.types.isEmpty())
        where.addAnyOf(u"type"_s, SqlValues(wanted.types.begin(), wanted.types.end()));
    if (wanted.folderIds)
        where.addAnyOf(u"folder_id"_s, SqlValues(wanted.folderIds->begin(), wanted.folderIds->end()));
    return where;
}

Result<std::vector<LibraryElement>> LibraryStore::search(OrgId orgId, const LibrarySearch &wanted)
{
    const SqlConditions where = conditionsOf(orgId, wanted);
    const QString sql =
        libraryColumns.select(u"FROM (SELECT id FROM library_element%3 ORDER BY sort_name %4, id %4 LIMIT ? OFFSET ?) AS shown"
                              " JOIN library_element e ON e.id = shown.id LEFT JOIN user_account cu ON cu.id = e.created_by"
                              " LEFT JOIN user_account uu ON uu.id = e.updated_by ORDER BY e.sort_name %4, e.id %4"_s);
    return m_database.select(sql.arg(connectionsOfElement, trashCountSql(), where.sql, wanted.isDescending ? u"DESC"_s : u"ASC"_s),
                             where.paged(wanted.limit, wanted.offset), readLibraryRow);
}

Result<qint64> LibraryStore::count(OrgId orgId, const LibrarySearch &wanted)
{
    return conditionsOf(orgId, wanted).count(m_database, u"library_element"_s);
}

Result<std::vector<LibraryVersion>> LibraryStore::versions(OrgId orgId, const QStringList &uids)
{
    SqlConditions where = conditionsOf(orgId, {.kind = LibraryElement::panel});
    where.addAnyOf(u"uid"_s, SqlValues(uids.begin(), uids.end()));
    return m_database.select(u"SELECT id, version, folder_id FROM library_element"_s + where.sql + u" ORDER BY uid"_s, where.values,
                             [](const Row &row) { return LibraryVersion{row.integer(0), row.integer(1), row.integer(2)}; });
}

Result<std::map<std::string, std::string, std::less<>>> LibraryStore::models(OrgId orgId, const std::vector<LibraryVersion> &versions)
{
    SqlValues ids;
    for (const LibraryVersion &each : versions)
        ids.emplace_back(each.id);
    SqlConditions where = conditionsOf(orgId, {});
    where.addAnyOf(u"id"_s, ids);
    std::map<std::string, std::string, std::less<>> found;
    const auto read = [&](const Row &row) { found.emplace(row.utf8(0), row.utf8(1)); };
    TRY(m_database.forEach(u"SELECT uid, model FROM library_element"_s + where.sql, where.values, read));
    return found;
}

Result<void> LibraryStore::insert(OrgId orgId, const LibraryElement &element, UserId by)
{
    TRY(noteAffectedObject(m_database, "library-element", ObjectChange::Created, element.uid, element.name));
    const ColumnValues row = libraryRowValues(element, by)
                                 .with({
                                     {"created_by", by},
                                     {"org_id", orgId},
                                     {"kind", element.kind},
                                     {"version", 1},
                                     {"created_at", SqlExpression("SCANNOW")},
                                     {"updated_at", SqlExpression("SCANNOW")},
                                 });
    TRY(m_database.execute(row.insertInto(u"library_element"_s), row.values()));
    return {};
}

Result<bool> LibraryStore::update(const LibraryElement &element, UserId by)
{
    TRY(noteAffectedObject(m_database, "library-element", ObjectChange::Changed, element.uid, element.name));
    const ColumnValues row =
        libraryRowValues(element, by).with({{"updated_at", SqlExpression("DBNOW")}, {"version", SqlExpression("version + 1")}});
    return m_database.execute(row.update(u"library_element"_s, u"id = ? AND version = ?"_s), row.values({element.id, element.version}))
        .map(anyRow);
}

Result<bool> LibraryStore::updateAndPublish(OrgId orgId, const LibraryElement &element, UserId by)
{
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        const auto publish = [&](const Row &row) { transaction.publish(u"library"_s, u"%1 %2"_s.arg(orgId.value).arg(row.text(0))); };
        TRY(m_database.forEach(u"SELECT d.uid FROM %1 WHERE c.org_id = ? AND c.element_uid = ?"_s.arg(liveConnections),
                               {orgId, element.uid}, publish));
        return update(element, by);
    });
}

Result<void> LibraryStore::remove(qint64 id)
{
    TRY(m_database.execute(u"DELETE FROM library_element WHERE id = ?"_s, {id}));
    return {};
}

Result<void> LibraryStore::keepForTrash(OrgId orgId, const LibraryElement &element)
{
    if (element.connectionsInTrash == 0)
        return {};
    const QString columns = u"id, org_id, uid, name, sort_name, kind, type, description, version, created_at, created_by, updated_at,"
                            " updated_by, model"_s;
    TRY(m_database.execute(u"DELETE FROM "_s + keptCopy, {orgId, element.uid}));
    TRY(m_database.execute(
        u"INSERT INTO trash_library_element (folder_id, %1) SELECT -1 - folder_id, %1 FROM library_element WHERE id = ?"_s.arg(columns),
        {element.id}));
    return {};
}

Result<std::optional<LibraryElement>> LibraryStore::takeKept(OrgId orgId, const QString &uid)
{
    const QString rows = keptCopy + u" AND (folder_id = -1 OR EXISTS (SELECT 1 FROM folder f WHERE f.id = -1 - folder_id))"_s;
    const auto read = [&](const Row &row) {
        return LibraryElement{0, uid, row.text(0), row.integer(1), row.text(2), row.text(3), 1, row.utf8(4), {.id = row.integer(5)}};
    };
    auto kept =
        TRY(m_database.selectOne(u"SELECT name, kind, type, description, model, -1 - folder_id FROM "_s + rows, {orgId, uid}, read));
    TRY(m_database.execute(u"DELETE FROM "_s + rows, {orgId, uid}));
    return kept;
}

Result<qint64> LibraryStore::countInFolders(OrgId orgId, const SqlValues &folderUids)
{
    return countByKeys(m_database, u"SELECT COUNT(*) FROM library_element WHERE "_s + elementsInFolders, {orgId, orgId}, folderUids);
}

Result<std::vector<QString>> LibraryStore::usedInFolders(OrgId orgId, const SqlValues &folderUids)
{
    constexpr std::size_t maxNames = 10;
    std::vector<QString> names;
    const QString used = u"SELECT name FROM library_element e WHERE %1 > 0 AND "_s.arg(connectionsOfElement);
    TRY(selectByKeys(m_database, used + elementsInFolders + u" ORDER BY name"_s, {orgId, orgId}, folderUids,
                     [&](const Row &row) { names.push_back(row.text(0)); }));
    names.resize(std::min(names.size(), maxNames));
    return names;
}

Result<void> LibraryStore::removeInFolders(OrgId orgId, const SqlValues &folderUids)
{
    TRY(noteAffected(m_database, "library-element", ObjectChange::Deleted, elementsInFolders, {orgId, orgId}, folderUids));
    return writeByKeys(m_database, u"DELETE FROM library_element WHERE "_s + elementsInFolders, {orgId, orgId}, folderUids);
}

Result<std::vector<LibraryConnection>> LibraryStore::connections(OrgId orgId, const QString &uid)
{
    static constexpr Columns columns({"c.id", {"dashboard_id", "d.id"}, "d.updated_at", "d.updated_by", "u.login", "u.email"});
    return m_database.select(columns
                                 .select(u"FROM %1 LEFT JOIN user_account u"
                                         " ON u.id = d.updated_by WHERE c.org_id = ? AND c.element_uid = ? ORDER BY d.id"_s)
                                 .arg(liveConnections),
                             {orgId, uid}, [](const Row &row) {
                                 const LibraryStamp stamp{row.integer(columns["updated_at"]), row.id<UserId>(columns["updated_by"]),
                                                          row.text(columns["login"]), row.text(columns["email"])};
                                 return LibraryConnection{row.integer(columns["id"]), {.id = row.integer(columns["dashboard_id"])}, stamp};
                             });
}

Result<std::vector<std::pair<QString, FolderId>>> LibraryStore::unconnected(OrgId orgId, DashboardId dashboard, int version,
                                                                            const QStringList &uids)
{
    SqlConditions where(u"org_id = ? AND folder_id <> 0 AND NOT EXISTS (SELECT 1 FROM library_connection c"
                        " WHERE c.dashboard_id = ? AND c.element_uid = e.uid AND c.dashboard_version >= ?)"_s,
                        {orgId, dashboard, version});
    where.addAnyOf(u"uid"_s, SqlValues(uids.begin(), uids.end()));
    return m_database.select(u"SELECT uid, folder_id FROM library_element e"_s + where.sql, where.values,
                             [](const Row &row) { return std::pair(row.text(0), row.id<FolderId>(1)); });
}

Result<void> LibraryStore::connect(OrgId orgId, DashboardId dashboard, int version, const QStringList &uids)
{
    SqlValues values;
    for (const QString &uid : uids)
        values.insert(values.end(), {dashboard, uid, orgId, version});
    const QString sql = m_database.dialect().upsert(u"library_connection"_s, {u"dashboard_id"_s, u"element_uid"_s},
                                                    {u"org_id"_s, u"dashboard_version"_s}, uids.size());
    return m_database.defer(sql, values);
}

} // namespace mdash
