#include "features/operations/dbmigration/dbmigrationroutes.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/operations/dbmigration/usagestore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void DbMigrationRoutes::declare(Router &router)
{
    const Effect changes = Effect::writes({"database", {}, "/api/admin/database"});
    router.add({Method::Get, "/api/admin/database", Access::serverAdmin(), 0, handler(this, &DbMigrationRoutes::show)}, OnCopy::Never);
    router.add({Method::Post, "/api/admin/database/migration", Access::serverAdmin(),
                changes.unless(hasDryRunField)
                    .worded(userText("auditAction.testedStartedDatabaseMigration", u"{actor} tested or started a database migration"_s)),
                4_KiB, handler(this, &DbMigrationRoutes::begin)},
               OnCopy::Never);
    router.add({Method::Delete, "/api/admin/database/migration", Access::serverAdmin(),
                changes.worded(userText("auditAction.cancelledDatabaseMigration", u"{actor} cancelled the database migration"_s)), 4_KiB,
                handler(this, &DbMigrationRoutes::cancel)});
}

bool DbMigrationRoutes::allowsMigration() const
{
    return m_node.settings->boolean(u"database"_s, u"migration_api_enabled"_s);
}

Result<Response> DbMigrationRoutes::show(const Request &, const Principal &)
{
    return DbMigrationStore(m_database).find().map([this](const StoredDbMigration &migration) {
        const auto report = migration.state == StoredDbMigration::State::None ? std::nullopt : std::optional(migration.report);
        DatabaseInUse result{databaseName(m_node.database), allowsMigration(), report};
        if (const auto usage = readDatabaseUsage(m_database))
            result.usage = *usage;
        return Response::json(jsonOf(result));
    });
}

Result<Response> DbMigrationRoutes::begin(const Request &request, const Principal &caller)
{
    if (!allowsMigration())
        return fail(
            ErrorCode::Forbidden,
            userText(
                "dbMigration.apiDisabled",
                u"[database] migration_api_enabled is false; run metrics-dashboard-server migrate-database on the machine of a node"_s));
    const JsonDocument document = TRY(request.json());
    const auto wanted = TRY(readBody<DbMigrationBody>(document.root()));
    const DbMigrationRequest migration{m_node.database, wanted.url, m_node.secretKey, caller.login};
    if (wanted.dryRun)
        return checkDbMigration(m_database, migration).map([](const DbMigrationReport &report) { return Response::json(jsonOf(report)); });
    return beginDbMigration(m_database, migration).map([&](const StoredDbMigration &move) {
        m_run(migration, move);
        Response response = Response::json(jsonOf(move.report));
        response.status = 202;
        return response;
    });
}

Result<Response> DbMigrationRoutes::cancel(const Request &, const Principal &caller)
{
    DbMigrationStore store(m_database);
    const StoredDbMigration before = TRY(store.find());
    if (before.state != StoredDbMigration::State::Copying)
        return fail(ErrorCode::NotFound, userText("dbMigration.notRunning", u"No database migration is in progress"_s));
    TRY(store.abandon(before, userText("dbMigration.cancelledBy", u"cancelled by %1"_s, caller.login)));
    const StoredDbMigration after = TRY(store.find());
    if (after.state == StoredDbMigration::State::MigratedAway)
        return fail(ErrorCode::Conflict, userText("dbMigration.justFinished", u"The database migration has just finished"_s));
    return Response::message("Database migration cancelled");
}

} // namespace mdash
