#include "features/dashboards/content/dashboardsstore.h"

#include "base/try.h"
#include "features/dashboards/content/contentrows.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/dialect.h"
#include "platform/storage/pruning.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables dashboardTables{
    {.name = u"dashboard"_s,
     .copied = Copied::AfterEvents,
     .audited = {{"dashboard"_L1, "uid"_L1, "title"_L1}, {"public-dashboard"_L1, "uid"_L1, "title"_L1}}},
    {.name = u"dashboard_version"_s,
     .copied = Copied::AfterEvents,
     .unhashed = {u"data"_s},
     .rows = u"JOIN dashboard d ON d.id = t.dashboard_id AND d.version = t.version"_s},
    {u"dashboard_provisioning"_s, Copied::AfterEvents},
};

namespace {

DashboardRecord readRecordToSave(const Row &row)
{
    DashboardRecord record;
    record.entry = readDashboard(row);
    record.isProvisioned = !row.isNull(10);
    record.externalId = row.text(10);
    record.allowsChanges = !record.isProvisioned || row.truth(11);
    record.hasAlerts = row.truth(12);
    return record;
}

DashboardRecord readRecord(const Row &row)
{
    DashboardRecord record = readRecordToSave(row);
    record.isStarred = !row.isNull(13);
    record.hasOwnGrants = row.truth(14);
    if (!row.isNull(15))
        record.folder = FolderEntry{.id = row.id<FolderId>(15), .uid = row.text(16), .parentUid = row.text(17), .title = row.text(18)};
    record.publicUid = row.text(19);
    record.isPublic = !row.isNull(20) && row.truth(20);
    record.eventId = row.integer(21);
    return record;
}

DashboardVersion readVersion(const Row &row)
{
    return {row.integer(0),
            row.id<DashboardId>(1),
            static_cast<int>(row.integer(2)),
            static_cast<int>(row.integer(3)),
            static_cast<int>(row.integer(4)),
            row.integer(5),
            row.id<UserId>(6),
            row.text(7),
            row.text(8)};
}

DashboardsStore::Provisioned readProvisioned(const Row &row)
{
    const qint64 missingSince = row.integer(4);
    return {row.id<DashboardId>(0), row.text(1), row.text(2), row.text(3),
            missingSince > 0 ? std::optional(row.integer(5) - missingSince) : std::nullopt};
}

const QString entryColumns =
    u"d.id, d.uid, d.folder_uid, d.title, d.tags, d.version, d.created_at, d.updated_at, d.created_by, d.updated_by"_s;

const QString columnsToSave =
    entryColumns + u", p.external_id, p.allows_changes, (SELECT COUNT(*) FROM dashboard_alert a WHERE a.dashboard_id = d.id)"_s;

const QString selectToSave =
    u"SELECT %1 FROM dashboard d LEFT JOIN dashboard_provisioning p ON p.dashboard_id = d.id WHERE d.org_id = ?"_s.arg(columnsToSave);

const QString recordSelect =
    u"SELECT "_s + columnsToSave +
    u", s.user_id, (SELECT COUNT(*) FROM object_grant g WHERE g.org_id = d.org_id AND g.kind = 'dashboard' AND g.object_id = d.id),"
    " f.id, f.uid, f.parent_uid, f.title, l.uid, l.is_enabled, (SELECT last_id FROM cluster_event_seq WHERE one = 1)"
    " FROM dashboard d LEFT JOIN public_dashboard l ON l.dashboard_id = d.id"
    " LEFT JOIN folder f ON f.org_id = d.org_id AND f.uid = d.folder_uid"
    " LEFT JOIN star s ON s.user_id = ? AND s.org_id = d.org_id AND s.dashboard_id = d.id"
    " LEFT JOIN dashboard_provisioning p ON p.dashboard_id = d.id WHERE d.org_id = ?"_s;

const QString versionSelect =
    u"SELECT v.id, v.dashboard_id, v.version, v.parent_version, v.restored_from, v.created_at, v.created_by, u.login, v.message"
    " FROM dashboard_version v LEFT JOIN user_account u ON u.id = v.created_by WHERE v.dashboard_id = ?"_s;

} // namespace

Result<std::optional<DashboardRecord>> DashboardsStore::find(OrgId orgId, const QString &uid, UserId viewer)
{
    static const QString sql = recordSelect + u" AND d.uid = ?"_s;
    return m_database.selectOne(sql, {viewer, orgId, uid}, readRecord);
}

Result<std::optional<DashboardRecord>> DashboardsStore::find(OrgId orgId, DashboardId id, UserId viewer)
{
    static const QString sql = recordSelect + u" AND d.id = ?"_s;
    return m_database.selectOne(sql, {viewer, orgId, id}, readRecord);
}

Result<std::optional<DashboardRecord>> DashboardsStore::findToSave(OrgId orgId, const QString &uid)
{
    static const QString sql = selectToSave + u" AND d.uid = ?"_s;
    return m_database.selectOne(sql, {orgId, uid}, readRecordToSave);
}

