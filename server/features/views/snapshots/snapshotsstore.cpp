#include "features/views/snapshots/snapshotsstore.h"

#include "base/try.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/columns.h"
#include "platform/storage/dialect.h"
#include "platform/storage/pruning.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables snapshotTables{{.name = u"dashboard_snapshot"_s, .audited = {{"snapshot"_L1, "id"_L1, "name"_L1}}}};

namespace {

constexpr Columns snapshotColumns({"id", "org_id", "user_id", "dashboard_id", "name", "key_hash", "sealed_key", "created_at",
                                   "expires_at"});
const QString selectSnapshot = snapshotColumns.select(u"FROM dashboard_snapshot"_s);

DashboardSnapshot readSnapshotRow(const Row &row)
{
    return {.id = row.integer(snapshotColumns["id"]),
            .orgId = row.id<OrgId>(snapshotColumns["org_id"]),
            .userId = row.id<UserId>(snapshotColumns["user_id"]),
            .dashboardId = row.integer(snapshotColumns["dashboard_id"]),
            .name = row.text(snapshotColumns["name"]),
            .keyHash = row.text(snapshotColumns["key_hash"]),
            .encryptedKey = row.bytes(snapshotColumns["sealed_key"]),
            .createdAt = row.integer(snapshotColumns["created_at"]),
            .expiresAt = row.integer(snapshotColumns["expires_at"])};
}

} // namespace

Result<SnapshotPage> SnapshotsStore::list(OrgId orgId, std::optional<UserId> author, const QString &text, qint64 limit, qint64 offset)
{
    SqlConditions where(u"org_id = ? AND expires_at > SCANNOW"_s, {orgId});
    if (author)
        where.add(u"user_id = ?"_s, {*author});
    if (!text.isEmpty())
        where.add(m_database.dialect().containsIgnoringCase(u"name"_s), {Dialect::likePattern(text)});
    const qint64 total = TRY(where.count(m_database, u"dashboard_snapshot"_s));
    return m_database
        .select(selectSnapshot + where.sql + u" ORDER BY id DESC LIMIT ? OFFSET ?"_s, where.paged(limit, offset), readSnapshotRow)
        .map([&](std::vector<DashboardSnapshot> found) { return SnapshotPage{std::move(found), total}; });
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

Result<qint64> SnapshotsStore::insert(const DashboardSnapshot &snapshot, const QString &deleteKeyHash, qint64 lifetimeMs,
                                      std::string_view json)
{
    const ColumnValues row{
        {"org_id", snapshot.orgId},
        {"user_id", snapshot.userId},
        {"dashboard_id", snapshot.dashboardId},
        {"name", snapshot.name},
        {"key_hash", snapshot.keyHash},
        {"delete_key_hash", deleteKeyHash},
        {"sealed_key", snapshot.encryptedKey},
        {"created_at", SqlExpression("SCANNOW")},
        {"expires_at", SqlExpression("SCANNOW + ?"), lifetimeMs},
        {"data", SqlValue::text(json)},
    };
    return m_database.insert(row.insertInto(u"dashboard_snapshot"_s), row.values());
}

Result<void> SnapshotsStore::remove(qint64 id)
{
    TRY(noteAffected(m_database, "snapshot", ObjectChange::Deleted, u"id = ?"_s, {id}));
    TRY(m_database.execute(u"DELETE FROM dashboard_snapshot WHERE id = ?"_s, {id}));
    return {};
}

Result<qint64> SnapshotsStore::removeExpired(qint64 limit)
{
    return pruneRows(m_database, {u"dashboard_snapshot"_s, u"expires_at <= SCANNOW"_s}, limit);
}

} // namespace mdash
