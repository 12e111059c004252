#include "features/operations/provisioning/placesstore.h"

#include "platform/crypto/digest.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString hashOfFolderName(const FolderName &name)
{
    const QStringList parts =
        QStringList{name.isForRules ? u"rules"_s : u"path"_s, name.uid} + (name.uid.isEmpty() ? name.titles : QStringList());
    return QString::fromLatin1(sha256Hex(parts.join(u'\n').toUtf8()));
}

const QString placedDashboards =
    u"SELECT d.id, p.provider, p.external_id, p.checksum, CASE WHEN p.place_checksum = p.checksum THEN p.place ELSE '' END, d.folder_uid,"
    " d.uid, d.title FROM dashboard d LEFT JOIN dashboard_provisioning p ON d.id = p.dashboard_id WHERE d.org_id = ? AND "_s;

PlacesStore::Placed readPlacedDashboard(const Row &row)
{
    return {row.id<DashboardId>(0), row.text(1), row.text(2), row.text(3), row.text(4), row.text(5), row.text(6), row.text(7)};
}

} // namespace

Result<std::optional<PlacesStore::Remembered>> PlacesStore::folder(OrgId orgId, const FolderName &name)
{
    return m_database.selectOne(u"SELECT folder_id, is_flattened FROM provisioned_folder WHERE org_id = ? AND name_hash = ?"_s,
                                {orgId, hashOfFolderName(name)},
                                [](const Row &row) { return Remembered{row.id<FolderId>(0), row.truth(1)}; });
}

Result<void> PlacesStore::remember(OrgId orgId, const FolderName &name, const Remembered &folder)
{
    const QString sql = m_database.dialect().upsert(u"provisioned_folder"_s, {u"org_id"_s, u"name_hash"_s},
                                                    {u"folder_id"_s, u"is_for_rules"_s, u"is_flattened"_s});
    return m_database.execute(sql, {orgId, hashOfFolderName(name), folder.id, name.isForRules, folder.isFlattened}).map([](qint64) {});
}

Result<bool> PlacesStore::isRememberedForRules(OrgId orgId, FolderId id)
{
    return m_database
        .selectOne(u"SELECT 1 FROM provisioned_folder WHERE org_id = ? AND folder_id = ? AND is_for_rules <> 0 LIMIT 1"_s, {orgId, id},
                   [](const Row &) { return true; })
        .map([](std::optional<bool> row) { return row.has_value(); });
}

Result<bool> PlacesStore::hasFlattened()
{
    return m_database.selectOne(u"SELECT 1 FROM provisioned_folder WHERE is_flattened <> 0 LIMIT 1"_s, {}, [](const Row &) { return true; })
        .map([](std::optional<bool> row) { return row.has_value(); });
}

Result<std::optional<PlacesStore::Placed>> PlacesStore::dashboard(OrgId orgId, const QString &uid)
{
    return m_database.selectOne(placedDashboards + u"d.uid = ?"_s, {orgId, uid}, readPlacedDashboard);
}

Result<std::vector<PlacesStore::Placed>> PlacesStore::fromFiles(OrgId orgId)
{
    return m_database.select(placedDashboards + u"(p.dashboard_id IS NOT NULL OR d.created_by = 0) ORDER BY d.id"_s, {orgId},
                             readPlacedDashboard);
}

Result<std::vector<PlacesStore::Placed>> PlacesStore::withoutPlace(OrgId orgId, const QString &provider)
{
    return m_database.select(placedDashboards + u"p.provider = ? AND (p.place_checksum IS NULL OR p.place_checksum <> p.checksum)"_s,
                             {orgId, provider}, readPlacedDashboard);
}

Result<void> PlacesStore::setPlace(DashboardId id, const QString &place)
{
    return m_database
        .execute(u"UPDATE dashboard_provisioning SET place = ?, place_checksum = checksum WHERE dashboard_id = ?"_s, {place, id})
        .map([](qint64) {});
}

} // namespace mdash
