#pragma once

#include "api/outage.h"
#include "features/outage/copy/workingcopy.h"
#include "features/outage/mode/journalcursor.h"
#include "features/outage/mode/outagesettings.h"
#include "features/outage/peers/peers.h"

namespace mdash {

/// Exists while the node is in outage mode. Decides after each poll what the features on the working copy may do. Use from one thread.
class OutageMode
{
public:
    struct Context
    {
        NodeBase &node;
        const OutageSettings &settings;
        const OutageFiles &files;
        OutageJournal &journal;
    };
    OutageMode(Context context, CopyHeader header, std::unique_ptr<CopyServer> server);
    ~OutageMode();
    Q_DISABLE_COPY_MOVE(OutageMode)

    struct Round
    {
        const Peers &peers;
        Millis polledAt{0}; // by the boot clock, before the poll
        bool hasPeerJournals = true;
        bool readsUseDatabase = false, writesUseDatabase = false;
    };
    /// Updates the fields of @p self that concern the sender.
    void update(const Round &round, PeerStatus &self);

    [[nodiscard]] const OutageReport &report() const { return m_report; }
    /// Whether a majority has confirmed the outage at some time.
    [[nodiscard]] bool wasConfirmed() const { return m_wasConfirmed; }
    [[nodiscard]] bool isExpired() const { return age() >= m_context.settings.pagingLimit; }

private:
    [[nodiscard]] TimePoint now() const { return m_context.node.clock.now() + Millis(m_header.cluster.clockOffset); }
    [[nodiscard]] Millis age() const { return now() - m_header.copiedAt(); }
    Result<qint64> checkAlerting(bool isOutageOver);
    void setAccess(const Round &round, const PeerStatus &self, bool hasMajority);
    void recordEvent(const QString &kind);

    const Context m_context;
    const CopyHeader m_header;
    const std::unique_ptr<CopyServer> m_server;
    QStringList m_runningNodes;
    JournalCursor m_cursor;
    OutageReport m_report;
    bool m_hasCaughtUp = false, m_hasFired = false, m_hasSent = false, m_wasConfirmed = false;
};

} // namespace mdash
