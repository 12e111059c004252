#include "features/operations/dbmigration/dbmigrationstore.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/operations/dbmigration/changelog.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::array dbMigrationStateNames{""_L1, "copying"_L1, "failed"_L1, "left"_L1, "arriving"_L1, "arrived"_L1};

QString nameOf(StoredDbMigration::State state)
{
    return dbMigrationStateNames.at(static_cast<std::size_t>(state));
}

StoredDbMigration dbMigrationIn(const Row &row)
{
    const auto position = std::ranges::find(dbMigrationStateNames, row.text(1)) - dbMigrationStateNames.begin();
    return {row.text(0), static_cast<StoredDbMigration::State>(position % std::ssize(dbMigrationStateNames)), row.bytes(2),
            readResponse<DbMigrationReport>(row.utf8(3)).value_or(DbMigrationReport()), row.integer(4) > 60'000};
}

} // namespace

Result<StoredDbMigration> DbMigrationStore::find()
{
    const auto hasTable = m_database.selectOne(m_database.dialect().tableExists(), {u"database_move"_s}, [](const Row &) { return true; });
    if (!hasTable || !*hasTable)
        return hasTable.map([](const auto &) { return StoredDbMigration(); });
    return m_database
        .selectOne(u"SELECT move_id, state, sealed_url, report, DBNOW - updated_at FROM database_move WHERE one = 1"_s, {}, dbMigrationIn)
        .map([](const std::optional<StoredDbMigration> &migration) { return migration.value_or(StoredDbMigration()); });
}

Result<bool> DbMigrationStore::replace(const StoredDbMigration &before, const StoredDbMigration &migration)
{
    return m_database
        .execute(u"UPDATE database_move SET move_id = ?, state = ?, sealed_url = ?, report = ?, updated_at = DBNOW"
                 " WHERE one = 1 AND move_id = ? AND state = ?"_s,
                 {migration.id, nameOf(migration.state), migration.encryptedUrl, SqlValue::text(jsonOf(migration.report)), before.id,
                  nameOf(before.state)})
        .map(anyRow);
}

Result<bool> DbMigrationStore::announce(const StoredDbMigration &before, const StoredDbMigration &migration)
{
    return m_database.transact([&](Transaction &transaction) {
        auto isDone = replace(before, migration);
        if (isDone.value_or(false))
            transaction.publish(dbMigrationTopic, migration.id);
        return isDone;
    });
}

Result<void> DbMigrationStore::abandon(StoredDbMigration migration, const QString &reason)
{
    const StoredDbMigration copying{.id = migration.id, .state = StoredDbMigration::State::Copying};
    migration.state = StoredDbMigration::State::Failed;
    migration.encryptedUrl.clear();
    migration.report.state = u"failed"_s;
    migration.report.error = reason;
    const auto now =
        m_database.transact([&](Transaction &) { return replace(copying, migration); }).and_then([this](bool) { return find(); });
    if (!now || now->state == StoredDbMigration::State::MigratedAway)
        return now.map([](const StoredDbMigration &) {});
    TRY(ChangeLog(m_database, migration.id).end());
    TRY(m_database.execute(u"DELETE FROM move_change WHERE EXISTS (SELECT 1 FROM database_move WHERE state = 'failed')"_s));
    return {};
}

} // namespace mdash