Result<std::optional<DashboardRecord>> DashboardsStore::findToSave(OrgId orgId, DashboardId id)
{
    static const QString sql = selectToSave + u" AND d.id = ?"_s;
    return m_database.selectOne(sql, {orgId, id}, readRecordToSave);
}

Result<std::optional<DashboardEntry>> DashboardsStore::findByTitle(OrgId orgId, const QString &folderUid, const QString &title)
{
    static const QString sql =
        u"SELECT "_s + entryColumns + u" FROM dashboard d WHERE d.org_id = ? AND d.folder_uid = ? AND d.title = ? ORDER BY d.id LIMIT 1"_s;
    return m_database.selectOne(sql, {orgId, folderUid, title}, readDashboard);
}

Result<std::vector<DashboardEntry>> DashboardsStore::inFolders(OrgId orgId, const SqlValues &folderUids)
{
    static const QString sql = u"SELECT "_s + entryColumns + u" FROM dashboard d WHERE d.org_id = ? AND d.folder_uid IN %1"_s;
    std::vector<DashboardEntry> found;
    TRY(selectByKeys(m_database, sql, {orgId}, folderUids, [&](const Row &row) { found.push_back(readDashboard(row)); }));
    return found;
}

Result<DashboardId> DashboardsStore::insert(OrgId orgId, const DashboardEntry &dashboard, qint64 seq)
{
    return m_database
        .insert(u"INSERT INTO dashboard (org_id, uid, folder_uid, title, tags, version, changed_seq, created_at, created_by,"
                " updated_at, updated_by) VALUES (?, ?, ?, ?, ?, ?, ?, DBNOW, ?, DBNOW, ?)"_s,
                {orgId, dashboard.uid, dashboard.folderUid, dashboard.title, dashboardTagsJson(dashboard.tags), dashboard.version, seq,
                 dashboard.updatedBy, dashboard.updatedBy})
        .map([](qint64 id) { return DashboardId{id}; });
}

Result<void> DashboardsStore::update(OrgId orgId, const DashboardEntry &dashboard)
{
    return m_database.defer(u"UPDATE dashboard SET uid = ?, folder_uid = ?, title = ?, tags = ?, version = ?, updated_at = DBNOW,"
                            " updated_by = ?, changed_seq = (SELECT seq FROM content_seq WHERE org_id = ?) WHERE id = ?"_s,
                            {dashboard.uid, dashboard.folderUid, dashboard.title, dashboardTagsJson(dashboard.tags), dashboard.version,
                             dashboard.updatedBy, orgId, dashboard.id});
}

Result<void> DashboardsStore::markChanged(OrgId orgId, DashboardId id)
{
    return m_database.defer(u"UPDATE dashboard SET changed_seq = (SELECT seq FROM content_seq WHERE org_id = ?) WHERE id = ?"_s,
                            {orgId, id});
}

Result<void> DashboardsStore::renameFolder(OrgId orgId, const QString &formerUid, const QString &uid, qint64 seq)
{
    TRY(noteAffected(m_database, "dashboard", ObjectChange::Changed, u"org_id = ? AND folder_uid = ?"_s, {orgId, formerUid}));
    return m_database
        .execute(u"UPDATE dashboard SET folder_uid = ?, changed_seq = ? WHERE org_id = ? AND folder_uid = ?"_s,
                 {uid, seq, orgId, formerUid})
        .map([](qint64) {});
}

Result<void> DashboardsStore::remove(OrgId orgId, const SqlValues &ids)
{
    TRY(noteAffected(m_database, "dashboard", ObjectChange::Deleted, u"org_id = ? AND id IN %1"_s, {orgId}, ids));
    TRY(writeByKeys(m_database, u"DELETE FROM public_dashboard WHERE org_id = ? AND dashboard_id IN %1"_s, {orgId}, ids));
    return writeByKeys(m_database, u"DELETE FROM dashboard WHERE org_id = ? AND id IN %1"_s, {orgId}, ids);
}

Result<void> DashboardsStore::insertVersion(const DashboardVersion &version, const std::string &data)
{
    return m_database.defer(
        u"INSERT INTO dashboard_version (dashboard_id, version, parent_version, restored_from, created_at, created_by,"
        " message, data, changed_seq) VALUES (?, ?, ?, ?, DBNOW, ?, ?, ?, (SELECT changed_seq FROM dashboard WHERE id = ?))"_s,
        {version.dashboardId, version.version, version.parentVersion, version.restoredFrom, version.createdById, version.message,
         SqlValue::text(data), version.dashboardId});
}

Result<void> DashboardsStore::pruneVersions(DashboardId id, int last)
{
    return m_database.defer(u"DELETE FROM dashboard_version WHERE dashboard_id = ? AND version <= ?"_s, {id, last});
}

Result<qint64> DashboardsStore::pruneAllVersions(int kept, qint64 most)
{
    return deleteSelected(
        m_database, u"dashboard_version"_s, {u"id"_s},
        u"SELECT v.id FROM dashboard d JOIN dashboard_version v ON v.dashboard_id = d.id AND v.version <= d.version - ? LIMIT ?"_s,
        {kept, most});
}

