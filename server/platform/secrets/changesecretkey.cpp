#include "platform/secrets/changesecretkey.h"

#include "base/try.h"
#include "platform/cluster/mustmatch.h"
#include "platform/cluster/nodesstore.h"
#include "platform/crypto/keyring.h"
#include "platform/secrets/datakeysstore.h"
#include "platform/storage/schemastore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A running node would keep using the old key.
Result<void> requireNoRunningNodes(Database &database)
{
    const auto state = TRY(NodesStore(database).state());
    const auto live = std::ranges::find_if(state.nodes, &ClusterNode::isLive);
    if (live != state.nodes.end())
        return fail(ErrorCode::Conflict, u"%1 is running, or was until a moment ago: stop all nodes first"_s.arg(live->name));
    return {};
}

Result<void> reencryptDataKeys(DataKeysStore &store, const Secret &previous, const Secret &present)
{
    const auto keys = TRY(store.all());
    const SystemClock clock;
    KeyRing opening(previous, clock);
    const KeyRing sealing(present, clock);
    for (const WrappedDataKey &key : keys) {
        const Secret opened = TRY(opening.unwrap(key));
        TRY(store.replace(key.id, sealing.wrap(key.orgId, key.generation, opened)));
    }
    return {};
}

} // namespace

Result<void> changeSecretKey(Database &database, const Secret &present, const std::optional<Secret> &previous,
                             const std::function<Result<void>()> &alongside)
{
    SchemaStore schema(database);
    const auto cluster = TRY(schema.state());
    const auto known = TRY(schema.keyCheck());
    const QString wanted = Fingerprints(present).keyCheck(cluster.clusterId);
    if (wanted == known)
        return fail(ErrorCode::InvalidInput, u"the cluster already uses the configured secret key"_s);
    if (previous && Fingerprints(*previous).keyCheck(cluster.clusterId) != known)
        return fail(ErrorCode::InvalidInput, u"wrong previous secret key: expected the key that the cluster currently uses"_s);
    return database.transact([&](Transaction &) -> Result<void> {
        DataKeysStore keys(database);
        TRY(requireNoRunningNodes(database));
        TRY(previous ? reencryptDataKeys(keys, *previous, present) : keys.removeAll());
        TRY(alongside());
        return schema.replaceKeyCheck(wanted);
    });
}

} // namespace mdash
