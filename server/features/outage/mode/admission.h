#pragma once

#include "features/outage/copy/restorewatch.h"
#include "features/outage/mode/outagehost.h"

#include <QFile>

namespace mdash {

/// Decides whether the node may use the database that it finds, when it starts and after that was empty or another cluster's. Use from one
/// thread at a time, unless noted.
class DatabaseAdmission
{
public:
    explicit DatabaseAdmission(const OutageContext &context) : m_context(context) {}

    /// Fails as Unavailable if the node must neither initialise nor join @p database, because its cluster may live on in copies.
    [[nodiscard]] Result<void> requireJoinable(Database &database);
    /// For a running node that has connected again: whether a restore has loaded the rules, but not yet all that they need. Any thread.
    [[nodiscard]] bool lacksRows(Database &database) const;
    /// Call when tables or rows of the cluster are missing. A restart does not forget that.
    void noteEmptied();

    // For the coordinator's thread:
    /// The node is about to join another cluster, which knows nothing of its DatabaseUnavailable.
    [[nodiscard]] bool isLeaving() const { return m_context.boot.now() < m_leavesUntil.load(); }
    void noteJoined() { m_leavesUntil = Millis(0); }
    /// Whether a receiver may still hold that alert. A restart does not forget it.
    void setOpenAlert(bool isOpen);

private:
    [[nodiscard]] Result<void> requireWithCopy(Database &database, const CopyHeader &header);
    [[nodiscard]] Result<QStringList> findLostTables(Database &database, const CopyHeader &header) const;
    [[nodiscard]] Result<void> requireAllRows(Database &database, const CopyHeader &header);
    [[nodiscard]] Result<void> requireResolvedAlert(Database &database, const CopyHeader &header);
    [[nodiscard]] Result<void> requireRowsOfStates(Database &database);
    [[nodiscard]] Result<void> requireNoSurvivor(Database &database);

    const OutageContext &m_context;
    RestoreWatch m_restore{m_context.files, m_context.boot};
    bool m_hasSeenEmpty = QFile::exists(m_context.files.databaseEmptied), m_hasAdmitted = false, m_hasExplained = false;
    bool m_awaitsRows = false; // without a copy
    std::atomic<bool> m_hasOpenAlert = QFile::exists(m_context.files.alertOpen), m_isOpenAlertOfEarlierRun = m_hasOpenAlert.load();
    std::atomic<bool> m_hasGivenUpResolving{false};
    // By the boot clock:
    Millis m_mayInitialiseAt{0}, m_leavesAt{0};
    std::atomic<Millis> m_leavesUntil{Millis(0)}, m_waitedUntil{Millis::min()};
};

} // namespace mdash
