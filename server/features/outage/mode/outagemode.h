#pragma once

#include "features/outage/mode/journalcursor.h"
#include "features/outage/mode/journalfeed.h"
#include "features/outage/mode/outageround.h"
#include "features/outage/mode/readauthorisation.h"

namespace mdash {

/// Exists while the features run on a working copy. Keeps that copy current, and reports on it. Use from one thread.
class OutageMode
{
public:
    /// @p lead is the database's clock minus the boot clock.
    [[nodiscard]] static Result<std::unique_ptr<OutageMode>> start(const OutageContext &context, OutageJournal &journal,
                                                                   const CopyHeader &current, const PeerStatus &self, Millis lead);
    ~OutageMode();
    Q_DISABLE_COPY_MOVE(OutageMode)

    /// Applies the journal, and shares the evaluation. For @p isLeavingCluster, see DatabaseAdmission.
    [[nodiscard]] CopyObservations update(const NodeObservations &node, const IncidentObservations &seen, const PeerPoll &poll,
                                          bool hasPeerJournals, bool isLeavingCluster);
    void steer(const CopyRole &role);
    /// Adds its acknowledgements to the journal, and an event when it begins to send.
    void journalOwnWork(const CopyRole &role, bool isSender);
    /// Follows the local copy, so that the working copy does not hide what the database has accepted since it was made.
    void refresh(const CopyHeader &current);
    /// Follows a database clock that has jumped ahead, so that the database's states do not seem newer than the journal's.
    void followClock(Millis lead);

    [[nodiscard]] bool isDelivering() const { return m_server->control().deliveriesInProgress > 0; }
    /// Whether a receiver may hold DatabaseUnavailable as firing.
    [[nodiscard]] std::optional<bool> hasOpenAlert() const { return m_hasOpenAlert; } // unset until it is known

private:
    using Lead = std::shared_ptr<std::atomic<Millis>>; // also read by the working copy's connections

    OutageMode(const OutageContext &context, OutageJournal &journal, CopyHeader header, std::unique_ptr<CopyServer> server, Lead lead,
               qint64 since);

    [[nodiscard]] TimePoint now() const { return TimePoint(m_lead->load() + m_context.boot.now()); }
    [[nodiscard]] Millis age() const { return now() - m_header.copiedAt(); }
    void describeCopy();
    [[nodiscard]] bool takeEntry(const OutageEntry &entry);
    void checkAlerting(bool isOutageOver, bool isLeavingCluster);
    void shareEvaluation(const NodeObservations &node, const PeerPoll &poll);
    void recordEvent(const QString &kind);

    const OutageContext &m_context;
    OutageJournal &m_journal;
    CopyHeader m_header;
    const std::unique_ptr<CopyServer> m_server;
    const Lead m_lead;
    TimePoint m_triedCopy{}; // the local copy of the last refresh()
    qint64 m_lastRevocation = 0; // its event; an older copy would undo it
    JournalCursor m_cursor{m_context, std::bind_front(&OutageMode::takeEntry, this)};
    JournalFeed m_acknowledgements;
    WorkerCall<std::pair<qint64, bool>> m_check;
    ReadAuthorisation m_authorisation{m_context};
    CopyObservations m_seen;
    std::optional<bool> m_hasOpenAlert;
    bool m_ownFeaturesNeedResults = false, m_hasSent = false, m_isOfOtherRelease = false;
};

} // namespace mdash
