#pragma once

#include "base/clock.h"
#include "features/operations/provisioning/provisioningfiles.h"
#include "platform/cluster/previousrelease.h"

#include <atomic>
#include <mutex>

namespace mdash {

/// The hash of this node's provisioning files, which its heartbeats carry a print of, the first one since the node started, and what
/// was told of these files. One per node; thread-safe.
class ProvisioningHash
{
public:
    /// Takes the present @p files. If @p former is set, it gives their hash instead, and is called only when they have changed.
    void set(const std::vector<ScannedFile> &files, const std::function<FormerFilesHash()> &former);
    /// What provisioning_state holds when the present files are applied. @p print is how heartbeats tell a hash.
    [[nodiscard]] QString toKeep(const std::function<QString(const QString &)> &print);
    /// The paths that may differ from the files of which provisioning_state holds @p kept. Nullopt if this node has not had those.
    [[nodiscard]] std::optional<QSet<QString>> changedSince(const QString &kept) const;
    /// Call when all of those files is applied, deletions too.
    void settle(const QString &kept);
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
        return m_digest != m_first;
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
    std::atomic<bool> previousReleaseMayRun{true};

private:
    mutable std::mutex m_mutex;
    QString m_hash, m_digest, m_first; // guarded by m_mutex, as all below
    QByteArray m_suffix;
    QHash<QString, QByteArray> m_files; // digests, by path
    QSet<QString> m_changed; // paths, since settle()
    QStringList m_kept; // the results of toKeep() since then; the last one is that of the present files, if m_isKept
    bool m_isKept = false;
    std::chrono::steady_clock::time_point m_changedAt;
    QSet<QString> m_told;
    Faults m_faults;
};

} // namespace mdash
