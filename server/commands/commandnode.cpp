#include "commands/commandnode.h"

#include "base/try.h"
#include "features/operations/dbmigration/dbmigrationrequest.h"
#include "platform/cluster/schemaupgrade.h"
#include "platform/storage/migrator.h"
#include "platform/storage/schemastore.h"
#include "runtime/administration.h"
#include "runtime/databaserights.h"
#include "runtime/datafolder.h"
#include "runtime/nodefeatures.h"
#include "runtime/secretkey.h"
#include "runtime/workergraph.h"

#include <QLoggingCategory>
#include <QScopeGuard>
#include <QTextStream>

#include <future>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<void> requireCommandOrganisation(Database &database, OrgId orgId)
{
    OrganisationsStore store(database);
    const auto exists = orgId.isSet() ? store.find(orgId).map([](const auto &found) { return found.has_value(); }) : store.hasAny();
    if (!exists || *exists)
        return exists.map([](bool) {});
    return fail(ErrorCode::NotFound,
                orgId.isSet() ? u"--org: expected the id of an organisation, got %1; the first organisation is created when a node "
                                "first starts"_s.arg(orgId.value)
                              : u"the database has no organisation yet: start a node on it first"_s);
}

/// Checks that @p node may write to @p database and sets its secret key. The nodes could not decrypt data that was encrypted with another
/// key.
Result<void> prepareCommandNode(NodeBase &node, const NodeOptions &options, Database &database, OrgId orgId)
{
    const auto pending = TRY(pendingMigrations(database, {}));
    if (!pending.now.empty())
        return fail(ErrorCode::InvalidInput, u"the database schema is from an older release: run migrate first"_s);
    const auto state = TRY(SchemaStore(database).state());
    const auto key = TRY(secretKeyOf(options.security.secretKey, options.dataPath));
    TRY(requireCommandOrganisation(database, orgId));
    if (Fingerprints(key).keyCheck(state.clusterId) != SchemaStore(database).keyCheck().value_or(QString()))
        return fail(ErrorCode::InvalidInput, u"[security] secret_key does not match the cluster's key: use the configuration of a node"_s);
    node.secretKey = key;
    return {};
}

Result<Secret> secretKeyForNewDatabase(const NodeOptions &options)
{
    if (options.security.secretKey.isEmpty()) {
        if (options.database.kind != DatabaseKind::Sqlite) // a generated key would stay behind in an init container
            return fail(
                ErrorCode::InvalidInput,
                u"[security] secret_key is not set; set it, or GF_SECURITY_SECRET_KEY, to the key that all nodes will use. Generate one: openssl rand -base64 36"_s);
        TRY(makeDataFolder(options.dataPath));
    }
    return secretKeyOf(options.security.secretKey, options.dataPath);
}

Result<std::unique_ptr<Database>> setUpNewDatabase(NodeBase &node, const NodeOptions &options)
{
    QLoggingCategory::setFilterRules(u"mdash.migration.info=false"_s);
    const Secret key = TRY(secretKeyForNewDatabase(options));
    auto database = TRY(openForDbMigration(options.database, options.database.statementTimeout));
    if (const auto migrated = migrate(*database, clusterMigration(options.instanceName, {})); !migrated)
        return tl::unexpected(explainRefusal(migrated.error(), *database));
    TRY(UsersNode(node).onSchema(*database));
    SchemaStore schema(*database);
    const SchemaState state = TRY(schema.state());
    TRY(schema.claimKeyCheck(Fingerprints(key).keyCheck(state.clusterId)));
    return database;
}

using OpenCommandDatabase = std::function<Result<std::unique_ptr<Database>>(NodeBase &, const NodeOptions &)>;

Result<void> runCommandOnWorker(Worker &worker, const NodeOptions &options, OrgId orgId, const OpenCommandDatabase &open,
                                const CommandWork &work)
{
    NodeBase node(options.settings, options.server.rootUrl, options.smtp);
    Leases leases({}, {}, node.boot);
    node.leases = &leases;
    auto database = TRY(open(node, options));
    Database &opened = *database;
    TRY(prepareCommandNode(node, options, opened, orgId));
    NodeFeatures features(node);
    TRY(features.parts().get<SignInSettingsNode>().reload(opened));
    WorkerGraph graph(node, features.parts(), std::move(database), nullptr, worker);
    node.computations.start(1, options.settings->duration(u"server"_s, u"cpu_time_limit"_s)); // for the responses of data sources
    const auto stop = qScopeGuard([&] { node.computations.stop(); });
    return work(graph.parts(), opened);
}

Result<void> runCommandInPool(const NodeOptions &options, OrgId orgId, const OpenCommandDatabase &open, const CommandWork &work)
{
    std::promise<Result<void>> result;
    auto done = result.get_future();
    const WorkerPool pool(1, 1, [&](Worker &worker) {
        result.set_value(runCommandOnWorker(worker, options, orgId, open, work));
        return std::shared_ptr<void>();
    });
    return done.get();
}

} // namespace

Result<void> runOnCommandNode(const NodeOptions &options, OrgId orgId, const CommandWork &work)
{
    const auto open = [](NodeBase &, const NodeOptions &served) { return openServedDatabase(served); };
    return runCommandInPool(options, orgId, open, work);
}

Result<void> runOnNewCommandNode(const NodeOptions &options, const CommandWork &work, QString &passwordNotice)
{
    const auto open = [&](NodeBase &node, const NodeOptions &served) {
        node.notifyOperator = [&](const QString &text) { passwordNotice = text; };
        return setUpNewDatabase(node, served);
    };
    return runCommandInPool(options, {}, open, work);
}

} // namespace mdash
