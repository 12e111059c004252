#pragma once

#include "base/error.h"
#include "base/secret.h"
#include "platform/storage/databasegate.h"
#include "platform/storage/sharedreads.h"
#include "platform/storage/writerqueue.h"

#include <QString>
#include <QStringList>

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <set>
#include <string>

namespace mdash {

enum class DatabaseKind { Sqlite, Postgres, Mysql };

struct SqliteSubstitute;
class Succession;

/// How to reach the database; made from the `[database]` section.
struct DatabaseOptions
{
    DatabaseKind kind = DatabaseKind::Sqlite;
    QString path;      // SQLite: file; ":memory:" is a private one
    QStringList hosts; // host:port or the folder of a UNIX socket; see openChosenServer()
    QString name;
    QString searchPath; // PostgreSQL; empty: the server's default
    QString user;
    Secret password;
    /// If set, each new connection calls it, on any thread, instead of using `password`.
    std::function<Result<Secret>()> currentPassword;
    bool allowsCleartextPassword = false; // MySQL: requires TLS or a Unix socket
    bool allowsGalera = false; // the operator guarantees that all nodes write to the same server
    QString tlsMode; // disable, allow, prefer, require, verify-ca, verify-full; empty: as the database's driver does
    QString caCertPath, clientCertPath, clientKeyPath;
    QString origin; // "node id/incarnation": author of the events that this connection writes, shown by the database
    std::chrono::milliseconds statementTimeout{30'000}; // 0: none, as a connection that migrates wants
    std::chrono::milliseconds connectTimeout{2'000}; // for each host
    std::chrono::milliseconds lockTimeout{5'000};    // waiting for a row, a table or the SQLite file
    /// SQLite: shared by all connections that are opened with copies of these options.
    std::shared_ptr<WriterQueue> writers = std::make_shared<WriterQueue>();
    /// Likewise shared, see Database::selectShared().
    std::shared_ptr<SharedReads> sharedReads = std::make_shared<SharedReads>();
    /// What a node's probe knows of the database; lost connections wait for its word. Null: each tries by itself.
    std::shared_ptr<DatabaseGate> gate;
    /// Which of the hosts is current. Null: the first writable one is used.
    std::shared_ptr<Succession> succession;
    bool onlyLooks = false; // a promoted server does not become the current one by this connection
    bool isAuxiliary = false; // a file beside the configured database, which does not count as a connection
    std::shared_ptr<const SqliteSubstitute> substitute; // SQLite; usually null
    bool isProbe = false; // waits for nobody
    bool probesWrites = false; // ignores what the gate refuses, because somebody has to find out when that ends
    bool pipelines = true; // where the server takes them, see takesPipelines()
    bool isPoolModeKnown = false; // from the settings
    /// PostgreSQL is behind a pooler in transaction mode; see pooler.h. Shared, because any connection can find that out.
    std::shared_ptr<std::atomic<bool>> isPooled = std::make_shared<std::atomic<bool>>(false);
    /// Told the id of the last event of a commit that published, on the committing thread. Must be quick.
    std::function<void(qint64)> onPublished;

    [[nodiscard]] DatabaseOptions forLooking() const
    {
        DatabaseOptions options = *this;
        options.onlyLooks = true;
        return options;
    }
    [[nodiscard]] bool preparesStatements() const { return !*isPooled; }
    [[nodiscard]] bool usesTrustStore() const { return tlsMode.startsWith(u"verify") && caCertPath.isEmpty(); }
    /// The client libraries parse the whole trust store for each connection, which takes seconds on a node that is short of CPU.
    [[nodiscard]] std::chrono::milliseconds timeToConnect() const { return connectTimeout * (usesTrustStore() ? 5 : 1); }
};

} // namespace mdash
