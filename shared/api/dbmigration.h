#pragma once

#include "api/codec/described.h"
#include "base/secret.h"

#include <QString>

#include <optional>

namespace mdash {

/// A table as it was in both databases when they were compared.
struct MigratedTable
{
    QString name;
    qint64 rows = 0;
    QString checksum; // 32 hexadecimal digits
};
template<>
inline constexpr auto members<MigratedTable> =
    MemberList{member("name", &MigratedTable::name), member("rows", &MigratedTable::rows), member("checksum", &MigratedTable::checksum)};

/// An online database migration. Also the response of POST /api/admin/database/migration.
struct DbMigrationReport
{
    QString state; // "possible" in the response to a dry run
    QString step; // the step that is running, or that failed
    QString from, to; // without passwords
    QString startedBy;
    qint64 startedAt = 0; // ms
    qint64 rowsDone = 0; // rows done in this step
    qint64 rows = 0; // row count at the start
    qint64 changedRows = 0; // rows that were copied again because they changed during the migration
    qint64 pauseMs = 0; // how long the old database was locked at the end
    QString error;
    std::vector<MigratedTable> tables;
    bool isPausing = false; // the final round is about to start, so nodes hold back new requests
};
template<>
inline constexpr auto members<DbMigrationReport> = MemberList{member("state", &DbMigrationReport::state, "possible|running|failed|done"),
                                                              member("step", &DbMigrationReport::step, "prepare|copy|compare|switch"),
                                                              member("from", &DbMigrationReport::from),
                                                              member("to", &DbMigrationReport::to),
                                                              member("startedBy", &DbMigrationReport::startedBy),
                                                              member("startedAt", &DbMigrationReport::startedAt),
                                                              member("rowsDone", &DbMigrationReport::rowsDone),
                                                              member("rows", &DbMigrationReport::rows),
                                                              member("changedRows", &DbMigrationReport::changedRows),
                                                              member("pauseMs", &DbMigrationReport::pauseMs),
                                                              sparse("error", &DbMigrationReport::error),
                                                              sparse("tables", &DbMigrationReport::tables),
                                                              sparse("pausing", &DbMigrationReport::isPausing)};

/// What the database server reports about itself.
struct DatabaseUsage
{
    QString kind, version;
    double latencyMs = 0;
    qint64 sizeBytes = 0;
    qint64 connections = 0, maxConnections = 0; // open connections to this database, and the server's limit; 0 for SQLite
};
template<>
inline constexpr auto members<DatabaseUsage> = MemberList{member("kind", &DatabaseUsage::kind),
                                                          member("version", &DatabaseUsage::version),
                                                          member("latencyMs", &DatabaseUsage::latencyMs),
                                                          member("sizeBytes", &DatabaseUsage::sizeBytes),
                                                          member("connections", &DatabaseUsage::connections),
                                                          member("maxConnections", &DatabaseUsage::maxConnections)};

/// GET /api/admin/database.
struct DatabaseInUse
{
    QString name; // a file path, or a URL without its password
    bool allowsMigration = false; // a migration may be started through the API
    std::optional<DbMigrationReport> migration; // the latest migration
    std::optional<DatabaseUsage> usage = {}; // absent if the server does not report it
};
template<>
inline constexpr auto members<DatabaseInUse> =
    MemberList{member("name", &DatabaseInUse::name), member("allowsMove", &DatabaseInUse::allowsMigration),
               member("move", &DatabaseInUse::migration), member("usage", &DatabaseInUse::usage)};

/// POST /api/admin/database/migration.
struct DbMigrationBody
{
    Secret url; // same format as `[database] url`
    bool dryRun = false;
};
template<>
inline constexpr auto members<DbMigrationBody> =
    MemberList{member("url", &DbMigrationBody::url), sparse("dryRun", &DbMigrationBody::dryRun)};

} // namespace mdash
