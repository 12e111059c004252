#pragma once

#include "platform/storage/database.h"
#include "platform/storage/migrationfiles.h"

namespace mdash {

/// A row of `schema_step`: a migration that ran, or that was begun.
struct RecordedStep
{
    int release = 0;
    int step = 0;
    QString phase;
    QString checksum;
    bool done = false;
    qint64 statements = 0; // of them are known to have run
    QString node;          // that ran it
};

/// How far the schema of the database is; a row of `schema_state`.
struct SchemaState
{
    QString clusterId; // 32 hexadecimal digits; empty before the first migration
    int expanded = 0;   // release whose expand steps all ran
    int contracted = 0; // release that a program needs at least: what older ones use is gone, or may go at any moment
};

/// The migrations that SQL cannot express, in the order in which they finish. Each must be safe to repeat.
enum class DataStep { RuleDefinitions = 1, NotificationDocuments = 2 };

/// The tables `schema_state` and `schema_step`.
class SchemaStore
{
public:
    explicit SchemaStore(Database &database) : m_database(database) {}

    /// False on an empty database.
    Result<bool> exists();
    Result<std::vector<RecordedStep>> steps();
    Result<SchemaState> state();
    /// Makes the identity of the cluster, unless it has one.
    Result<void> createState(const QString &clusterId);
    Result<void> setExpanded(int release);
    /// Shuts out programs of releases before @p release. What the backfills up to it have done is to be done once more, for
    /// those programs have written rows since.
    Result<void> setContracted(int release);
    Result<bool> isDone(DataStep step);
    /// Does nothing unless the step before it is done.
    Result<void> setDone(DataStep step);
    /// Makes @p keyCheck what the cluster remembers of its secret key, unless it remembers one.
    Result<void> claimKeyCheck(const QString &keyCheck);
    /// What the cluster remembers of its secret key; empty before the first node served.
    Result<QString> keyCheck();
    Result<void> replaceKeyCheck(const QString &keyCheck);
    /// Records that @p node runs @p step, @p statements of which are done.
    Result<void> recordProgress(const MigrationStep &step, qint64 statements, bool done, const QString &node);
    /// The record of @p step, made if there is none, locked until the present transaction ends.
    Result<RecordedStep> lock(const MigrationStep &step, const QString &node);
    /// Time of the last record, ms UTC; 0 if there is none.
    Result<qint64> lastChange();

private:
    Result<void> insert(const MigrationStep &step, qint64 statements, bool done, const QString &node);

    Database &m_database;
};

} // namespace mdash
