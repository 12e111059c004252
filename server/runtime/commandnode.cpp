#include "runtime/commandnode.h"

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
    const auto isThere = orgId.isSet() ? store.find(orgId).map([](const auto &found) { return found.has_value(); }) : store.hasAny();
    if (!isThere || *isThere)
        return isThere.map([](bool) {});
    return fail(ErrorCode::NotFound,
                orgId.isSet() ? u"--org: expected the id of an organisation, got %1; the first node makes the first"_s.arg(orgId.value)
                              : u"the database has no organisation yet: expected one on which a node has started"_s);
}

/// Gives @p node the secret key, if it may write to @p database: the nodes could not open what another key has sealed.
Result<void> prepareCommandNode(NodeBase &node, const NodeOptions &options, Database &database, OrgId orgId)
{
    const auto pending = pendingMigrations(database, {});
    if (pending && !pending->now.empty())
        return fail(ErrorCode::InvalidInput, u"the schema is that of an older release: expected migrate first"_s);
    const auto state = pending ? SchemaStore(database).state() : tl::unexpected(pending.error());
    const auto key = state ? secretKeyOf(options.security.secretKey, options.dataPath) : tl::unexpected(state.error());
    if (auto there = key ? requireCommandOrganisation(database, orgId) : tl::unexpected(key.error()); !there)
        return there;
    if (Fingerprints(*key).keyCheck(state->clusterId) != SchemaStore(database).keyCheck().value_or(QString()))
        return fail(ErrorCode::InvalidInput, u"[security] secret_key is not the cluster's: expected the settings of a node"_s);
    node.secretKey = *key;
    return {};
}

Result<void> runCommandOnWorker(Worker &worker, const NodeOptions &options, OrgId orgId, const CommandWork &work)
{
    NodeBase node(options.settings, options.server.rootUrl, options.smtp);
    Leases leases({}, {}, node.boot);
    node.leases = &leases;
    auto database = openServedDatabase(options);
    if (!database)
        return tl::unexpected(database.error());
    Database &opened = **database;
    if (auto prepared = prepareCommandNode(node, options, opened, orgId); !prepared)
        return prepared;
    NodeFeatures features(node);
    WorkerGraph graph(node, features.parts(), *std::move(database), nullptr, worker);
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
