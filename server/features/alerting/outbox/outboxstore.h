#pragma once

#include "features/alerting/outbox/claimednotification.h"
#include "features/alerting/outbox/flush.h"
#include "platform/storage/database.h"

namespace mdash {

/// The result of a finished delivery attempt.
enum class DeliveryResult {
    Delivered,
    NotDelivered, // certainly not: no byte of the body was sent, or the receiver did not accept it
    Rejected, // permanently; a retry would fail too
    Ambiguous,
};

struct DeliveryReport
{
    DeliveryResult result = DeliveryResult::NotDelivered;
    UserText detail; // error message; empty on success
    std::optional<TimePoint> armedAt{}; // when the request body was released, by this node's estimate of the database's clock
    TimePoint endedAt{};
    Millis retryAfter{0};
    bool isTimeout = false; // the receiver did not respond in time
    UserText reason{}; // as Error::reason
};

/// A notification that can be claimed: it is queued, or its claim has expired.
struct PendingNotification
{
    std::string idempotencyKey;
    QString integrationUid;
    NotificationState state = NotificationState::Queued;
    QString owner; // of the expired claim
    int fence = 0, attempt = 0;
    bool isAtMostOnce = false;
};

/// The delivery steps on rows of alert_outbox. Each is one statement whose WHERE clause checks that the node may still take the step, so a
/// node that hung or lost its lease changes nothing.
class OutboxStore
{
public:
    static constexpr int maxFound = 50;
    static constexpr Millis claimDuration{8'000}; // time allowed for connecting

    /// @p owner is "node id/incarnation". @p queue names the tables: `alert`, or `report` for report_outbox and report_attempt.
    OutboxStore(Database &database, QString owner, const QString &queue = QStringLiteral("alert"))
        : m_database(database), m_owner(std::move(owner)), m_messages(queue + QStringLiteral("_outbox")),
          m_attempts(queue + QStringLiteral("_attempt"))
    {}

    /// Due notifications, oldest first, except those of @p busyIntegrations. Includes those with an expired claim if @p mayTakeOver.
    [[nodiscard]] Result<std::vector<PendingNotification>> findDue(const QStringList &busyIntegrations, bool mayTakeOver);
    /// Notifications claimed by previous incarnations of this node, which have certainly stopped.
    [[nodiscard]] Result<std::vector<PendingNotification>> findOfPreviousIncarnations();
    /// Returns nullopt if another node was faster. Also returns nullopt, and sets the state to unknown, if the notification may have been
    /// sent and must not be resent.
    [[nodiscard]] Result<std::optional<ClaimedNotification>> claim(const PendingNotification &message);
    /// Extends a claim to @p lease from now while the notification is being prepared. Returns false if the claim has been lost.
    [[nodiscard]] Result<bool> renew(const ClaimedNotification &message, Millis lease);
    /// Records that the body is about to be sent, and allows @p lease for that. Returns false if the claim has been lost; then no byte may
    /// be sent.
    [[nodiscard]] Result<bool> arm(const ClaimedNotification &message, Millis lease);
    /// Writes the result and the attempt. If the claim has been lost, writes only the attempt and returns false.
    Result<bool> finish(const ClaimedNotification &message, const DeliveryReport &report);
    /// Marks a notification as delivered under claim @p fence by any incarnation of this node.
    Result<bool> finishDelivered(const std::string &idempotencyKey, int fence);

private:
    [[nodiscard]] Result<std::vector<PendingNotification>> find(const QString &where, const SqlValues &values);
    Result<void> writeLostAttempt(const PendingNotification &message);
    Result<bool> update(const ClaimedNotification &message, const DeliveryReport &report);

    Database &m_database;
    const QString m_owner;
    const QString m_messages, m_attempts; // tables
};

/// The delay after a notification has failed the given number of times: 1 s, doubling up to a minute, with ±20% jitter.
[[nodiscard]] Millis deliveryBackoff(int attempts);

} // namespace mdash
