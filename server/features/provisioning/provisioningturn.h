#pragma once

#include "features/provisioning/provisioningservice.h"
#include "features/provisioning/provisioningstore.h"
#include "platform/cluster/leases.h"
#include "platform/cluster/nodesstore.h"

#include <QSet>

#include <mutex>

namespace mdash {

/// The hash of this node's provisioning files, which its heartbeats carry a print of, the first one since the node started, and what
/// was told of these files. One per node; thread-safe.
class ProvisioningHash
{
public:
    void set(const QString &hash)
    {
        const std::lock_guard lock(m_mutex);
        if (hash != m_hash)
            m_told.clear();
        m_hash = hash;
        if (m_first.isEmpty())
            m_first = hash;
    }
    /// False if @p sentence was told since the files changed: what fails is tried again and again.
    [[nodiscard]] bool isNews(const QString &sentence)
    {
        const std::lock_guard lock(m_mutex);
        const bool isNew = !m_told.contains(sentence);
        m_told.insert(sentence);
        return isNew;
    }
    /// The files are others than at the start.
    [[nodiscard]] bool hasChanged() const
    {
        const std::lock_guard lock(m_mutex);
        return m_hash != m_first;
    }
    [[nodiscard]] QString value() const
    {
        const std::lock_guard lock(m_mutex);
        return m_hash;
    }

private:
    mutable std::mutex m_mutex;
    QString m_hash, m_first; // guarded by m_mutex, as m_told
    QSet<QString> m_told;
};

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

    enum class Outcome {
        Applied,  // by this node, now or before, or by another one
        Outvoted, // most nodes have other files, or no set has most
        Busy,     // another node is applying
    };
    /// @p again: also what was applied before. Fails only if a file cannot be understood, or the database does not answer.
    [[nodiscard]] Result<Outcome> run(bool again = false);
    /// As run(), for the files as they were when it last read them: others may have got them since.
    [[nodiscard]] Result<Outcome> resume(bool again = false);

private:
    struct Votes
    {
        int mine = 1;
        int most = 0; // of another set
        int all = 1;  // live nodes
    };
    [[nodiscard]] Result<Votes> votes(const QString &print);
    Result<Outcome> apply(const ProvisioningStore::Applied &wanted, const Lease &lease);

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
