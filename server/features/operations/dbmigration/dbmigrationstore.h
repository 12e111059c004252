#pragma once

#include "api/dbmigration.h"
#include "platform/storage/database.h"

namespace mdash {

/// Topic of the event that makes nodes watch a migration.
inline const QString dbMigrationTopic = QStringLiteral("move");

/// The latest migration from or to a database.
struct StoredDbMigration
{
    /// In the source database: Copying, then Left or Failed. In the target database: Arriving, then Arrived.
    enum class State { None, Copying, Failed, MigratedAway, Importing, Imported };

    QString id; // 8 hexadecimal digits
    State state = State::None;
    QByteArray encryptedUrl;
    DbMigrationReport report;
    bool isStale = false; // the migrating process has reported no progress for a minute
};

/// Accesses the single row of `database_move`.
class DbMigrationStore
{
public:
    explicit DbMigrationStore(Database &database) : m_database(database) {}

    /// Also returns the state None if the schema is missing or predates database migrations.
    [[nodiscard]] Result<StoredDbMigration> find();
    /// Replaces @p before with @p migration. Returns false if the row was changed concurrently.
    Result<bool> replace(const StoredDbMigration &before, const StoredDbMigration &migration);
    /// Like replace(), but in its own transaction, which publishes an event to the nodes.
    Result<bool> announce(const StoredDbMigration &before, const StoredDbMigration &migration);
    /// Aborts @p migration if it is still copying, and drops its triggers. Does nothing after the switch-over.
    Result<void> abandon(StoredDbMigration migration, const QString &reason);

private:
    Database &m_database;
};

} // namespace mdash
