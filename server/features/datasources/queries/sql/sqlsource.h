#pragma once

#include "features/queries/datasourcequery.h"
#include "panels/queries/sqlscanner.h"

namespace mdash {

/// What the node allows each query.
struct SqlLimits
{
    Millis timeout{30'000}; // unless the data source says another
    std::size_t rows = 1'000'000;
};

/// How a PostgreSQL, MySQL or MariaDB is reached and asked.
struct SqlSource
{
    SqlFlavour flavour = SqlFlavour::Postgres;
    DataSourceId id;
    QString name;
    QByteArray fingerprint; // of all settings: connections serve those who have the same
    std::string host;
    int port = 0;
    std::string user, database;
    std::string tlsMode; // in PostgreSQL's words: disable, allow, prefer, require, verify-ca, verify-full
    Secret password, caCertificate, clientCertificate, clientKey;
    std::string timezone, timeInterval;
    bool allowsWrites = false, allowsCleartextPassword = false, isTimescale = false;
    std::size_t mostConnections = 8;
    SqlLimits limits;
};

/// Fails with InvalidInput, also for what would make use of the node's files, sockets or account.
[[nodiscard]] Result<SqlSource> readSqlSource(const DataSourceSettings &settings, SqlFlavour flavour, SqlLimits limits);

} // namespace mdash
