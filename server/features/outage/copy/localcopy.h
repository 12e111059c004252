#pragma once

#include "features/alerting/evaluation/missingrulescheck.h"
#include "features/outage/copy/copywriter.h"
#include "platform/cluster/outagetimers.h"
#include "platform/cluster/repeatingthread.h"
#include "platform/feature/nodebase.h"

namespace mdash {

/// Keeps the node's copy of the database current, on a thread of its own. A problem with it is only a cluster warning. Thread-safe.
class LocalCopy
{
public:
    struct Source
    {
        QString nodeId; // as known before the node has joined
        QStringList databases; // as in CopyHeader
        std::function<QString()> readableCluster; // its id, while the node has joined it and its database responds; otherwise empty
        /// Whether a restore that the node has not seen begin is still loading rows. Asked after each new connection.
        std::function<bool(Database &)> lacksRows = [](Database &) { return false; };
    };
    LocalCopy(NodeBase &node, const OutageFiles &files, Source source);
    ~LocalCopy() { m_isStopping = true; }
    Q_DISABLE_COPY_MOVE(LocalCopy)

    /// Null unless there is a complete copy that this node made of the configured database.
    [[nodiscard]] std::shared_ptr<const CopyHeader> header() const;
    /// Returns once header() shows what an earlier run has left.
    void waitUntilLoaded() const { m_hasTriedToLoad.wait(false); }
    [[nodiscard]] bool lacksRoom() const { return m_lacksRoom; }
    /// Updates it within a second.
    void updateSoon();

private:
    void run();
    bool load();
    Result<void> connect(const QString &clusterId);
    Result<void> keepCopyIfNewer();
    Result<void> requireAllRows();
    Result<void> update(const QString &clusterId, bool isPartial);
    void checkRoom();
    void setHeader(std::optional<CopyHeader> header);
    void warn(const UserText &problem, Millis atLeastFor);

    NodeBase &m_node;
    const OutageFiles &m_files;
    const Source m_source;
    mutable std::mutex m_mutex; // guards m_header
    std::shared_ptr<const CopyHeader> m_header;
    std::atomic<bool> m_isWanted{false}, m_isStopping{false}, m_hasTriedToLoad{false}, m_lacksRoom{false};
    // The thread's own. Times are by the boot clock.
    std::unique_ptr<CopyWriter> m_writer;
    MissingRulesCheck m_missingRules;
    int m_checkedOpenings = 0; // of the writer's connection
    bool m_isLoaded = false, m_mayBeRestored = true; // the database, since the last update
    TimePoint m_keptCopy{}; // the time of the last one that was set aside, so that failing updates do not fill the disk
    int m_failures = 0; // in a row
    Millis m_earliestAt{0}, m_dueAt{0}, m_verifiedAt{0}, m_warnsUntil{0}, m_allocatesAt{0};
    RepeatingThread m_thread;
};

} // namespace mdash
