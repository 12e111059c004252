#include "platform/cluster/schemaupgrade.h"

#include "base/failpoint.h"
#include "base/try.h"
#include "platform/cluster/clusterhistory.h"
#include "platform/cluster/nodemembership.h"
#include "platform/cluster/previousrelease.h"
#include "platform/storage/backfill.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

constexpr std::chrono::hours mayGoBackFor{24}; // to the release before
const QString backfillJob = u"schema-backfill-%1"_s, contractJob = u"schema-contract-%1"_s; // a release's own: others leave them alone

Result<void> tellCluster(Database &database, Transaction &transaction, const QString &node, const SchemaChange &change)
{
    transaction.publish(u"schema"_s, QString::number(change.to));
    const bool isExpanded = change.phase == MigrationPhase::Expand;
    const bool isUpgrade = isExpanded && change.from > 0;
    const QString kind = isUpgrade ? u"schema-migrated"_s : isExpanded ? u"schema-made"_s : u"schema-contracted"_s;
    const auto told = recordHistory(database, kind, node, isUpgrade ? QString::number(change.from) : QString(), QString::number(change.to));
    if (!told || !isExpanded)
        return told;
    // The phases of earlier releases are over, and their nodes may be gone before these jobs are due.
    return database.execute(u"DELETE FROM cluster_job WHERE name LIKE 'schema-%'"_s).map([](qint64) {});
}

/// Fills until the steps are done or a job's batch is full, in short transactions under the job's lease.
Result<qint64> backfill(Database &database, const std::vector<MigrationStep> &steps, const MigrationOptions &migration, const JobGuard &guard)
{
    Backfill filling(database, migration.nodeName);
    qint64 rows = 0;
    for (auto step = steps.begin(); step != steps.end() && rows < Jobs::batchRows;) {
        const auto batch = database.transact([&](Transaction &) {
            return guard().and_then([&] { return filling.runBatch(*step); }).and_then([&](const Backfill::Batch &done) {
                return migration.afterStatement().map([&] { return done; });
            });
        });
        if (!batch)
            return tl::unexpected(batch.error());
        rows += batch->rows;
        if (batch->isStepDone)
            ++step;
    }
    return rows;
}

} // namespace

MigrationOptions clusterMigration(const QString &nodeName, const QString &nodeId)
{
    MigrationOptions options;
    options.nodeName = nodeName;
    options.afterStatement = [] { return failPoint(FailPoint::MigrationStatement); };
    options.olderNodes = [nodeId](Database &database, int release) -> Result<QStringList> {
        QStringList names = TRY(olderNodes(database, release, nodeId));
        if (release < schemaRelease)
            names += TRY(nodesBeforePreviousRelease(database, nodeId));
        return names;
    };
    options.onChange = [nodeName](Database &database, Transaction &transaction, const SchemaChange &change) {
        return tellCluster(database, transaction, nodeName, change);
    };
    return options;
}

Result<std::vector<PeriodicJob>> upgradeJobs(Database &database, const MigrationOptions &migration, const DatabaseOptions &connection)
{
    const auto pending = pendingMigrations(database, migration);
    if (!pending)
        return tl::unexpected(pending.error());
    std::vector<MigrationStep> backfills;
    for (const MigrationStep &step : pending->later) {
        if (step.phase == MigrationPhase::Backfill)
            backfills.push_back(step);
    }
    const auto fill = [migration, backfills](Database &connected, const JobGuard &guard) {
        return backfill(connected, backfills, migration, guard);
    };
    std::vector<PeriodicJob> jobs;
    if (!backfills.empty())
        jobs.push_back({backfillJob.arg(migration.release), mayGoBackFor, fill, 0ms});
    if (backfills.size() == pending->later.size())
        return jobs;
    MigrationOptions contraction = migration;
    contraction.until = MigrationPhase::Contract;
    contraction.patience = 0s; // the job is tried again
    DatabaseOptions unhurried = connection;
    unhurried.statementTimeout = 0ms;
    jobs.push_back({contractJob.arg(migration.release), mayGoBackFor,
                    [fill, unhurried, contraction](Database &connected, const JobGuard &guard) -> Result<qint64> {
                        const auto rows = fill(connected, guard);
                        if (!rows || *rows >= Jobs::batchRows)
                            return rows;
                        return Database::open(unhurried)
                            .and_then([&](const std::unique_ptr<Database> &opened) { return migrate(*opened, contraction); })
                            .map([&] { return *rows; });
                    },
                    mayGoBackFor});
    return jobs;
}

} // namespace mdash
