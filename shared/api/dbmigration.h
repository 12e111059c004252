#pragma once

#include "api/described.h"
#include "base/secret.h"

#include <QString>

#include <optional>

namespace mdash {

/// A table as it was on both sides when they were compared.
struct MovedTable
{
    QString name;
    qint64 rows = 0;
    QString checksum; // 32 hexadecimal digits
};
template<>
inline constexpr auto members<MovedTable> =
    std::tuple{member("name", &MovedTable::name), member("rows", &MovedTable::rows), member("checksum", &MovedTable::checksum)};

/// A move to another database; also the answer of POST /api/admin/database/move.
struct MoveReport
{
    QString state; // "possible" answers a dry run
    QString step; // the one under way, or that failed
    QString from, to; // without passwords
    QString startedBy;
    qint64 startedAt = 0; // ms
    qint64 rowsDone = 0; // of this step
    qint64 rows = 0; // at the start
    qint64 changedRows = 0; // copied once more, since people worked
    qint64 pauseMs = 0; // for which the old database was locked in the end
    QString error;
    std::vector<MovedTable> tables;
    bool isPausing = false; // the last round is near: nodes let new requests wait
};
template<>
inline constexpr auto members<MoveReport> = std::tuple{member("state", &MoveReport::state, "possible|running|failed|done"),
                                                       member("step", &MoveReport::step, "prepare|copy|compare|switch"),
                                                       member("from", &MoveReport::from),
                                                       member("to", &MoveReport::to),
                                                       member("startedBy", &MoveReport::startedBy),
                                                       member("startedAt", &MoveReport::startedAt),
                                                       member("rowsDone", &MoveReport::rowsDone),
                                                       member("rows", &MoveReport::rows),
                                                       member("changedRows", &MoveReport::changedRows),
                                                       member("pauseMs", &MoveReport::pauseMs),
                                                       sparse("error", &MoveReport::error),
                                                       sparse("tables", &MoveReport::tables),
                                                       sparse("pausing", &MoveReport::isPausing)};

/// What the database server reports about itself.
struct DatabaseUsage
{
    QString kind, version;
    double latencyMs = 0;
    qint64 sizeBytes = 0;
    qint64 connections = 0, maxConnections = 0; // open to this database, and the server's limit; 0 for SQLite
};
template<>
inline constexpr auto members<DatabaseUsage> = std::tuple{member("kind", &DatabaseUsage::kind),
                                                          member("version", &DatabaseUsage::version),
                                                          member("latencyMs", &DatabaseUsage::latencyMs),
                                                          member("sizeBytes", &DatabaseUsage::sizeBytes),
                                                          member("connections", &DatabaseUsage::connections),
                                                          member("maxConnections", &DatabaseUsage::maxConnections)};

/// GET /api/admin/database.
struct DatabaseInUse
{
    QString name; // a file's path, or an URL without its password
    bool allowsMove = false; // by the API
    std::optional<MoveReport> move; // the newest
    std::optional<DatabaseUsage> usage = {}; // absent if the server does not report it
};
template<>
inline constexpr auto members<DatabaseInUse> =
    std::tuple{member("name", &DatabaseInUse::name), member("allowsMove", &DatabaseInUse::allowsMove), member("move", &DatabaseInUse::move),
               member("usage", &DatabaseInUse::usage)};

/// POST /api/admin/database/move.
struct MoveRequest
{
    Secret url; // as `[database] url`
    bool dryRun = false;
};
template<>
inline constexpr auto members<MoveRequest> = std::tuple{member("url", &MoveRequest::url), sparse("dryRun", &MoveRequest::dryRun)};

} // namespace mdash
