#include "features/operations/dbmigration/dbmigrationrequest.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/operations/dbmigration/changelog.h"
#include "features/operations/dbmigration/dbmigrationtarget.h"
#include "platform/cluster/mustmatch.h"
#include "platform/crypto/random.h"
#include "platform/crypto/sealedsecret.h"
#include "platform/storage/databaseurl.h"
#include "platform/storage/migrator.h"
#include "platform/storage/pooler.h"
#include "platform/storage/schemastore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Secret urlKey(const Secret &secretKey)
{
    return deriveKey(secretKey, "database move");
}

SecretPlace urlContext(const QString &migrationId)
{
    return {OrgId{0}, u"database_move"_s, migrationId, u"url"_s};
}

Result<void> requireNoOtherDbMigration(const StoredDbMigration &migration)
{
    if (migration.state == StoredDbMigration::State::Copying && !migration.isStale)
        return fail(ErrorCode::Conflict,
                    userText("dbMigration.alreadyRunning",
                             u"%1 is migrating the database to %2; wait until it finishes, or for one minute if it was interrupted"_s,
                             migration.report.startedBy, migration.report.to));
    if (migration.state == StoredDbMigration::State::MigratedAway || migration.state == StoredDbMigration::State::Importing)
        return fail(ErrorCode::Conflict,
                    userText("dbMigration.unfinished", u"the migration to %1 must finish first: start a node"_s, migration.report.to));
    return {};
}

/// Returns the cluster id.
Result<QString> checkSource(Database &source, const Secret &secretKey)
{
    SchemaStore schema(source);
    const auto state = TRY(schema.state());
    const auto pending = TRY(pendingMigrations(source, {}));
    const auto keyCheck = TRY(schema.keyCheck());
    if (!pending.now.empty() || state.expanded != schemaRelease)
        return fail(ErrorCode::PreconditionFailed,
                    userText("dbMigration.versionMismatch",
                             u"the database schema is from a different release than this program; upgrade all nodes first"_s));
    if (!keyCheck.isEmpty() && keyCheck != Fingerprints(secretKey).keyCheck(state.clusterId))
        return fail(ErrorCode::PreconditionFailed,
                    userText("dbMigration.secretKeyMismatch",
                             u"[security] secret_key does not match the cluster's key; use the configuration of a node"_s));
    return state.clusterId;
}

Result<qint64> clockOf(Database &database)
{
    return database.selectOne(u"SELECT DBNOW"_s, {}, [](const Row &row) { return row.integer(0); }).map([](std::optional<qint64> now) {
        return now.value_or(0);
    });
}

/// Returns the current time of @p source.
Result<qint64> checkClocks(Database &source, Database &target)
{
    const auto there = clockOf(target);
    const auto here = there.and_then([&](qint64) { return clockOf(source); });
    if (here && std::abs(*here - *there) > 5'000)
        return fail(
            ErrorCode::PreconditionFailed,
            userText(
                "dbMigration.clockOffset",
                u"the clocks of the two databases differ by %1 s; at most 5 s is allowed, because sessions and alerts depend on them"_s,
                std::abs(*here - *there) / 1000));
    return here;
}

Result<qint64> countAllRows(Database &database)
{
    const std::vector<TableSchema> tables = TRY(readMigratedTables(database));
    qint64 rows = 0;
    for (const TableSchema &table : tables)
        TRY(database.forEach(u"SELECT COUNT(*) FROM "_s + table.name, {}, [&](const Row &row) { rows += row.integer(0); }));
    return rows;
}

} // namespace

QString databaseName(const DatabaseOptions &database)
{
    if (database.kind == DatabaseKind::Sqlite)
        return database.path;
    return u"%1://%2@%3/%4"_s.arg(database.kind == DatabaseKind::Postgres ? u"postgres"_s : u"mysql"_s, database.user,
                                  database.hosts.join(u','), database.name);
}

