#include "runtime/nodeschema.h"

#include "base/try.h"
#include "features/operations/dbmigration/tablecatalogue.h"
#include "platform/cluster/schemaupgrade.h"
#include "platform/storage/dialect.h"
#include "runtime/databaserights.h"
#include "runtime/rulemigration.h"
#include "runtime/switchmigration.h"

#include <QDebug>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// For /readyz: node names are usually host names, so only the log has them.
QString withoutNodeNames(const MigrationProgress &progress)
{
    if (progress.waitingFor.isEmpty())
        return {};
    return progress.waitsForOlderNodes
               ? userText("cluster.olderNodesRunning",
                          u"nodes of an older release are still running; upgrade or stop them (see the log for their names)"_s)
               : userText("cluster.schemaMigrating", u"another node is migrating the schema"_s);
}

} // namespace

Result<void> prepareSchema(NodeBase &node, NodeFeatures &features, const QString &nodeId, std::chrono::seconds patience, Database &database,
                           const std::function<void()> &onMigration)
{
    const auto hasTables = database.selectOne(database.dialect().tableExists(), {u"org"_s}, [](const Row &) { return true; });
    if (hasTables && *hasTables)
        TRY(requireNothingToAccept(database, *node.settings));
    if (hasTables && !*hasTables)
        features.onNewDatabase();
    else
        advanceLaggingSequences(database);
    MigrationOptions migration = clusterMigration(node.name(), nodeId);
    migration.patience = patience;
    if (hasTables && !*hasTables) // there is nothing to roll back to
        migration.until = MigrationPhase::Contract;
    migration.report = [&, logged = QString()](const MigrationProgress &progress) mutable {
        onMigration();
        if (std::exchange(logged, progress.waitingFor) != progress.waitingFor && !logged.isEmpty())
            qWarning().noquote() << "the node is not ready:" << logged;
        node.health.onDatabaseAnswered();
        node.health.setProgress(withoutNodeNames(progress), u"%1 of %2"_s.arg(progress.step).arg(progress.steps));
    };
    if (const auto migrated = migrate(database, migration); !migrated)
        return tl::unexpected(explainRefusal(migrated.error(), database));
    TRY(turnSwitchesOff(database));
    TRY(migrateRules(database));
    node.health.setProgress({}, QString::number(schemaRelease));
    return features.onSchema(database);
}

} // namespace mdash
