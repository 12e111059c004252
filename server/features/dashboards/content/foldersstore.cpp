#include "features/dashboards/content/foldersstore.h"

#include "base/try.h"
#include "features/dashboards/content/contentrows.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables folderTables{
    {.name = u"folder"_s, .copied = Copied::AfterEvents, .alerting = AlertingUse::Reads, .audited = {{"folder"_L1, "uid"_L1, "title"_L1}}}};

namespace {

const QString selectFolder = u"SELECT id, uid, parent_uid, title, description, version, created_at, updated_at, created_by, updated_by FROM folder WHERE org_id = ? AND "_s;

} // namespace

Result<std::optional<FolderEntry>> FoldersStore::find(OrgId orgId, const QString &uid)
{
    return m_database.selectOne(selectFolder + u"uid = ?"_s, {orgId, uid}, readFolder);
}

Result<std::optional<FolderEntry>> FoldersStore::find(OrgId orgId, FolderId id)
{
    return m_database.selectOne(selectFolder + u"id = ?"_s, {orgId, id}, readFolder);
}

Result<std::optional<FolderEntry>> FoldersStore::findByTitle(OrgId orgId, const QString &parentUid, const QString &title)
{
    return m_database.selectOne(selectFolder + u"parent_uid = ? AND title = ? ORDER BY id LIMIT 1"_s, {orgId, parentUid, title},
                                readFolder);
}

Result<qint64> FoldersStore::titleNumber(OrgId orgId, const FolderEntry &folder)
{
    const std::optional<qint64> number = TRY(m_database.selectOne(
        u"SELECT COALESCE(MAX(title_number) + 1, 0) FROM folder WHERE org_id = ? AND parent_uid = ? AND title = ? AND id <> ?"_s,
        {orgId, folder.parentUid, folder.title, folder.id.value}, [](const Row &row) { return row.integer(0); }));
    return number.value_or(0);
}

Result<std::map<std::pair<QString, QString>, qint64>> FoldersStore::titleNumbers(OrgId orgId, const SqlValues &parentUids)
{
    std::map<std::pair<QString, QString>, qint64> numbers;
    TRY(selectByKeys(m_database,
                     u"SELECT parent_uid, title, MAX(title_number) FROM folder WHERE org_id = ? AND parent_uid IN %1 GROUP BY 1, 2"_s,
                     {orgId}, parentUids, [&](const Row &row) { numbers[{row.text(0), row.text(1)}] = row.integer(2); }));
    return numbers;
}

Result<std::vector<FolderEntry>> FoldersStore::path(OrgId orgId, const QString &uid)
{
    constexpr std::size_t deepest = 64; // against a cycle in damaged data
    std::vector<FolderEntry> chain;
    for (QString next = uid; !next.isEmpty() && chain.size() < deepest; next = chain.front().parentUid) {
        auto folder = find(orgId, next);
        if (!folder)
            return tl::unexpected(folder.error());
        if (!*folder)
            break;
        chain.insert(chain.begin(), std::move(**folder));
    }
    return chain;
}

Result<std::vector<FolderEntry>> FoldersStore::descendants(OrgId orgId, const QString &uid)
{
    std::vector<FolderEntry> found;
    for (SqlValues parents{uid}; !parents.empty();) {
        const std::size_t known = found.size();
        TRY(selectByKeys(m_database, selectFolder + u"parent_uid IN %1"_s, {orgId}, parents,
                         [&](const Row &row) { found.push_back(readFolder(row)); }));
        parents = keysOf(std::span(found).subspan(known), &FolderEntry::uid);
    }
    return found;
}

Result<FolderId> FoldersStore::insert(OrgId orgId, const FolderEntry &folder, qint64 seq)
{
    TRY(noteAffectedObject(m_database, "folder", ObjectChange::Created, folder.uid, folder.title));
    const qint64 number = TRY(titleNumber(orgId, folder));
    return m_database
        .insert(u"INSERT INTO folder (org_id, uid, parent_uid, title, description, version, changed_seq, created_at, created_by,"
                " updated_at, updated_by, title_number) VALUES (?, ?, ?, ?, ?, 1, ?, DBNOW, ?, DBNOW, ?, ?)"_s,
                {orgId, folder.uid, folder.parentUid, folder.title, folder.description, seq, folder.createdBy, folder.createdBy, number})
        .map([](qint64 id) { return FolderId{id}; });
}

Result<bool> FoldersStore::update(OrgId orgId, const FolderEntry &folder, int expectedVersion, qint64 seq)
{
    TRY(noteAffectedObject(m_database, "folder", ObjectChange::Changed, folder.uid, folder.title));
    const qint64 number = TRY(titleNumber(orgId, folder));
    return m_database
        .execute(u"UPDATE folder SET uid = ?, parent_uid = ?, title = ?, description = ?, version = version + 1, changed_seq = ?,"
                 " updated_at = DBNOW, updated_by = ?, title_number = ? WHERE org_id = ? AND id = ? AND version = ?"_s,
                 {folder.uid, folder.parentUid, folder.title, folder.description, seq, folder.updatedBy, number, orgId, folder.id,
                  expectedVersion})
        .map([](qint64 rows) { return rows == 1; });
}

Result<void> FoldersStore::renameParent(OrgId orgId, const QString &formerUid, const QString &uid, qint64 seq)
{
    TRY(noteAffected(m_database, "folder", ObjectChange::Changed, u"org_id = ? AND parent_uid = ?"_s, {orgId, formerUid}));
    return m_database
        .execute(u"UPDATE folder SET parent_uid = ?, changed_seq = ? WHERE org_id = ? AND parent_uid = ?"_s, {uid, seq, orgId, formerUid})
        .map([](qint64) {});
}

Result<void> FoldersStore::remove(OrgId orgId, const SqlValues &ids)
{
    TRY(noteAffected(m_database, "folder", ObjectChange::Deleted, u"org_id = ? AND id IN %1"_s, {orgId}, ids));
    return writeByKeys(m_database, u"DELETE FROM folder WHERE org_id = ? AND id IN %1"_s, {orgId}, ids);
}

Result<QHash<qint64, QString>> FoldersStore::logins(const std::vector<UserId> &users)
{
    QHash<qint64, QString> logins;
    for (const UserId user : users) {
        if (!user.isSet() || logins.contains(user.value))
            continue;
        auto login = m_database.selectOne(u"SELECT login FROM user_account WHERE id = ?"_s, {user}, [](const Row &row) { return row.text(0); });
        if (!login)
            return tl::unexpected(login.error());
        if (*login)
            logins.insert(user.value, **login);
    }
    return logins;
}

} // namespace mdash
