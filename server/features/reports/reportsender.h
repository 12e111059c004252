#pragma once

#include "features/alerting/outbox/outboxstore.h"
#include "features/reports/failedpanels.h"
#include "features/reports/reportrunsstore.h"
#include "platform/feature/nodebase.h"

#include <QFuture>

namespace mdash {

inline const QString reportQueue = QStringLiteral("report"); // queue name in OutboxStore

/// Why this node cannot send reports, regardless of its licence. Empty if it can.
[[nodiscard]] UserText reportingUnavailableReason(const NodeBase &node);

struct ComposedReport
{
    Mail mail;
    FailedPanels failed;
};

/// Claims, renders and sends runs one at a time. Blocks the thread that owns its connection, and does not use the notification threads.
class ReportSender
{
public:
    /// Builds the e-mail for a run, with its PDF and without recipients. Aborts once the flag is set.
    using Compose =
        std::function<QFuture<Result<ComposedReport>>(const ClaimedNotification &, std::shared_ptr<const std::atomic<bool>> isUnwanted)>;

    /// All references must outlive this object.
    ReportSender(Database &database, const NodeBase &node, Compose compose, const std::atomic<bool> &isStopping);

    /// Skips runs that another node has claimed in the meantime. Fails if the database is unavailable.
    Result<void> send(const std::vector<PendingNotification> &runs);

private:
    [[nodiscard]] DeliveryReport attempt(const ClaimedNotification &run, QStringList &reached);
    /// Renews the claim while waiting.
    [[nodiscard]] Result<ComposedReport> compose(const ClaimedNotification &run);
    [[nodiscard]] DeliveryReport transmit(const ClaimedNotification &run, Mail mail, QStringList &reached);
    /// Retries while the database is unavailable, because an unrecorded delivery would be repeated.
    Result<void> record(const ClaimedNotification &run, const DeliveryReport &report, const QStringList &reached);
    [[nodiscard]] TimePoint databaseTime() const;

    const NodeBase &m_node;
    OutboxStore m_outbox;
    ReportRunsStore m_runs;
    const Compose m_compose;
    const std::atomic<bool> &m_isStopping;
};

} // namespace mdash
