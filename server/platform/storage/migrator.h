#pragma once

#include "platform/storage/database.h"
#include "platform/storage/migrationfiles.h"

#include <functional>

namespace mdash {

/// The release of this program: r in the names of migration files and in `cluster_node.release_no`.
extern const int schemaRelease;

/// How far a migration is, and what it waits for.
struct MigrationProgress
{
    UserText waitingFor; // sentence: who holds the lock and at which step; empty while this node migrates itself
    int step = 0;       // steps that are done
    int steps = 0;      // steps that this program knows
    bool waitsForOlderNodes = false; // otherwise for the lock
};

/// Something that other nodes and administrators want to know of.
struct SchemaChange
{
    MigrationPhase phase{}; // Expand: programs of release `to` can work; Contract: programs before it cannot any more
    int from = 0; // release; 0: the database was empty
    int to = 0;
};

struct MigrationOptions
{
    QString folder{QLatin1StringView(":/migrations")};
    int release = schemaRelease;
    MigrationPhase until = MigrationPhase::Expand; // of the release; all phases of the ones before run
    std::function<bool(const MigrationStep &)> omits = [](const MigrationStep &) { return false; }; // to rebuild an earlier schema
    QString nodeName;
    bool isQuiet = false; // the steps are not logged
    std::chrono::seconds patience{300};         // how long to wait for another node while nothing moves
    std::chrono::milliseconds retryPause{1000}; // ± 30 % between two looks at the lock
    std::function<void(const MigrationProgress &)> report = [](const MigrationProgress &) {};
    /// Called after each statement; a failure stops there, without cleaning up, as a killed process would.
    std::function<Result<void>()> afterStatement = []() -> Result<void> { return {}; };
    /// Nodes at work that are of a release before the given one, as people call them: "node-a (release 1)".
    std::function<Result<QStringList>(Database &, int release)> olderNodes = [](Database &, int) { return Result<QStringList>(QStringList()); };
    /// Called in the transaction that makes the change.
    std::function<Result<void>(Database &, Transaction &, const SchemaChange &)> onChange = [](Database &, Transaction &, const SchemaChange &) {
        return Result<void>();
    };
};

/// Brings the schema to this release: numbered files `storage/migrations/<r>_<step>_<name>.<phase>.sql`, embedded as
/// `:/migrations`, each recorded with its checksum and never edited after release. One node migrates, the others wait
/// (docs/architecture.md, How the schema changes). Re-runnable after a kill at any statement. A SQLite file that holds data is copied
/// first, beside itself. What an older program uses is taken away only when no node runs it: fails with PreconditionFailed, naming them, if
/// they are still there after 16 s, by which time one that was killed counts as gone. Fails with PreconditionFailed for a wrong checksum or
/// a schema from a later release, with Timeout if nothing moved for the patience. Blocks; @p report is called on this thread.
[[nodiscard]] Result<void> migrate(Database &database, const MigrationOptions &options);

/// Steps that did not run yet.
struct PendingMigrations
{
    std::vector<MigrationStep> now;   // migrate() runs them
    std::vector<MigrationStep> later; // backfills and contract steps of this release, while its nodes serve
};
[[nodiscard]] Result<PendingMigrations> pendingMigrations(Database &database, const MigrationOptions &options);

} // namespace mdash
