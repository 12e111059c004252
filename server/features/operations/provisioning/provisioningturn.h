#pragma once

#include "features/operations/provisioning/provisioninghash.h"
#include "features/operations/provisioning/provisioningservice.h"
#include "features/operations/provisioning/provisioningstore.h"
#include "platform/cluster/leases.h"
#include "platform/cluster/nodesstore.h"

namespace mdash {

/// Has one node of the cluster apply the provisioning files, so that a set may be rolled out node by node: the
/// set that most live nodes have is applied, once. What its files no longer name is deleted when all live nodes have it; a node
/// without files deletes nothing. One per worker.
class ProvisioningTurn
{
public:
    /// @p print is how heartbeats tell a hash.
    using Print = std::function<QString(const QString &hash)>;
    ProvisioningTurn(Database &database, ProvisioningService &provisioning, Leases &leases, QString nodeId, Print print, ProvisioningHash &hash);

    /// Called in the transaction that notes a set of files as applied.
    std::function<Result<void>()> onApplied = [] { return Result<void>(); };

    /// While this is true, files may still arrive, so nothing is removed for a missing one.
    std::function<bool()> isFilling = [] { return false; };

    /// For how long, and how often, a start or a reload tries again while the outcome is Busy.
    static constexpr std::chrono::milliseconds maxWait{15'000}, pause{100};

    enum class Outcome {
        Applied,  // by this node, now or before, or by another one
        Outvoted, // most nodes have other files, or no set has most
        Busy,     // another node is applying
    };
    /// @p again: all files, if none has changed. Fails only if the database does.
    [[nodiscard]] Result<Outcome> run(bool again = false);
    /// As run(), for the files as they were when it last read them: others may have got them since.
    [[nodiscard]] Result<Outcome> resume(bool again = false);
    /// As run(true), but waits while another turn is applying the files. That may be this node's own.
    [[nodiscard]] Result<Outcome> reload();
    [[nodiscard]] ProvisioningHash::Faults faults() const { return m_hash.faults(); }

private:
    struct Votes
    {
        int mine = 1;
        int most = 0; // of another set
        int all = 1;  // live nodes
    };
    [[nodiscard]] Result<Votes> votes(const QString &print);
    Result<Outcome> catchUp();
    Result<Outcome> apply(const ProvisioningStore::Applied &wanted, const Lease &lease, std::optional<QSet<QString>> changedFiles);
    Result<void> record(const ProvisioningStore::Applied &applied, const Lease &lease, bool isAudited);

    Database &m_database;
    ProvisioningService &m_provisioning;
    Leases &m_leases;
    const QString m_nodeId;
    const Print m_print;
    ProvisioningHash &m_hash;
    NodesStore m_nodes;
    ProvisioningStore m_store;
};

} // namespace mdash