Result<std::optional<std::string>> DashboardsStore::data(DashboardId id, int version)
{
    return m_database.selectOne(u"SELECT data FROM dashboard_version WHERE dashboard_id = ? AND version = ?"_s, {id, version},
                                [](const Row &row) { return row.utf8(0); });
}

Result<std::map<DashboardId, std::string>> DashboardsStore::currentData(const SqlValues &ids)
{
    std::map<DashboardId, std::string> found;
    TRY(selectByKeys(m_database,
                     u"SELECT d.id, v.data FROM dashboard d JOIN dashboard_version v ON v.dashboard_id = d.id AND v.version = d.version"
                     " WHERE d.id IN %1"_s,
                     {}, ids, [&](const Row &row) { found[row.id<DashboardId>(0)] = row.utf8(1); }));
    return found;
}

Result<std::vector<DashboardVersion>> DashboardsStore::versions(DashboardId id, qint64 limit, qint64 start)
{
    return m_database.select(versionSelect + u" ORDER BY v.version DESC LIMIT ? OFFSET ?"_s, {id, limit, start}, readVersion);
}

Result<std::optional<DashboardVersion>> DashboardsStore::version(DashboardId id, int number)
{
    return m_database.selectOne(versionSelect + u" AND v.version = ?"_s, {id, number}, readVersion);
}

Result<std::vector<DashboardId>> DashboardsStore::starredBy(OrgId orgId, UserId user)
{
    return m_database.select(u"SELECT dashboard_id FROM star WHERE user_id = ? AND org_id = ?"_s, {user, orgId},
                             [](const Row &row) { return row.id<DashboardId>(0); });
}

Result<std::vector<DashboardsStore::Provisioned>> DashboardsStore::provisionedBy(OrgId orgId, const QString &provider)
{
    return m_database.select(u"SELECT d.id, d.uid, p.external_id, p.checksum, p.missing_since, DBNOW FROM dashboard_provisioning p"
                             " JOIN dashboard d ON d.id = p.dashboard_id WHERE d.org_id = ? AND p.provider = ?"_s,
                             {orgId, provider}, readProvisioned);
}

/// An empty @p provider stands for all.
Result<std::vector<DashboardsStore::Provisioned>> DashboardsStore::trashedBy(OrgId orgId, const QString &provider)
{
    return m_database.select(u"SELECT c.object_id, c.uid, p.external_id, p.checksum, p.missing_since, DBNOW FROM dashboard_provisioning p"
                             " JOIN content_change c ON c.kind = 2 AND c.object_id = p.dashboard_id AND c.is_deletion = 1"
                             " WHERE c.org_id = ? AND (p.provider = ? OR ? = 1) ORDER BY c.id DESC"_s,
                             {orgId, provider, provider.isEmpty()}, readProvisioned);
}

Result<void> DashboardsStore::setFileMissing(DashboardId id, bool isMissing)
{
    const QString sql = u"UPDATE dashboard_provisioning SET missing_since = %1 WHERE dashboard_id = ?"_s;
    return m_database.execute(sql.arg(isMissing ? u"DBNOW"_s : u"0"_s), {id}).map([](qint64) {});
}

Result<bool> DashboardsStore::hasFileMissingFor(qint64 milliseconds)
{
    return m_database
        .selectOne(u"SELECT 1 FROM dashboard_provisioning p JOIN dashboard d ON d.id = p.dashboard_id"
                   " WHERE p.missing_since > 0 AND p.missing_since <= SCANNOW - ? LIMIT 1"_s,
                   {milliseconds}, [](const Row &) { return true; })
        .map([](const std::optional<bool> &found) { return found.has_value(); });
}

Result<std::vector<DashboardsStore::Provider>> DashboardsStore::providers()
{
    return m_database.select(
        u"SELECT DISTINCT d.org_id, p.provider FROM dashboard_provisioning p JOIN dashboard d ON d.id = p.dashboard_id"_s, {},
        [](const Row &row) { return Provider{row.id<OrgId>(0), row.text(1)}; });
}

Result<void> DashboardsStore::setProvisioned(DashboardId id, const QString &provider, const QString &externalId, const QString &checksum,
                                             bool allowsChanges)
{
    return clearProvisioned({id})
        .and_then([&] {
            return m_database.execute(u"INSERT INTO dashboard_provisioning (dashboard_id, provider, external_id, checksum,"
                                      " allows_changes, updated_at) VALUES (?, ?, ?, ?, ?, DBNOW)"_s,
                                      {id, provider, externalId, checksum, allowsChanges});
        })
        .map([](qint64) {});
}

Result<void> DashboardsStore::clearProvisioned(const SqlValues &ids)
{
    return writeByKeys(m_database, u"DELETE FROM dashboard_provisioning WHERE dashboard_id IN %1"_s, {}, ids);
}

} // namespace mdash
