#pragma once

#include "api/outage.h"
#include "features/outage/mode/journalcursor.h"
#include "features/outage/mode/journalfeed.h"
#include "features/outage/mode/readauthorisation.h"
#include "features/outage/peers/peers.h"

namespace mdash {

/// Exists while the features run on a working copy. Decides after each poll what they may do. Use from one thread.
class OutageMode
{
public:
    /// @p lead is the database's clock minus the boot clock.
    [[nodiscard]] static Result<std::unique_ptr<OutageMode>> start(const OutageContext &context, OutageJournal &journal,
                                                                   const CopyHeader &current, const QString &nodeId, Millis lead);
    ~OutageMode();
    Q_DISABLE_COPY_MOVE(OutageMode)

    struct Round
    {
        const Peers &peers;
        Millis polledAt{0}; // by the boot clock, before the poll
        bool hasPeerJournals = true;
        bool maySend = true;
        bool isDatabaseServing = false;
        CopyAccess leftToDatabase{};
        bool hasOwnFeatures = false; // they start with the database
        bool isLeaving = false; // see Admission
    };
    /// Updates the fields of @p self that concern the sender.
    void update(const Round &round, PeerStatus &self);
    /// Follows the local copy, so that the working copy does not hide what the database has accepted since it was made.
    void refresh(const CopyHeader &current);
    /// Follows a database clock that has jumped ahead, so that the database's states do not seem newer than the journal's.
    void followClock(Millis lead);

    [[nodiscard]] const OutageReport &report() const { return m_report; }
    /// Whether a majority or an operator has confirmed the outage at some time.
    [[nodiscard]] bool wasConfirmed() const { return m_wasConfirmed; }
    /// Whether a receiver may hold DatabaseUnavailable as firing.
    [[nodiscard]] bool hasOpenAlert() const { return m_hasOpenAlert; }
    /// It is too old, or cannot follow the local copy of a new release.
    [[nodiscard]] bool isExpired() const { return m_isOfOtherRelease || age() >= m_context.settings.pagingLimit; }

private:
    using Lead = std::shared_ptr<std::atomic<Millis>>; // also read by the working copy's connections

    OutageMode(const OutageContext &context, OutageJournal &journal, CopyHeader header, std::unique_ptr<CopyServer> server, Lead lead);

    [[nodiscard]] TimePoint now() const { return TimePoint(m_lead->load() + m_context.boot.now()); }
    [[nodiscard]] Millis age() const { return now() - m_header.copiedAt(); }
    [[nodiscard]] TimePoint completeUntil() const;
    [[nodiscard]] QStringList runningNodes() const;
    [[nodiscard]] bool takeEntry(const OutageEntry &entry);
    void checkAlerting(const Round &round, PeerStatus &self);
    void shareEvaluation(const Round &round, PeerStatus &self);
    void setAccess(const Round &round, const PeerStatus &self, bool hasMajority);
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
    OutageReport m_report;
    bool m_ownFeaturesNeedResults = false, m_hasOpenAlert = false;
    bool m_hasCaughtUp = false, m_canStore = true, m_isChecked = false, m_hasSent = false, m_wasConfirmed = false,
         m_isOfOtherRelease = false;
};

} // namespace mdash