Result<DatabaseOptions> migratedDatabase(const Secret &url, const DatabaseOptions &previous)
{
    const QString text = QString::fromUtf8(url.reveal());
    if (!text.contains("://"_L1) || !parseDatabaseKind(text.section("://"_L1, 0, 0))) // not quoted in the error: it may be a password
        return fail(ErrorCode::InvalidInput,
                    text.isEmpty()
                        ? userText("dbMigration.urlEmpty", u"url is empty, expected postgres://… or mysql://…"_s)
                        : userText("dbMigration.urlUnknownScheme", u"url has an unknown scheme, expected postgres://… or mysql://…"_s));
    auto database = TRY(parseDatabaseUrl(text));
    if (database.kind == DatabaseKind::Sqlite)
        return fail(ErrorCode::InvalidInput,
                    userText("dbMigration.urlIsSqlite", u"url refers to an SQLite file, expected postgres://… or mysql://…"_s));
    applyDefaultTlsMode(database);
    database.allowsGalera = previous.allowsGalera;
    database.pipelines = previous.pipelines;
    database.statementTimeout = previous.statementTimeout;
    return database;
}

Result<std::unique_ptr<Database>> openForDbMigration(DatabaseOptions options, std::chrono::milliseconds statementTimeout)
{
    options.gate = nullptr;
    options.statementTimeout = statementTimeout;
    TRY(detectPoolMode(options));
    return Database::open(options);
}

Error explainDbMigrationFailure(const Error &failure, const QString &place, const Database &database)
{
    const QString text = database.lastDriverText().left(300);
    const bool isVague =
        failure.code == ErrorCode::Internal || failure.code == ErrorCode::Conflict || failure.code == ErrorCode::Unavailable;
    return {failure.code, withLabel(place, isVague && !text.isEmpty() ? UserText(text) : failure.detail), {}, {}};
}

Result<DbMigrationReport> checkDbMigration(Database &source, const DbMigrationRequest &request)
{
    const auto options = TRY(migratedDatabase(request.url, request.source));
    const StoredDbMigration current = TRY(DbMigrationStore(source).find());
    TRY(requireNoOtherDbMigration(current));
    const auto clusterId = TRY(checkSource(source, request.secretKey));
    const auto target = openForDbMigration(options, std::chrono::seconds(10));
    if (!target) // not 503, because this node is healthy
        return fail(ErrorCode::InvalidInput, target.error().detail);
    TRY(requireEmptyTarget(**target, clusterId));
    const auto now = TRY(checkClocks(source, **target));
    return countAllRows(source).map([&](qint64 rows) {
        return DbMigrationReport{.state = u"possible"_s,
                                 .step = u"prepare"_s,
                                 .from = databaseName(request.source),
                                 .to = databaseName(options),
                                 .startedBy = request.by,
                                 .startedAt = now,
                                 .rows = rows};
    });
}

Result<StoredDbMigration> beginDbMigration(Database &source, const DbMigrationRequest &request)
{
    DbMigrationStore store(source);
    const auto before = TRY(store.find());
    TRY(requireNoOtherDbMigration(before));
    const auto report = TRY(checkDbMigration(source, request));
    StoredDbMigration migration{
        .id = QString::fromLatin1(randomBytes(4).toHex()), .state = StoredDbMigration::State::Copying, .report = report};
    migration.encryptedUrl = sealSecret(urlKey(request.secretKey), DataKeyId{0}, urlContext(migration.id), request.url);
    migration.report.state = u"running"_s;
    const auto isStarted = TRY(store.announce(before, migration));
    if (!isStarted)
        return fail(ErrorCode::Conflict,
                    userText("dbMigration.startedConcurrently", u"someone else has just started a database migration"_s));
    if (!before.id.isEmpty()) // safe only now that the previous migration cannot continue; leftovers are harmless
        static_cast<void>(ChangeLog(source, before.id).end());
    return migration;
}

Result<Secret> forwardingUrl(const StoredDbMigration &migration, const Secret &secretKey)
{
    return openSecret(urlKey(secretKey), urlContext(migration.id), migration.encryptedUrl).map_error([&](const Error &) {
        return Error{
            ErrorCode::PreconditionFailed,
            userText(
                "dbMigration.migratedWithOtherKey",
                u"the database %1 was migrated to %2 with a different secret key than this node's; set [database] url to the new database"_s,
                migration.report.from, migration.report.to),
            {},
            {}};
    });
}

} // namespace mdash
