#pragma once

#include "features/operations/provisioning/provisioningservice.h"
#include "features/operations/provisioning/provisioningstore.h"
#include "platform/cluster/leases.h"
#include "platform/cluster/nodesstore.h"

#include <QSet>

#include <atomic>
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
        if (hash != m_hash) {
            m_told.clear();
            m_changedAt = std::chrono::steady_clock::now();
        }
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
    /// What this node could not apply when it last tried.
    struct Faults
    {
        QStringList texts;
        QString ofFile; // the first one about a whole file
        QStringList directories; // that were not readable
        QString settledHash; // as in provisioning_state, if trying the same files again cannot help
    };
    void setFaults(Faults faults)
    {
        const std::lock_guard lock(m_mutex);
        m_faults = std::move(faults);
    }
    [[nodiscard]] Faults faults() const
    {
        const std::lock_guard lock(m_mutex);
        return m_faults;
    }
    /// The files are others than at the start.
    [[nodiscard]] bool hasChanged() const
    {
        const std::lock_guard lock(m_mutex);
        return m_hash != m_first;
    }
    [[nodiscard]] bool hasChangedWithin(Millis time) const
    {
        const std::lock_guard lock(m_mutex);
        return std::chrono::steady_clock::now() - m_changedAt < time;
    }
    [[nodiscard]] QString value() const
    {
        const std::lock_guard lock(m_mutex);
        return m_hash;
    }

    /// How far this node has come with the records and folders of files that were already applied.
    enum class CaughtUp { No, ExceptFlattened, Yes };
    std::atomic<CaughtUp> caughtUp{CaughtUp::No};

private:
    mutable std::mutex m_mutex;
    QString m_hash, m_first; // guarded by m_mutex, as all below
    std::chrono::steady_clock::time_point m_changedAt;
    QSet<QString> m_told;
    Faults m_faults;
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

    /// While this is true, files may still arrive, so nothing is removed for a missing one.
    std::function<bool()> isFilling = [] { return false; };

    enum class Outcome {
        Applied,  // by this node, now or before, or by another one
        Outvoted, // most nodes have other files, or no set has most
        Busy,     // another node is applying
    };
    /// @p again: also what was applied before. Fails only if the database does.
    [[nodiscard]] Result<Outcome> run(bool again = false);
    /// As run(), for the files as they were when it last read them: others may have got them since.
    [[nodiscard]] Result<Outcome> resume(bool again = false);
    [[nodiscard]] ProvisioningHash::Faults faults() const { return m_hash.faults(); }

private:
    struct Votes
    {
        int mine = 1;
        int most = 0; // of another set
        int all = 1;  // live nodes
    };
    [[nodiscard]] Result<Votes> votes(const QString &print);
    [[nodiscard]] QString hashToKeep(const QString &print) const;
    Result<Outcome> catchUp();
    Result<Outcome> apply(const ProvisioningStore::Applied &wanted, const Lease &lease);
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
