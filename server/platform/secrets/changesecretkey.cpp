#include "features/secrets/changesecretkey.h"

#include "features/secrets/datakeysstore.h"
#include "platform/cluster/mustmatch.h"
#include "platform/cluster/nodesstore.h"
#include "platform/crypto/keyring.h"
#include "platform/storage/schemastore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A node that runs would go on with the former key.
Result<void> checkThatNobodyRuns(Database &database)
{
    const auto state = NodesStore(database).state();
    if (!state)
        return tl::unexpected(state.error());
    const auto live = std::ranges::find_if(state->nodes, &ClusterNode::isLive);
    if (live != state->nodes.end())
        return fail(ErrorCode::Conflict, u"%1 runs, or ran until a moment ago: stop all nodes first"_s.arg(live->name));
    return {};
}

Result<void> sealDataKeysAnew(DataKeysStore &store, const Secret &former, const Secret &present)
{
    const auto keys = store.all();
    if (!keys)
        return tl::unexpected(keys.error());
    const SystemClock clock;
    KeyRing opening(former, clock);
    const KeyRing sealing(present, clock);
    for (const WrappedDataKey &key : *keys) {
        const auto done = opening.unwrap(key).and_then(
            [&](const Secret &opened) { return store.replace(key.id, sealing.wrap(key.orgId, key.generation, opened)); });
        if (!done)
            return done;
    }
    return {};
}

} // namespace

Result<void> changeSecretKey(Database &database, const Secret &present, const std::optional<Secret> &former)
{
    SchemaStore schema(database);
    const auto cluster = schema.state();
    const auto known = schema.keyCheck();
    if (!cluster || !known)
        return tl::unexpected(cluster ? known.error() : cluster.error());
    const QString wanted = Fingerprints(present).keyCheck(cluster->clusterId);
    if (wanted == *known)
        return fail(ErrorCode::InvalidInput, u"the configured secret key is the cluster's already"_s);
    if (former && Fingerprints(*former).keyCheck(cluster->clusterId) != *known)
        return fail(ErrorCode::InvalidInput, u"that is not the former secret key: expected the one that the cluster was made with"_s);
    return database.transact([&](Transaction &) {
        DataKeysStore keys(database);
        return checkThatNobodyRuns(database)
            .and_then([&] { return former ? sealDataKeysAnew(keys, *former, present) : keys.removeAll(); })
            .and_then([&] { return schema.replaceKeyCheck(wanted); });
    });
}

} // namespace mdash
