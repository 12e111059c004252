#include "features/snapshots/snapshotsstore.h"

#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString selectSnapshot =
    u"SELECT id, org_id, user_id, dashboard_id, name, key_hash, sealed_key, created_at, expires_at FROM dashboard_snapshot"_s;

DashboardSnapshot readSnapshotRow(const Row &row)
{
    return {row.integer(0), row.id<OrgId>(1), row.id<UserId>(2), row.integer(3), row.text(4),
            row.text(5),    row.bytes(6),     row.integer(7),    row.integer(8)};
}

} // namespace

Result<SnapshotPage> SnapshotsStore::list(OrgId orgId, std::optional<UserId> author, const QString &text, qint64 limit, qint64 offset)
{
    SqlConditions where(u"org_id = ? AND expires_at > SCANNOW"_s, {orgId});
    if (author)
        where.add(u"user_id = ?"_s, {*author});
    if (!text.isEmpty())
        where.add(m_database.dialect().containsIgnoringCase(u"name"_s), {Dialect::likePattern(text)});
    return where.count(m_database, u"dashboard_snapshot"_s).and_then([&](qint64 total) {
        return m_database
            .select(selectSnapshot + where.sql + u" ORDER BY id DESC LIMIT ? OFFSET ?"_s, where.paged(limit, offset), readSnapshotRow)
            .map([&](std::vector<DashboardSnapshot> found) {
                return SnapshotPage{std::move(found), total};
            });
    });
}

Result<std::optional<DashboardSnapshot>> SnapshotsStore::find(By which, const QString &hash)
{
    const QString column = which == By::Key ? u"key_hash"_s : u"delete_key_hash"_s;
    return m_database.selectOne(selectSnapshot + u" WHERE %1 = ? AND expires_at > DBNOW"_s.arg(column), {hash}, readSnapshotRow);
}

Result<std::optional<std::string>> SnapshotsStore::data(qint64 id)
{
    return m_database.selectOne(u"SELECT data FROM dashboard_snapshot WHERE id = ?"_s, {id}, [](const Row &row) { return row.utf8(0); });
}

Result<qint64> SnapshotsStore::insert(const DashboardSnapshot &snapshot, const QString &deleteKeyHash, qint64 lifeMs, std::string_view json)
{
    return m_database.insert(u"INSERT INTO dashboard_snapshot (org_id, user_id, dashboard_id, name, key_hash, delete_key_hash, sealed_key,"
                             " created_at, expires_at, data) VALUES (?, ?, ?, ?, ?, ?, ?, SCANNOW, SCANNOW + ?, ?)"_s,
                             {snapshot.orgId, snapshot.userId, snapshot.dashboardId, snapshot.name, snapshot.keyHash, deleteKeyHash,
                              snapshot.sealedKey, lifeMs, SqlValue::text(json)});
}

Result<void> SnapshotsStore::remove(qint64 id)
{
    return m_database.execute(u"DELETE FROM dashboard_snapshot WHERE id = ?"_s, {id}).map([](qint64) {});
}

Result<qint64> SnapshotsStore::removeExpired(qint64 most)
{
    return m_database.execute(u"DELETE FROM dashboard_snapshot WHERE id IN"
                              " (SELECT id FROM (SELECT id FROM dashboard_snapshot WHERE expires_at <= SCANNOW LIMIT ?) AS expired)"_s,
                              {most});
}

} // namespace mdash
