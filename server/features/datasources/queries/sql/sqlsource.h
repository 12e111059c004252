#pragma once

#include "features/datasources/queries/datasourcequery.h"
#include "panels/queries/sqlscanner.h"

namespace mdash {

/// The node's limits for each query.
struct SqlLimits
{
    Millis timeout{30'000}; // unless the data source overrides it
    std::size_t rows = 1'000'000;
};

/// Connection and query settings for PostgreSQL, MySQL or MariaDB.
struct SqlSource
{
    SqlDialect dialect = SqlDialect::Postgres;
    DataSourceId id;
    QString name;
    QByteArray fingerprint; // of all settings; a connection is reused only for the same fingerprint
    std::string host;
    int port = 0;
    std::string user, database;
    std::string tlsMode; // PostgreSQL's names: disable, allow, prefer, require, verify-ca, verify-full
    Secret password, caCertificate, clientCertificate, clientKey;
    std::string timezone, timeInterval;
    bool allowsWrites = false, allowsCleartextPassword = false, isTimescale = false;
    std::size_t maxConnections = 8;
    SqlLimits limits;
};

/// Fails with InvalidInput, also for settings that would use the node's files, sockets or system account.
[[nodiscard]] Result<SqlSource> readSqlSource(const DataSourceSettings &settings, SqlDialect dialect, SqlLimits limits);

} // namespace mdash
