#include "features/library/librarystore.h"

#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString liveConnections = u"library_connection c JOIN dashboard d ON d.id = c.dashboard_id AND d.version = c.dashboard_version"_s;
const QString connectionsOfElement =
    u"(SELECT COUNT(*) FROM %1 WHERE c.org_id = e.org_id AND c.element_uid = e.uid)"_s.arg(liveConnections);

LibraryStamp readLibraryStamp(const Row &row, int first)
{
    return {row.integer(first), row.id<UserId>(first + 1), row.text(first + 2), row.text(first + 3)};
}

LibraryElement readLibraryRow(const Row &row)
{
    return {row.integer(0),
            row.text(1),
            row.text(2),
            row.integer(3),
            row.text(4),
            row.text(5),
            row.integer(6),
            row.utf8(7),
            {.id = row.integer(8)},
            row.integer(9),
            readLibraryStamp(row, 10),
            readLibraryStamp(row, 14)};
}

/// uid, folder_id, name, sort_name, type, description, model, updated_by; then @p more.
SqlValues libraryRowValues(const LibraryElement &element, UserId by, const SqlValues &more)
{
    SqlValues values{element.uid,
                     element.folder.id,
                     element.name,
                     element.name.toCaseFolded(),
                     element.type,
                     element.description,
                     SqlValue::text(element.model),
                     by};
    values.insert(values.end(), more.begin(), more.end());
    return values;
}

SqlConditions elementsInFolder(OrgId orgId, const QString &folderUid)
{
    return {u"org_id = ? AND folder_id = (SELECT f.id FROM folder f WHERE f.org_id = ? AND f.uid = ?)"_s, {orgId, orgId, folderUid}};
}

} // namespace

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
    const QString sql = u"SELECT e.id, e.uid, e.name, e.kind, e.type, e.description, e.version, e.model, e.folder_id, %1,"
                        " e.created_at, e.created_by, cu.login, cu.email, e.updated_at, e.updated_by, uu.login, uu.email"
                        " FROM (SELECT id FROM library_element%2 ORDER BY sort_name %3, id %3 LIMIT ? OFFSET ?) AS shown"
                        " JOIN library_element e ON e.id = shown.id LEFT JOIN user_account cu ON cu.id = e.created_by"
                        " LEFT JOIN user_account uu ON uu.id = e.updated_by ORDER BY e.sort_name %3, e.id %3"_s;
    return m_database.select(sql.arg(connectionsOfElement, where.sql, wanted.isDescending ? u"DESC"_s : u"ASC"_s),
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
                             [](const Row &row) {
                                 return LibraryVersion{row.integer(0), row.integer(1), row.integer(2)};
                             });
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
    return m_database.forEach(u"SELECT uid, model FROM library_element"_s + where.sql, where.values, read).map([&] {
        return std::move(found);
    });
}

Result<void> LibraryStore::insert(OrgId orgId, const LibraryElement &element, UserId by)
{
    return m_database
        .execute(u"INSERT INTO library_element (uid, folder_id, name, sort_name, type, description, model, updated_by, created_by, org_id,"
                 " kind, version, created_at, updated_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 1, SCANNOW, SCANNOW)"_s,
                 libraryRowValues(element, by, {by, orgId, element.kind}))
        .map([](qint64) {});
}

Result<bool> LibraryStore::update(const LibraryElement &element, UserId by)
{
    return m_database
        .execute(u"UPDATE library_element SET uid = ?, folder_id = ?, name = ?, sort_name = ?, type = ?, description = ?, model = ?,"
                 " updated_by = ?, updated_at = DBNOW, version = version + 1 WHERE id = ? AND version = ?"_s,
                 libraryRowValues(element, by, {element.id, element.version}))
        .map(anyRow);
}

Result<void> LibraryStore::remove(qint64 id)
{
    return m_database.execute(u"DELETE FROM library_element WHERE id = ?"_s, {id}).map([](qint64) {});
}

Result<qint64> LibraryStore::countInFolder(OrgId orgId, const QString &folderUid)
{
    return elementsInFolder(orgId, folderUid).count(m_database, u"library_element"_s);
}

Result<std::vector<QString>> LibraryStore::usedInFolder(OrgId orgId, const QString &folderUid)
{
    SqlConditions where = elementsInFolder(orgId, folderUid);
    where.add(connectionsOfElement + u" > 0"_s, {});
    return m_database.select(u"SELECT name FROM library_element e"_s + where.sql + u" ORDER BY name LIMIT 10"_s, where.values,
                             [](const Row &row) { return row.text(0); });
}

Result<void> LibraryStore::removeInFolder(OrgId orgId, const QString &folderUid)
{
    const SqlConditions where = elementsInFolder(orgId, folderUid);
    return m_database.execute(u"DELETE FROM library_element"_s + where.sql, where.values).map([](qint64) {});
}

Result<std::vector<LibraryConnection>> LibraryStore::connections(OrgId orgId, const QString &uid)
{
    return m_database.select(u"SELECT c.id, d.id, d.updated_at, d.updated_by, u.login, u.email FROM %1 LEFT JOIN user_account u"
                             " ON u.id = d.updated_by WHERE c.org_id = ? AND c.element_uid = ? ORDER BY d.id"_s.arg(liveConnections),
                             {orgId, uid}, [](const Row &row) {
                                 return LibraryConnection{row.integer(0), {.id = row.integer(1)}, readLibraryStamp(row, 2)};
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
