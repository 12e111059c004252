#include "runtime/commandnode.h"

#include "base/try.h"
#include "platform/storage/migrator.h"
#include "platform/storage/schemastore.h"
#include "runtime/administration.h"
#include "runtime/nodefeatures.h"
#include "runtime/secretkey.h"
#include "runtime/workergraph.h"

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

Result<void> runCommandOnWorker(Worker &worker, const NodeOptions &options, OrgId orgId, const CommandWork &work)
{
    NodeBase node(options.settings, options.server.rootUrl, options.smtp);
    Leases leases({}, {}, node.boot);
    node.leases = &leases;
    auto database = TRY(openServedDatabase(options));
    Database &opened = *database;
    TRY(prepareCommandNode(node, options, opened, orgId));
    NodeFeatures features(node);
    TRY(features.parts().get<SignInSettingsNode>().reload(opened));
    WorkerGraph graph(node, features.parts(), std::move(database), nullptr, worker);
    return work(graph.parts(), opened);
}

} // namespace

Result<void> runOnCommandNode(const NodeOptions &options, OrgId orgId, const CommandWork &work)
{
    std::promise<Result<void>> result;
    auto done = result.get_future();
    const WorkerPool pool(1, 1, [&](Worker &worker) {
        result.set_value(runCommandOnWorker(worker, options, orgId, work));
        return std::shared_ptr<void>();
    });
    return done.get();
}

} // namespace mdash
